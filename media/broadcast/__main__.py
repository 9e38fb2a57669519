"""`python -m media.broadcast MEETING SOCKET…` reads stages on stdin and writes segments to stdout.

It writes no file, and ends when the hub or a media process hangs up or when it can't keep up.
"""

from __future__ import annotations

import asyncio
import sys
import time

import msgspec

from hub.meeting.people import Party
from media.broadcast.compositor import Studio
from media.control import messages
from media.forwarding.policy import RENEWED

LATE_SECONDS = 0.6  # a packet that was sent again still counts
BEHIND_SECONDS = 15.0


async def run(meeting: str, sockets: list[str]) -> None:
    async with asyncio.timeout(BEHIND_SECONDS):
        lines = [
            await asyncio.open_unix_connection(socket, limit=messages.LONGEST) for socket in sockets
        ]
    studio = Studio(time.monotonic() + RENEWED)  # the tap opens with the next order
    works = [_follow_hub(studio), _encode(studio)]
    for reader, writer in lines:
        works += [_hear(studio, reader), _ask(studio, meeting, writer)]
    tasks = [asyncio.create_task(work) for work in works]
    done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    done.pop().result()


async def _follow_hub(studio: Studio) -> None:
    reader, loop = asyncio.StreamReader(), asyncio.get_running_loop()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
    async for line in reader:
        studio.stage = msgspec.json.decode(line, type=tuple[Party, ...])


async def _ask(studio: Studio, meeting: str, writer: asyncio.StreamWriter) -> None:
    while True:
        writer.write(messages.line(messages.Tap(meeting, studio.stage, studio.wanting)))
        await writer.drain()
        await asyncio.sleep(RENEWED / 2)


async def _hear(studio: Studio, reader: asyncio.StreamReader) -> None:
    decoder = msgspec.json.Decoder(messages.Said | messages.Tapped)
    async for line in reader:
        if isinstance(frame := decoder.decode(line), messages.Tapped):
            studio.take(frame)


async def _encode(studio: Studio) -> None:
    while (wait := studio.at + LATE_SECONDS - time.monotonic()) > -BEHIND_SECONDS:
        await asyncio.sleep(max(wait, 0.001))  # packets are read first, also when it is behind
        if segment := studio.step():
            sys.stdout.buffer.write(msgspec.json.encode(segment) + b"\n")
            sys.stdout.buffer.flush()
    print("broadcast: the machine is too busy to encode", file=sys.stderr)


if __name__ == "__main__":
    try:
        asyncio.run(run(sys.argv[1], sys.argv[2:]))
    except (OSError, msgspec.DecodeError) as failure:
        sys.exit(f"broadcast: the media process or the hub is away: {failure}")
