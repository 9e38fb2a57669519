"""The listener's connections: server names, failed handshakes and flow control, also with TLS."""

import asyncio
import errno
import socket
import ssl
from contextlib import closing

import pytest

from hub.app import listener
from hub.app.address_monitor import AddressMonitor
from hub.app.listener import Listener, peek_server_name
from hub.settings import Settings
from hub.socket import HIGH_WATER, KERNEL_BUFFER
from tests.hub.listener_helpers import CLIENT, greeting
from tests.support.pace import PATIENCE


@pytest.fixture
def bound():
    with socket.create_server(("127.0.0.1", 0)) as sock:
        yield sock


@pytest.fixture
def pair(bound):
    with socket.create_connection(bound.getsockname()) as client, bound.accept()[0] as server:
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        server.setblocking(False)
        yield client, server


@pytest.fixture
def choose(tmp_path):
    files = AddressMonitor(Settings(data_dir=tmp_path, origins=("https://hall.test",))).pair
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(files.certificate, files.key)

    async def choose(sock):
        await peek_server_name(sock)
        return context

    return choose


@pytest.mark.parametrize("name", ["hall.test", None])
async def test_a_greeting_in_several_packets_gives_its_name_and_stays_unread(
    pair, name, monkeypatch
):
    client, server = pair
    data, peek_after = greeting(name), listener._peek_after

    def send_more(sock, length):
        asyncio.get_running_loop().call_later(0.002, client.send, data[length : length + 100])
        return peek_after(sock, length)

    monkeypatch.setattr(listener, "_peek_after", send_more)
    assert await peek_server_name(server) == name
    assert server.recv(len(data)) == data


@pytest.mark.parametrize("data", [b"", b"GET / HTTP/1.1\r\n\r\n", b"\x16\x03\x01\x02\x00\x01"])
async def test_no_greeting_has_no_name(pair, data):
    client, server = pair
    client.send(data)
    client.close()
    assert await peek_server_name(server) is None


class Flood(asyncio.Protocol):
    """Writes until it is paused, and ends once it is resumed."""

    def __init__(self):
        self.paused, self.lost, self.sent = asyncio.Event(), asyncio.Event(), bytearray()

    def connection_made(self, transport):
        self.transport = transport
        sock = transport.get_extra_info("socket")
        sock.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, KERNEL_BUFFER)
        self.no_delay = sock.getsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY)
        transport.set_write_buffer_limits(high=HIGH_WATER)
        while not self.paused.is_set() and len(self.sent) < 100 * HIGH_WATER:
            data = b"%1000d" % len(self.sent)
            self.sent += data
            transport.write(data)
        self.buffered = transport.get_write_buffer_size()

    def pause_writing(self):
        self.paused.set()

    def resume_writing(self):
        self.sent += b"end" * HIGH_WATER
        self.resume_writing = lambda: None
        self.transport.write(b"end" * HIGH_WATER)
        asyncio.get_running_loop().call_soon(self.transport.close)

    def connection_lost(self, error):
        self.lost.set()


async def read_all(sock, tls=None, send=b""):
    async with asyncio.timeout(PATIENCE):
        reader, writer = await asyncio.open_connection(*sock.getsockname(), ssl=tls)
        writer.write(send)
        try:
            return await reader.read()
        finally:
            writer.close()
            await writer.wait_closed()


@pytest.mark.parametrize("tls", [None, CLIENT], ids=["plain", "tls"])
async def test_the_fast_transports_still_write_without_checks(bound, choose, tls):
    """aiofastnet does not promise `write_nocheck`. Without it the hub slows down unnoticed."""

    class Greeter(asyncio.Protocol):
        def connection_made(self, transport):
            try:
                transport.write_nocheck(b"one")
                transport.write(b" two")
                transport.write_nocheck(b" three")
            finally:
                asyncio.get_running_loop().call_soon(transport.close)

    with closing(Listener(bound, 8, Greeter, tls and choose)):
        assert await read_all(bound, tls) == b"one two three"


@pytest.mark.parametrize("tls", [None, CLIENT], ids=["plain", "tls"])
async def test_a_writer_is_paused_at_its_limit_and_loses_nothing(bound, choose, tls):
    flood = Flood()
    with closing(Listener(bound, 8, lambda: flood, tls and choose)):
        assert await read_all(bound, tls) == flood.sent
        await asyncio.wait_for(flood.lost.wait(), PATIENCE)
    assert flood.sent.endswith(b"end")
    assert HIGH_WATER < flood.buffered <= HIGH_WATER + 1000
    assert flood.no_delay


@pytest.mark.parametrize("kind", ["silent", "plain", "unfinished"])
async def test_a_failed_handshake_ends_quietly(bound, choose, kind, monkeypatch, caplog):
    monkeypatch.setattr(listener, "HANDSHAKE_SECONDS", 0.05)
    data = {"silent": b"", "plain": b"GET / HTTP/1.1\r\n\r\n", "unfinished": greeting(None)}[kind]
    flood = Flood()
    with closing(Listener(bound, 8, lambda: flood, choose)) as serving:
        await read_all(bound, send=data)
        await asyncio.wait_for(asyncio.gather(*serving.connecting), PATIENCE)
    assert not flood.sent
    assert not [record for record in caplog.records if record.levelname == "ERROR"]


async def test_accepting_goes_on_after_the_descriptors_ran_out(bound, monkeypatch, caplog):
    accept = socket.socket.accept

    def fail_once(sock):
        monkeypatch.setattr(socket.socket, "accept", accept)
        raise OSError(errno.EMFILE, "Too many open files")

    monkeypatch.setattr(socket.socket, "accept", fail_once)
    monkeypatch.setattr(listener, "RETRY_SECONDS", 0)
    with closing(Listener(bound, 8, Flood)):
        assert (await read_all(bound)).endswith(b"end")
    assert "Too many open files" in caplog.text
