"""A Janus WebSocket client: each request gets one response or times out.

Everything that a Janus does for us hangs on this line: when it breaks, Janus ends every connection
made over it, so that nothing passes which nobody steers.
"""

from __future__ import annotations

import asyncio
import contextlib
import json
import logging
import secrets
from typing import TYPE_CHECKING, Any

from websockets.asyncio.client import connect, unix_connect
from websockets.exceptions import WebSocketException

from media.engines.interface import RequestError
from media.engines.janus.process import UNIX

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

    from websockets.asyncio.client import ClientConnection

log = logging.getLogger("media")
Json = dict[str, Any]
TIMEOUT_SECONDS = 3.0  # for an answer; what comes later is as good as none
RETRY_SECONDS = 0.5  # seconds until the next try to reach it
KEEPALIVE_SECONDS = 1.0
MAX_PENDING_REQUESTS = 2000
MAX_BYTES = 1 << 20
PLUGIN = "janus.plugin.videoroom"


class JanusError(Exception):
    """Janus has answered that it can't do this; `code` is its number for why."""

    def __init__(self, code: int, text: str) -> None:
        super().__init__(f"{code} {text}")
        self.code = code


class JanusClient:
    """One Janus, reached by `where`: a WebSocket address, or `unix:` and the path of a socket."""

    def __init__(
        self, url: str, secret: str, on_lost: Callable[[JanusClient], Awaitable[None]]
    ) -> None:
        self.url = url
        self.connected = asyncio.Event()
        self._secret, self._on_lost = secret, on_lost
        self._socket: ClientConnection | None = None
        self._session = 0
        self._pending: dict[str, asyncio.Future[Json]] = {}
        self._handles: dict[int, Callable[[Json], None]] = {}

    @property
    def local_host(self) -> str:
        """Our own address as Janus sees it, to which it can forward packets."""
        if self._socket is None or self.url.startswith(UNIX):
            return "127.0.0.1"
        return str(self._socket.local_address[0])

    async def run(self) -> None:
        """Keep the line up until cancelled."""
        while True:
            try:
                await self._connect_and_read()
            except (OSError, WebSocketException, RequestError, JanusError, ValueError) as error:
                if self.connected.is_set():
                    log.warning("janus can't be reached", extra={"reason": type(error).__name__})
            finally:
                await self._on_disconnected()
            await asyncio.sleep(RETRY_SECONDS)

    def abort(self) -> None:
        """Hang up without a good-bye, which ends everything that hangs on this line."""
        if self._socket is not None:
            self._socket.transport.abort()

    # Asking.

    async def attach(self, on_event: Callable[[Json], None]) -> int:
        """Return a new handle, whose events go to `heard`."""
        result = await self._request({"janus": "attach", "plugin": PLUGIN})
        handle = int(result["data"]["id"])
        self._handles[handle] = on_event
        return handle

    async def detach(self, handle: int) -> None:
        """Give up a handle, with the connection that belongs to it; one that is gone is none."""
        if self._handles.pop(handle, None) is not None:
            with contextlib.suppress(JanusError):
                await self._request({"janus": "detach", "handle_id": handle})

    async def message(self, handle: int, body: Json, sdp: tuple[str, str] | None = None) -> Json:
        """Ask the video room plugin; return its answer, with what it describes under `jsep`.

        Raise Objection where it says no, Turned with `media_away` where it says nothing.
        """
        request: Json = {"janus": "message", "handle_id": handle, "body": body}
        if sdp is not None:
            request["jsep"] = dict(zip(("type", "sdp"), sdp, strict=True)) | {"trickle": False}
        answer = await self._request(request)
        data: Json = answer.get("plugindata", {}).get("data", {})
        if "error_code" in data:
            raise JanusError(int(data["error_code"]), str(data.get("error", "")))
        return data | {"jsep": answer.get("jsep", {})}

    async def _request(self, request: Json) -> Json:
        socket = self._socket
        if socket is None or len(self._pending) >= MAX_PENDING_REQUESTS:
            raise RequestError("media_away")
        transaction = f"{request['janus']} {secrets.token_hex(8)}"
        self._pending[transaction] = asyncio.get_running_loop().create_future()
        try:
            async with asyncio.timeout(TIMEOUT_SECONDS):
                await socket.send(self._encode(request, transaction))
                return await self._pending[transaction]
        except (TimeoutError, WebSocketException):
            raise RequestError("media_away") from None
        finally:
            del self._pending[transaction]

    def _encode(self, request: Json, transaction: str) -> str:
        fields = request | {"transaction": transaction}
        if self._session:
            fields["session_id"] = self._session
        if self._secret:
            fields["apisecret"] = self._secret
        return json.dumps(fields)

    # The line itself.

    async def _connect_and_read(self) -> None:
        options: Any = {
            "subprotocols": ["janus-protocol"],
            "max_size": MAX_BYTES,
            "compression": None,
            "close_timeout": 1,
        }
        if self.url.startswith(UNIX):
            opening = unix_connect(self.url.removeprefix(UNIX), "ws://localhost/", **options)
        else:
            opening = connect(self.url, **options)
        async with opening as self._socket:
            keepalive = asyncio.create_task(self._keep_session())
            try:
                async for text in self._socket:
                    self._handle(json.loads(text))
            finally:
                keepalive.cancel()
                await asyncio.gather(keepalive, return_exceptions=True)

    async def _keep_session(self) -> None:
        """Open a session and keep it alive; hang up where Janus does not answer any more."""
        try:
            result = await self._request({"janus": "create"})
            self._session = int(result["data"]["id"])
            self.connected.set()
            while True:
                await asyncio.sleep(KEEPALIVE_SECONDS)
                await self._request({"janus": "keepalive"})
        except (RequestError, JanusError, KeyError, ValueError) as error:
            log.warning("janus does not answer", extra={"reason": str(error)})
            self.abort()

    async def _on_disconnected(self) -> None:
        was_up = self.connected.is_set()
        self.connected.clear()
        self._socket, self._session = None, 0
        self._handles.clear()
        for future in self._pending.values():
            if not future.done():
                future.set_exception(RequestError("media_away"))
        if was_up:
            await self._on_lost(self)

    def _handle(self, message: Json) -> None:
        kind = message.get("janus")
        future = self._pending.get(message.get("transaction", ""))
        if future is not None and not _precedes_response(message):
            if future.done():
                return
            if kind == "error":
                error = message.get("error", {})
                code, text = int(error.get("code", 0)), str(error.get("reason", ""))
                future.set_exception(JanusError(code, text))
            else:
                future.set_result(message)
        elif (on_event := self._handles.get(message.get("sender", 0))) is not None:
            on_event(message)


def _precedes_response(message: Json) -> bool:
    """Say whether this goes ahead of an answer: that it will come, or an offer beside it."""
    if message.get("janus") == "ack":
        return not str(message.get("transaction", "")).startswith("keepalive ")
    data: Json = message.get("plugindata", {}).get("data", {})
    return data.get("videoroom") == "updated"
