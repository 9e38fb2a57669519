"""Share a few slots among all councils.

Heavy jobs ask through `office.kit.jobs.slots`. Hubs ask another instance, through
`nghitruong.app.worker_place`, before they start a worker.
"""

import asyncio
import socket
from contextlib import suppress

GRANTED, WANTED = b"G", b"W"  # as in the client, whose package would load the whole office
MAX_WAITING = 1000
MAX_WAITING_PER_COUNCIL = 4
MAX_NAME_BYTES = 4096
NAME_SECONDS = 30.0
CONNECTION_SECONDS = 6 * 3600.0  # so that a frozen process does not keep its slot for ever


class Slots:
    """First come, first served, and at most one slot for a council."""

    def __init__(self, count: int) -> None:
        self._count = count
        self._waiting: dict[asyncio.StreamWriter, bytes] = {}  # councils, in order of arrival
        self._holding: dict[asyncio.StreamWriter, bytes] = {}
        self._asked_to_give_way: set[asyncio.StreamWriter] = set()

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            with suppress(OSError, asyncio.IncompleteReadError, asyncio.LimitOverrunError):
                council = await asyncio.wait_for(reader.readuntil(), NAME_SECONDS)
                if self._join(writer, council):
                    await asyncio.wait_for(reader.read(1), CONNECTION_SECONDS)
        finally:
            self._leave(writer)
            writer.close()

    def _join(self, client: asyncio.StreamWriter, council: bytes) -> bool:
        councils = list(self._waiting.values())
        if len(councils) >= MAX_WAITING or councils.count(council) >= MAX_WAITING_PER_COUNCIL:
            return False
        self._waiting[client] = council
        self._assign()
        return True

    def _leave(self, client: asyncio.StreamWriter) -> None:
        self._waiting.pop(client, None)
        self._holding.pop(client, None)
        self._asked_to_give_way.discard(client)
        self._assign()

    def _assign(self) -> None:
        while (client := self._next()) and len(self._holding) < self._count:
            self._holding[client] = self._waiting.pop(client)
            client.write(GRANTED)
        if client:
            for holder in self._holding.keys() - self._asked_to_give_way:
                holder.write(WANTED)
                self._asked_to_give_way.add(holder)

    def _next(self) -> asyncio.StreamWriter | None:
        served = set(self._holding.values())
        return next((client for client, name in self._waiting.items() if name not in served), None)


async def share_workers(sock: socket.socket, count: int) -> None:
    """Hand out `count` slots on a listening Unix socket, until cancelled."""
    slots = Slots(count)
    clients: set[asyncio.Task[None]] = set()

    def accept(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        task = asyncio.create_task(slots.serve(reader, writer))
        clients.add(task)
        task.add_done_callback(clients.discard)

    server = await asyncio.start_unix_server(
        accept, sock=sock, limit=MAX_NAME_BYTES, backlog=MAX_WAITING
    )
    try:
        await asyncio.Event().wait()  # `serve_forever` would wait for the clients when cancelled
    finally:
        server.close()
        for task in clients:
            task.cancel()
        await asyncio.gather(*clients, return_exceptions=True)
