"""However a screen's bytes are cut into reads, the same messages arrive."""

import asyncio
import random
from contextlib import asynccontextmanager
from itertools import pairwise
from types import SimpleNamespace

import pytest
import uvicorn
from uvicorn.server import ServerState
from websockets.frames import Opcode

from hub.socket import MAX_FRAME_BYTES, LiveProtocol
from nghitruong.app.server import OPTIONS
from tests.hub.rude import Ended, frame, knock, text
from tests.pace import PATIENCE


class Transport(asyncio.Transport):
    written = b""
    closed = False

    def write(self, data):
        self.written += data

    def close(self):
        self.closed = True

    def is_closing(self):
        return self.closed

    def set_write_buffer_limits(self, high):
        pass

    def pause_reading(self):
        pass

    resume_reading = pause_reading


@asynccontextmanager
async def accepted_protocol():
    accepted = asyncio.Event()

    async def app(scope, receive, send):
        await send({"type": "websocket.accept"})
        accepted.set()
        while (await receive())["type"] != "websocket.disconnect":
            pass

    config = uvicorn.Config(app, **OPTIONS | {"log_level": None})
    protocol = LiveProtocol(config, ServerState(), {})
    protocol.connection_made(Transport())
    protocol.data_received(knock(SimpleNamespace(port=1), {}, "tablet"))
    await asyncio.wait_for(accepted.wait(), PATIENCE)
    protocol.messages = []
    protocol.on_text = protocol.messages.append
    yield protocol
    protocol.connection_lost(None)
    await asyncio.wait_for(asyncio.gather(*protocol.tasks), PATIENCE)


@pytest.fixture
async def protocol():
    async with accepted_protocol() as protocol:
        yield protocol


async def test_messages_and_pings_in_any_pieces(protocol):
    chance = random.Random(0)
    messages = [chance.randbytes(size) for size in (0, 1, 125, 126, 127, 65_535, MAX_FRAME_BYTES)]
    for message in messages:
        data = text(message) + frame(Opcode.PING, b"?") + text(b"next")
        places = {*range(16), *range(len(data) - 20, len(data))}
        for cuts in ([], sorted(places), *([place] for place in places)):
            protocol.messages.clear()
            protocol.transport.written = b""
            for start, end in pairwise([0, *cuts, len(data)]):
                protocol.data_received(data[start:end])
            assert protocol.messages == [message, b"next"]
            assert protocol.transport.written == frame(Opcode.PONG, b"?", masked=False)


async def test_a_fragmented_message_arrives_whole_with_a_ping_in_between(protocol):
    word = "biểu".encode()  # cut inside a letter
    parts = text(word[:3], fin=False), frame(Opcode.PING, b"?"), frame(Opcode.CONT, word[3:])
    protocol.data_received(b"".join(parts) * 2 + text("next"))
    assert protocol.messages == [word, word, b"next"]
    assert protocol.transport.written.endswith(frame(Opcode.PONG, b"?", masked=False) * 2)


@pytest.mark.parametrize(
    ("data", "code"),
    [
        pytest.param(frame(Opcode.TEXT, b"hello", masked=False), 1002, id="unmasked"),
        pytest.param(b"\xc1" + text("hello")[1:], 1002, id="reserved bit"),
        pytest.param(text("hel", fin=False), 1002, id="unfinished message"),
        pytest.param(text(bytes(MAX_FRAME_BYTES + 1))[:10], 1009, id="too long"),
        pytest.param(
            text(bytes(MAX_FRAME_BYTES), fin=False) + frame(Opcode.CONT, b"1"),
            1009,
            id="too long in fragments",
        ),
        pytest.param(frame(Opcode.CLOSE, (1001).to_bytes(2)), 1001, id="closed"),
    ],
)
async def test_nothing_counts_after_a_bad_or_last_frame(protocol, data, code):
    protocol.data_received(text("before") + data + text("after"))
    assert protocol.messages == [b"before"]
    assert protocol.transport.closed
    assert Ended(protocol.transport.written).code == code
