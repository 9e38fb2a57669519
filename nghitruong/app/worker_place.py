"""Ask a province's server for one of the places in which its hubs' workers stay in memory.

The messages are those of `office.kit.jobs.slots`. A place saves memory and protects nothing, so a
hub that gets none, as from a server of an earlier release, starts its worker all the same.
"""

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager, closing, suppress

from hub.settings import Settings

SOCKET_SUFFIX = ".places"  # after the name of the slots' socket
WAIT_SECONDS = 600.0
POLL_SECONDS = 0.5


@asynccontextmanager
async def take_place(
    settings: Settings, is_turn_over: Callable[[], bool]
) -> AsyncIterator[asyncio.Event]:
    """Wait for a place, and give an event that is set once another council wants it."""
    may_start, wanted = asyncio.Event(), asyncio.Event()
    holding = asyncio.create_task(_hold(settings, may_start, wanted, is_turn_over))
    holding.add_done_callback(lambda _: may_start.set())
    try:
        await may_start.wait()
        yield wanted
    finally:
        holding.cancel()
        await asyncio.wait([holding])


async def _hold(
    settings: Settings,
    granted: asyncio.Event,
    wanted: asyncio.Event,
    is_turn_over: Callable[[], bool],
) -> None:
    """Keep the place until it is wanted and the turn is over."""
    try:
        reader, writer = await asyncio.open_unix_connection(
            settings.province_socket + SOCKET_SUFFIX
        )
    except OSError:
        return
    with closing(writer), suppress(OSError):  # which includes the timeout
        writer.write(f"{settings.hub_name}\n".encode())
        await asyncio.wait_for(reader.read(1), WAIT_SECONDS)
        granted.set()
        await reader.read(1)
        wanted.set()
        while not is_turn_over():  # noqa: ASYNC110
            await asyncio.sleep(POLL_SECONDS)
    wanted.set()
