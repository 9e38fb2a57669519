"""Asks the office's database, for every cached page, whether anything has changed."""

import asyncio
from concurrent.futures import ThreadPoolExecutor

from sqlalchemy.exc import SQLAlchemyError

from office.kit.council.profile import call_with_profile
from office.public.publishing.editions import stamp
from portal.kit.portal import Portal


class Stamps:
    """Reads the office's stamp in a thread of its own. Requests that wait together share a read."""

    def __init__(self, portal: Portal) -> None:
        self._portal = portal
        self._thread = ThreadPoolExecutor(1, "portal-stamps")
        self._next: asyncio.Task[str | None] | None = None
        self._turn = asyncio.Lock()

    async def read(self) -> str | None:
        """Return a stamp that was read after this call began, or None if the office is away."""
        self._next = self._next or asyncio.create_task(self._read_in_turn())
        return await asyncio.shield(self._next)

    def close(self) -> None:
        self._thread.shutdown(wait=False, cancel_futures=True)

    async def _read_in_turn(self) -> str | None:
        async with self._turn:
            self._next = None  # whoever comes from now on may have made a later change
            return await asyncio.get_running_loop().run_in_executor(self._thread, self._ask)

    def _ask(self) -> str | None:
        portal = self._portal
        try:
            profile = portal.profile.get()
            with portal.office.connect() as connection:
                return call_with_profile(profile, stamp, connection, portal.now())
        except SQLAlchemyError:
            return None
