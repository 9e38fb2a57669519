"""A Janus WebSocket client: each request gets one response or times out.

When the socket breaks, Janus ends the session with all its peers. So nothing is forwarded without
our control.
"""

import asyncio
import contextlib
import json
import logging
import secrets
from collections.abc import Awaitable, Callable
from typing import Any

from websockets.asyncio.client import ClientConnection, connect, unix_connect
from websockets.exceptions import WebSocketException

from media.engines.interface import RequestError
from media.engines.janus.process import UNIX

log = logging.getLogger("media")
Json = dict[str, Any]
TIMEOUT_SECONDS = 3.0  # for a response
RETRY_SECONDS = 0.5  # until the next attempt to connect
KEEPALIVE_SECONDS = 1.0
MAX_PENDING_REQUESTS = 2000
MAX_BYTES = 1 << 20
PLUGIN = "janus.plugin.videoroom"


class JanusError(Exception):
    """An error response from Janus, with its error code."""

    def __init__(self, code: int, text: str) -> None:
        super().__init__(f"{code} {text}")
        self.code = code


class JanusClient:
    """A session with the Janus at `url`: a WebSocket URL, or `unix:` and a socket's path."""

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
        """Our address as Janus sees it, for `rtp_forward`."""
        if self._socket is None or self.url.startswith(UNIX):
            return "127.0.0.1"
        return str(self._socket.local_address[0])

    async def run(self) -> None:
        """Stay connected until cancelled."""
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
        """Abort the socket, which ends the session and all its peers."""
        if self._socket is not None:
            self._socket.transport.abort()

    # Requests.

    async def attach(self, on_event: Callable[[Json], None]) -> int:
        """Attach a VideoRoom handle, whose events go to `on_event`."""
        result = await self._request({"janus": "attach", "plugin": PLUGIN})
        handle = int(result["data"]["id"])
        self._handles[handle] = on_event
        return handle

    async def detach(self, handle: int) -> None:
        """Detach a handle and close its peer connection, if it still exists."""
        if self._handles.pop(handle, None) is not None:
            with contextlib.suppress(JanusError):
                await self._request({"janus": "detach", "handle_id": handle})

    async def message(self, handle: int, body: Json, sdp: tuple[str, str] | None = None) -> Json:
        """Send a request to the VideoRoom plugin. Return its response, with any SDP in `jsep`.

        Raise JanusError if it is refused, and RequestError with `media_away` on a timeout.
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
        except TimeoutError, WebSocketException:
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

    # The socket.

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
        """Create a session and keep it alive. Abort if Janus stops answering."""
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
    """Return whether this is an acknowledgement or a new offer, not the response itself."""
    if message.get("janus") == "ack":
        return not str(message.get("transaction", "")).startswith("keepalive ")
    data: Json = message.get("plugindata", {}).get("data", {})
    return data.get("videoroom") == "updated"
