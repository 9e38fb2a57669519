"""`python -m media.broadcast MEETING SOCKET…` reads stages on stdin and writes segments to stdout.

It writes no file, and ends when the hub or a media process hangs up or when it can't keep up.
"""

import asyncio
import sys
import time

import msgspec

from hub.meeting.people import Party
from media.broadcast.compositor import Compositor
from media.control import messages
from media.forwarding.policy import RENEW_SECONDS

LATE_SECONDS = 0.6  # a packet that was sent again still counts
BEHIND_SECONDS = 15.0


async def run(meeting: str, sockets: list[str]) -> None:
    async with asyncio.timeout(BEHIND_SECONDS):
        connections = [
            await asyncio.open_unix_connection(socket, limit=messages.MAX_BYTES)
            for socket in sockets
        ]
    compositor = Compositor(time.monotonic() + RENEW_SECONDS)  # the tap opens with the next order
    jobs = [_follow_hub(compositor), _encode(compositor)]
    for reader, writer in connections:
        jobs += [_read_packets(compositor, reader), _renew_tap(compositor, meeting, writer)]
    tasks = [asyncio.create_task(job) for job in jobs]
    done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    await asyncio.gather(*done)  # a lost connection can end two at once


async def _follow_hub(compositor: Compositor) -> None:
    reader, loop = asyncio.StreamReader(), asyncio.get_running_loop()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
    async for line in reader:
        compositor.stage = msgspec.json.decode(line, type=tuple[Party, ...])


async def _renew_tap(compositor: Compositor, meeting: str, writer: asyncio.StreamWriter) -> None:
    while True:
        writer.write(
            messages.encode(messages.Tap(meeting, compositor.stage, compositor.needs_key_frame))
        )
        await writer.drain()
        await asyncio.sleep(RENEW_SECONDS / 2)


async def _read_packets(compositor: Compositor, reader: asyncio.StreamReader) -> None:
    decoder = msgspec.json.Decoder(messages.ProcessMessage | messages.TappedPacket)
    async for line in reader:
        if isinstance(frame := decoder.decode(line), messages.TappedPacket):
            compositor.receive(frame)


async def _encode(compositor: Compositor) -> None:
    while (wait := compositor.at + LATE_SECONDS - time.monotonic()) > -BEHIND_SECONDS:
        await asyncio.sleep(max(wait, 0.001))  # packets are read first, also when it is behind
        if segment := compositor.step():
            sys.stdout.buffer.write(msgspec.json.encode(segment) + b"\n")
            sys.stdout.buffer.flush()
    print("broadcast: the machine is too busy to encode", file=sys.stderr)


if __name__ == "__main__":
    try:
        asyncio.run(run(sys.argv[1], sys.argv[2:]))
    except (OSError, msgspec.DecodeError) as failure:
        sys.exit(f"broadcast: the media process or the hub is away: {failure}")
