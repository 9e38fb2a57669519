"""An engine of its own for a task that polls until it is cancelled."""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from sqlalchemy import Engine

CLOSE_SECONDS = 5


class Poller:
    """Runs an engine's queries in one thread, and disposes of the engine after the last one.

    Cancelling a task does not stop its thread. A query that outlived `dispose` would leave its
    connection open.
    """

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self._thread = ThreadPoolExecutor(1, thread_name_prefix="poller")

    async def run[**P, T](self, query: Callable[P, T], *args: P.args, **kwargs: P.kwargs) -> T:
        return await asyncio.wrap_future(self._thread.submit(query, *args, **kwargs))

    async def aclose(self) -> None:
        disposing = self._thread.submit(self._engine.dispose)
        self._thread.shutdown(wait=False)
        await asyncio.wait([asyncio.wrap_future(disposing)], timeout=CLOSE_SECONDS)
