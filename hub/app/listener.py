"""Accept connections, and serve them with aiofastnet's transports.

Those call OpenSSL directly, and Python's SNI callback would crash in their handshake. So the
listener reads the server name beforehand, and picks the TLS context for it.
The setting `transports` returns to the event loop's own, and then aiofastnet is not loaded.
"""

import asyncio
import logging
import socket
import ssl
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Any

type ChooseContext = Callable[[socket.socket], Awaitable[ssl.SSLContext]]

log = logging.getLogger(__name__)

ACCEPTS_AT_ONCE = 16  # a hall that reconnects must not hold up those who are connected
RETRY_SECONDS = 0.5
HANDSHAKE_SECONDS = 60.0
RECORD_BYTES = 17 * 1024  # one TLS record; flow control does not count what this buffer holds


class Listener:
    """Serves one bound socket until it is closed. Without `choose_context` there is no TLS."""

    def __init__(
        self,
        sock: socket.socket,
        backlog: int,
        create_protocol: Callable[[], asyncio.BaseProtocol],
        choose_context: ChooseContext | None = None,
        *,
        standard: bool = False,
    ) -> None:
        self.connecting: set[asyncio.Task[None]] = set()
        self._socket = sock
        self._create_protocol = create_protocol
        self._choose_context = choose_context
        self._loop = asyncio.get_running_loop()
        self._attach = (
            self._loop.connect_accepted_socket
            if standard
            else _fast(self._loop, bool(choose_context))
        )
        self._closed = False
        self._loop.set_exception_handler(_report_error)
        sock.setblocking(False)
        sock.listen(backlog)
        self._resume()

    def close(self) -> None:
        """Stop accepting, and drop the unfinished handshakes. Open connections stay."""
        if not self._closed:
            self._closed = True
            self._loop.remove_reader(self._socket.fileno())
            self._socket.close()
            for task in self.connecting:
                self._loop.call_soon(task.cancel)  # once it has started, and owns its socket

    def _resume(self) -> None:
        if not self._closed:
            self._loop.add_reader(self._socket.fileno(), self._accept)

    def _accept(self) -> None:
        for _ in range(ACCEPTS_AT_ONCE):
            try:
                sock, _ = self._socket.accept()
            except BlockingIOError, ConnectionError:
                return
            except OSError as error:  # out of descriptors: the socket would stay readable
                log.warning("a connection can't be accepted: %s", error.strerror)
                self._loop.remove_reader(self._socket.fileno())
                self._loop.call_later(RETRY_SECONDS, self._resume)
                return
            task = self._loop.create_task(self._connect(sock))
            self.connecting.add(task)
            task.add_done_callback(self.connecting.discard)

    async def _connect(self, sock: socket.socket) -> None:
        try:
            context = await self._prepare(sock)
            await self._attach(
                self._create_protocol,
                sock,
                ssl=context,
                ssl_handshake_timeout=HANDSHAKE_SECONDS if context else None,
            )
        except OSError as error:  # the client has left, or does not trust the certificate
            log.debug("a handshake failed: %s", type(error).__name__)

    async def _prepare(self, sock: socket.socket) -> ssl.SSLContext | None:
        try:
            sock.setblocking(False)
            if sock.family != socket.AF_UNIX:
                sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            return await self._choose_context(sock) if self._choose_context else None
        except BaseException:
            sock.close()  # no transport owns it yet
            raise


def _fast(loop: asyncio.AbstractEventLoop, tls: bool) -> Callable[..., Awaitable[object]]:
    """Return aiofastnet's counterpart of the loop's `connect_accepted_socket`."""
    import aiofastnet

    size = RECORD_BYTES if tls else None
    return partial(
        aiofastnet.connect_accepted_socket,
        loop,
        ssl_incoming_bio_size=size,
        ssl_outgoing_bio_size=size,
    )


def _report_error(loop: asyncio.AbstractEventLoop, context: dict[str, Any]) -> None:
    # aiofastnet reports the bare class when a client leaves during the handshake, as browsers do.
    if context.get("exception") is not ConnectionResetError:
        loop.default_exception_handler(context)


async def peek_server_name(sock: socket.socket) -> str | None:
    """Return the name that a TLS client asks for, if any, and leave its greeting unread."""
    names: list[str | None] = []

    def on_name(_connection: object, name: str | None, _context: object) -> int:
        names.append(name)
        return ssl.ALERT_DESCRIPTION_USER_CANCELLED

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.sni_callback = on_name
    incoming = ssl.MemoryBIO()
    handshake = context.wrap_bio(incoming, ssl.MemoryBIO(), server_side=True)
    length = 0
    async with asyncio.timeout(HANDSHAKE_SECONDS):
        while data := await _peek_after(sock, length):  # a greeting can fill several packets
            length += incoming.write(data)
            try:
                handshake.do_handshake()
            except ssl.SSLWantReadError:
                continue
            except ssl.SSLError:
                break
    return names[0] if names else None


async def _peek_after(sock: socket.socket, length: int) -> bytes:
    """Wait for more than `length` unread bytes, and return the rest. It is empty if none come."""
    loop = asyncio.get_running_loop()
    readable = asyncio.Event()
    sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVLOWAT, length + 1)
    loop.add_reader(sock.fileno(), readable.set)
    try:
        await readable.wait()
    finally:
        loop.remove_reader(sock.fileno())
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_RCVLOWAT, 1)
    return sock.recv(RECORD_BYTES, socket.MSG_PEEK)[length:]
