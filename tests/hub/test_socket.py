"""However a screen's bytes are cut into reads, the same messages arrive."""

import random
from itertools import pairwise

import pytest
from websockets.frames import Opcode

from hub.socket import MAX_FRAME_BYTES
from tests.hub.rude import Ended, frame, text
from tests.hub.socket_helpers import accepted_protocol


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
