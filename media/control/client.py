"""The hub's end of the control socket: renews orders and sends requests."""

import asyncio
import contextlib
from collections.abc import Callable
from pathlib import Path

from media.control import messages
from media.control.messages import (
    Done,
    Hello,
    HubMessage,
    InForce,
    Levels,
    Order,
    ProcessMessage,
    Refused,
    Request,
)
from media.engines.interface import (
    Connected,
    Disconnected,
    LeaseExpired,
    RequestError,
    TrackActivity,
)
from media.forwarding.policy import RENEW_SECONDS, Policy

RETRY_SECONDS = 0.1  # until the next attempt to connect
TIMEOUT_SECONDS = 5.0  # for a reply
MAX_UNANSWERED_RENEWALS = 10  # then the process counts as hung
MAX_PENDING_REQUESTS = 2048  # a new speaker switches the slots of every screen at once
MAX_IN_FLIGHT = 16  # the rest wait here: the media process limits the requests of all hubs together

Notification = InForce | Levels | Connected | Disconnected | TrackActivity | LeaseExpired


class ControlClient:
    """One hub's connection to a media process. It reconnects by itself.

    `on_notification` gets the messages that are not replies, and `on_away` whether the process is
    unreachable. One that has stopped answering is unreachable until it says `hello` again.
    """

    def __init__(
        self,
        path: Path,
        on_notification: Callable[[Notification], None],
        on_away: Callable[[bool], None],
    ) -> None:
        self.addresses: tuple[tuple[str, int], ...] = ()
        self.connected: tuple[str, ...] = ()  # as listed in `hello`
        self._path, self._on_notification, self._on_away = path, on_notification, on_away
        self._orders: dict[str, Order] = {}
        self._pending: dict[int, asyncio.Future[str]] = {}
        self._in_flight = asyncio.Semaphore(MAX_IN_FLIGHT)
        self._last_id = 0
        self._unanswered = 0  # renewals since the last message from the process
        self._writer: asyncio.StreamWriter | None = None

    async def run(self) -> None:
        """Stay connected until cancelled."""
        while True:
            with contextlib.suppress(OSError, EOFError, ValueError):
                await self._connect_and_read()
            self._on_disconnected()
            await asyncio.sleep(RETRY_SECONDS)

    def order(
        self, meeting: str, number: int, policy: Policy, clock: int = 0, *, urgent: bool = True
    ) -> None:
        """Replace a meeting's policy, and keep renewing it.

        `clock` is how far the journal's clock is ahead of the monotonic one, in microseconds. An
        order that is not `urgent` waits for the next renewal.
        """
        last = self._orders.get(meeting)
        if last is None or number >= last.number:
            self._orders[meeting] = Order(
                *(meeting, number, policy.open, policy.listening), policy.recorded, clock
            )
            if urgent:
                self._send(self._orders[meeting])

    def forget(self, meeting: str) -> None:
        """Stop renewing a meeting's order. Its gates close when the lease expires."""
        self._orders.pop(meeting, None)

    async def request(self, build_request: Callable[[int], Request]) -> str:
        """Send a request under a new id, and return the SDP of its reply.

        Raise RequestError if it is refused, with `media_away` if no reply comes.
        """
        if self._writer is None or len(self._pending) >= MAX_PENDING_REQUESTS:
            raise RequestError("media_away")
        self._last_id += 1
        number = self._last_id
        self._pending[number] = asyncio.get_running_loop().create_future()
        try:
            async with asyncio.timeout(TIMEOUT_SECONDS), self._in_flight:
                if not self._pending[number].done():  # else the connection has broken meanwhile
                    self._send(build_request(number))
                return await self._pending[number]
        except TimeoutError:
            raise RequestError("media_away") from None
        finally:
            del self._pending[number]

    async def _connect_and_read(self) -> None:
        reader, writer = await asyncio.open_unix_connection(self._path, limit=messages.MAX_BYTES)
        self._writer, self._unanswered = writer, 0
        renewing = asyncio.create_task(self._renew(writer))
        try:
            while text := await reader.readline():
                self._unanswered = 0
                self._handle(messages.decode_from_process(text))
        finally:
            renewing.cancel()
            writer.close()

    def _handle(self, message: ProcessMessage) -> None:
        if isinstance(message, Hello):
            self.addresses, self.connected = message.addresses, message.connected
            self._on_away(False)
            for entry in message.inactive:
                self._on_notification(entry)
        elif isinstance(message, (Done, Refused)):
            future = self._pending.get(message.id)
            if future is None or future.done():
                return
            if isinstance(message, Done):
                future.set_result(message.sdp)
            else:
                future.set_exception(RequestError(message.reason))
        else:
            self._on_notification(message)

    async def _renew(self, writer: asyncio.StreamWriter) -> None:
        """Renew the orders, and drop the connection if the process stops confirming them.

        Renewals are counted, not seconds, so that a pause of this hub accuses nobody.
        """
        while self._unanswered < MAX_UNANSWERED_RENEWALS:
            for order in self._orders.values():
                self._send(order)
            self._unanswered += bool(self._orders)
            await asyncio.sleep(RENEW_SECONDS)
        writer.transport.abort()

    def _send(self, message: HubMessage) -> None:
        """Send a message if connected. If not, orders are renewed later and requests time out."""
        if self._writer is None or self._writer.is_closing():
            return
        self._writer.write(messages.encode(message))
        if self._writer.transport.get_write_buffer_size() > messages.MAX_BYTES:
            self._writer.transport.abort()  # the process has stopped reading

    def _on_disconnected(self) -> None:
        if self._writer is not None:
            self._writer = None
            self._on_away(True)
        for future in self._pending.values():
            if not future.done():
                future.set_exception(RequestError("media_away"))
