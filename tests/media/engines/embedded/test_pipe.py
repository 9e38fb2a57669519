"""Between processes nobody waits for anybody, and nonsense ends a link, which then begins anew."""

import asyncio
import contextlib
from collections import defaultdict
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.engines.embedded.engine import EmbeddedEngine
from media.engines.embedded.pipe import MAX_BUFFERED_BYTES, PipeTransport, pipe_path
from media.engines.embedded.router import EmbeddedRouter
from media.rtp.pipe_messages import (
    KEY_FRAME_REQUEST,
    RTP,
    SENDER_REPORT,
    TRACK_ADDED,
    TRACK_REMOVED,
    PipeMessage,
    PipeParser,
    TrackId,
)
from tests.media.devices import World, until
from tests.support.pace import PATIENCE

NAME = TrackId("31", "person/A82", "voice", "0a1b").encode()


class Pair:
    """The ways of one process, and where it looks for another."""

    def __init__(self, folder: Path) -> None:
        self.sockets = [folder / "media.sock", folder / "media1.sock"]
        self.routers: defaultdict[str, EmbeddedRouter] = defaultdict(EmbeddedRouter)
        self.pipes = PipeTransport(0, self.sockets, self.routers)

    async def take(self) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
        """Take from the process as another one does."""
        return await asyncio.open_unix_connection(pipe_path(self.sockets[0]), limit=1 << 12)

    @asynccontextmanager
    async def giving(self) -> AsyncIterator[list[asyncio.StreamWriter]]:
        """Be the other process; yield the links by which the first has come."""
        came: list[asyncio.StreamWriter] = []
        path = pipe_path(self.sockets[1])
        server = await asyncio.start_unix_server(lambda _, link: came.append(link), path)
        async with server:
            yield came
            for link in came:
                link.close()


@pytest.fixture
async def pair(tmp_path: Path) -> AsyncIterator[Pair]:
    pair = Pair(tmp_path)
    await pair.pipes.open()
    yield pair
    await pair.pipes.close()


async def test_who_does_not_read_loses_the_link_and_holds_up_nobody(pair: Pair) -> None:
    reader, writer = await pair.take()
    await until(lambda: pair.pipes.outbound)
    sent, packet = 0, PipeMessage(RTP, NAME, payload=bytes(1200))
    while pair.pipes.outbound and sent < 2 * MAX_BUFFERED_BYTES:
        pair.pipes.broadcast(packet)
        sent += len(packet.encode())
    assert MAX_BUFFERED_BYTES < sent < 2 * MAX_BUFFERED_BYTES
    with contextlib.suppress(ConnectionError):  # what has come can still be read, or not
        while await reader.read(1 << 16):
            continue
    writer.close()
    _, again = await pair.take()
    await until(lambda: pair.pipes.outbound)
    again.close()
    await until(lambda: not pair.pipes.outbound)


async def test_whoever_asks_in_no_known_words_is_cut_off(pair: Pair) -> None:
    reader, writer = await pair.take()
    writer.write(PipeMessage(KEY_FRAME_REQUEST, NAME).encode())  # of a track that has gone
    writer.write(b"\0" * 100)
    async with asyncio.timeout(PATIENCE):
        assert await reader.read() == b""
    writer.close()


async def test_a_link_that_brings_nonsense_begins_anew_and_nothing_of_it_is_left(
    pair: Pair,
) -> None:
    async with pair.giving() as came:
        await until(lambda: len(came) == 1)
        for parcel in (
            PipeMessage(TRACK_ADDED, NAME),
            PipeMessage(SENDER_REPORT, NAME, sequence=1),
            PipeMessage(TRACK_REMOVED, b"other"),
        ):
            came[0].write(parcel.encode())
        await until(lambda: pair.routers["31"]._pipe_producers)
        came[0].write(
            PipeMessage(TRACK_ADDED, TrackId("31", "person/A82", "smell", "0").encode()).encode()
        )
        await until(lambda: len(came) == 2)
        await until(lambda: not pair.routers["31"]._pipe_producers)


@pytest.mark.slow
async def test_what_a_device_publishes_is_told_and_taken_back(
    tmp_path: Path, loopback: None
) -> None:
    world, pair = World(), Pair(tmp_path)
    world.engine = EmbeddedEngine(["127.0.0.1"], 0, world.told.append, 0, pair.sockets)
    async with world.engine:
        reader, writer = await pair.take()
        await world.order(("A82", Track.VOICE))
        speaker = await world.speaker("A82")
        told: list[PipeMessage] = []
        parcels = PipeParser()
        async with asyncio.timeout(PATIENCE):
            while SENDER_REPORT not in {one.kind for one in told}:
                told += parcels.feed(await reader.read(1 << 16))
        assert told[0].kind == TRACK_ADDED
        assert TrackId.decode(told[0].name)[1:3] == (Party(person="A82").key, Track.VOICE)
        assert {one.number for one in told if one.kind in (RTP, SENDER_REPORT)} == {1}
        await world.engine.kick(speaker.connection)
        async with asyncio.timeout(PATIENCE):
            while TRACK_REMOVED not in {one.kind for one in told}:
                told += parcels.feed(await reader.read(1 << 16))
        assert told[-1] == PipeMessage(TRACK_REMOVED, told[0].name)
        writer.close()
        await speaker.close()
