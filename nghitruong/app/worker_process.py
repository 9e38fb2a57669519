"""Start the office's worker when a job is due, restart it if it exits, and stop it when idle."""

import asyncio
import logging
import pickle
import sys
from collections.abc import Callable
from contextlib import aclosing, suppress
from time import monotonic

from sqlalchemy import Engine
from sqlalchemy.exc import SQLAlchemyError

from db.engine import office_engine
from db.polling import Poller
from hub.app.media_process import stop_process
from hub.settings import Settings
from nghitruong.app.worker_demand import WorkerDemand
from nghitruong.app.worker_place import take_place
from office.kit.stored_settings.store import snapshot

log = logging.getLogger(__name__)

POLL_SECONDS = 1.0
LONGEST_PAUSE_SECONDS = 60.0


class WorkerProcess:
    """Keeps `nghitruong work` running for a hub; nothing that goes wrong here ends the hub."""

    def __init__(
        self, settings: Settings, live: Engine, on_idle: Callable[[], None] = lambda: None
    ) -> None:
        self._settings = settings
        self._live = live
        self._on_idle = on_idle

    async def run(self) -> None:
        # Not the pages' engine: a hub whose office nobody opens need not make its tables.
        settings = self._settings
        office = await asyncio.to_thread(office_engine, settings.data_dir, settings.database_url)
        async with aclosing(Poller(office)) as poller:
            await self._supervise(poller, WorkerDemand(office, self._live, settings))

    async def _supervise(self, poller: Poller, demand: WorkerDemand) -> None:
        pause = POLL_SECONDS
        while True:
            await asyncio.sleep(pause)
            began = monotonic()
            try:
                needed = await poller.run(demand.should_start)
                failed = needed and not await self._work_in_turn(poller, demand)
            except Exception as error:
                log.warning("no worker for now: %s", type(error).__name__)
                failed = True
            steady = not failed or monotonic() - began > LONGEST_PAUSE_SECONDS
            pause = POLL_SECONDS if steady else min(2 * pause, LONGEST_PAUSE_SECONDS)

    async def _work_in_turn(self, poller: Poller, demand: WorkerDemand) -> bool:
        """Take turns with a province's other councils, unless the worker could never stop."""
        if not self._settings.on_province_server or demand.never_idle():
            return await self._work_until_idle(poller, demand, wanted=asyncio.Event())
        async with take_place(self._settings, demand.is_turn_over) as wanted:
            return await self._work_until_idle(poller, demand, wanted)

    async def _work_until_idle(
        self, poller: Poller, demand: WorkerDemand, wanted: asyncio.Event
    ) -> bool:
        """Return False if the worker ended by itself."""
        worker = asyncio.create_task(run_watched("work", self._settings))
        try:
            while not (await asyncio.wait([worker], timeout=POLL_SECONDS))[0]:
                if await _may_stop(poller, demand, gives_way=wanted.is_set()):
                    break
            else:
                log.warning("the worker has ended with status %d", worker.result())
                return False
        finally:
            worker.cancel()
            await asyncio.wait([worker])
        await asyncio.to_thread(self._on_idle)
        return True


async def _may_stop(poller: Poller, demand: WorkerDemand, *, gives_way: bool) -> bool:
    with suppress(SQLAlchemyError, OSError):  # a busy database must not end a job
        return await poller.run(demand.may_stop, gives_way=gives_way)
    return False


def watched_command(command: str, settings: Settings, *more: str) -> list[str]:
    return [
        # Ignore Ctrl-C until the child has its own handler, or its imports end in a traceback.
        *("/bin/sh", "-c", 'trap "" INT; exec "$@"', "sh"),
        *(sys.executable, "-m", "nghitruong", command, "--watched", *more),
        *("--data", str(settings.data_dir)),
    ]


async def run_watched(command: str, settings: Settings) -> int:
    """Run a child. Its stdin carries our effective settings, and closes even if we are killed."""
    process = await asyncio.create_subprocess_exec(
        *watched_command(command, settings),
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.DEVNULL,
        # No session of its own: Linux would give that a fair share whatever `nice` says.
    )
    try:
        assert process.stdin is not None
        process.stdin.write(pickle.dumps(snapshot(settings)))
        return await process.wait()
    finally:
        if process.returncode is None:
            await stop_process(process)
