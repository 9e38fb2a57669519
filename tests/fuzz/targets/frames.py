"""What a screen sends: a message if the input begins with a brace, else the socket's bytes."""

import asyncio
from collections import Counter
from contextlib import suppress
from functools import cache
from itertools import chain
from random import Random

import msgspec
from websockets.frames import Opcode

from hub import wire
from hub.errors import UserError
from hub.media_frames import Look, Publish, Subscribe
from hub.meeting.base import SECOND, Command, CommandContext, Stamp
from hub.meeting.media.gates import Track
from hub.meeting.registry import decode_event, encode_event
from hub.meeting.state.meeting import Meeting
from hub.meeting.step import apply_event, decide
from hub.pointer_frames import Point
from tests.fuzz import mutations
from tests.hub.golden.journals import FOLDER, lines_of, steps
from tests.hub.meeting.anybody import Crowd
from tests.hub.rude import frame, text
from tests.hub.socket_helpers import accepted_protocol

MUTATIONS = mutations.JSON
ID = "0" * 32
JOURNALS = ("v3-000", "v3-personnel", "v3-procedure", "v3-questioning", "v4-groups")
SIGNALLING = [
    Publish(ID, ID, {"0": Track.VOICE}, "v=0"),
    Subscribe(ID, ID),
    Look(ID, ("person/A1",)),
    Point("T1", 1, 0, 0),
]


@cache
def _examples() -> dict[type[Command], tuple[Meeting, CommandContext, Command]]:
    """Return the commands of random play, each with a meeting and a sender that it fits."""
    crowd, examples = Crowd(Random(0), Counter()), {}
    for meeting in chain.from_iterable(map(_some_states, JOURNALS)):
        for _ in range(8):
            if asked := crowd.ask(meeting, meeting.at + SECOND):
                context, command, *_ = asked
                examples[type(command)] = meeting, context, command
                meeting = _decide(meeting, context, command)
    return examples


def _some_states(journal: str) -> list[Meeting]:
    meetings = [meeting for _, meeting in steps(lines_of(FOLDER / f"{journal}.jsonl"))]
    return meetings[2 :: len(meetings) // 20 + 1]


def seeds() -> list[bytes]:
    asks = [wire.Ask(ID, command) for *_, command in _examples().values()]
    ping, *others = map(msgspec.json.encode, [wire.Ping(1.5), wire.Signal(9, 80, True, 4), *asks])
    return [
        ping,
        *others,
        *map(msgspec.json.encode, SIGNALLING),
        text(ping) + frame(Opcode.PING, b"?") + frame(Opcode.PONG, b"") + text(ping.ljust(126)),
        text(ping) + text(b"{", fin=False) + frame(Opcode.CONT, b"}") + frame(Opcode.BINARY, b"1"),
        text(ping) + frame(Opcode.CLOSE, (1001).to_bytes(2) + b"left"),
    ]


def parse(data: bytes) -> bool:
    messages = [data] if data.startswith(b"{") else asyncio.run(_messages_in(data))
    return any([_decode(message) for message in messages])  # noqa: C419 - decode them all


async def _messages_in(data: bytes) -> list[bytes]:
    async with accepted_protocol() as protocol:
        cut = sum(data) % (len(data) + 1)
        protocol.data_received(data[:cut])
        protocol.data_received(data[cut:])
    return protocol.messages


def _decode(message: bytes) -> bool:
    try:
        decoded = wire.decode(message)
    except wire.DECODE_ERRORS:
        wire.parse_command_id(message)
        return False
    if isinstance(decoded, wire.Ask) and type(decoded.command) in _examples():
        meeting, context, _ = _examples()[type(decoded.command)]
        with suppress(UserError):
            _decide(meeting, context, decoded.command)
    return True


def _decide(meeting: Meeting, context: CommandContext, command: Command) -> Meeting:
    """Decide a decoded command, and apply its events as they would be read from the journal."""
    at, events = decide(meeting, context, command)
    for event in events:
        stored = decode_event(encode_event(event))
        meeting = apply_event(meeting, stored, Stamp(meeting.number + 1, at, context.actor))
    return meeting
