"""A relay on this machine that delays and rations bytes, as a slow network does."""

import asyncio
from contextlib import suppress
from time import monotonic

PIECE_BYTES, PIECES_UNDER_WAY = 4096, 16


class SlowLine:
    """All connections share the rate, in each direction."""

    def __init__(self, port: int, bits_a_second: int, round_trip: float) -> None:
        self._port = port
        self._rate = bits_a_second / 8
        self._round_trip = round_trip
        self._busy_until = {"up": 0.0, "down": 0.0}
        self.bytes = {"up": 0, "down": 0}

    async def relay(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with suppress(OSError, asyncio.CancelledError):
            await asyncio.sleep(self._round_trip)  # TCP's handshake
            from_hub, to_hub = await asyncio.open_connection("127.0.0.1", self._port)
            await asyncio.gather(
                self._carry("up", reader, to_hub), self._carry("down", from_hub, writer)
            )

    async def _carry(
        self, direction: str, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        under_way = asyncio.Queue[tuple[float, bytes]](PIECES_UNDER_WAY)

        async def deliver() -> None:
            while True:
                due, piece = await under_way.get()
                await asyncio.sleep(due - monotonic())
                self.bytes[direction] += len(piece)
                if not writer.is_closing():
                    writer.write(piece)
                under_way.task_done()

        delivering = asyncio.create_task(deliver())
        try:
            while piece := await reader.read(PIECE_BYTES):
                sent = max(monotonic(), self._busy_until[direction]) + len(piece) / self._rate
                self._busy_until[direction] = sent
                await under_way.put((sent + self._round_trip / 2, piece))
            await under_way.join()
        finally:
            delivering.cancel()
            writer.close()
