"""Releases sound and picture to the portal while somebody asks and the sitting is public."""

from __future__ import annotations

import asyncio
import logging
import time
from typing import TYPE_CHECKING
from weakref import WeakSet

from msgspec.structs import replace

from hub.app.broadcast_run import Run, encoding
from media.broadcast.frames import SEGMENT_SECONDS
from portal.broadcast.shelf import Listing, Shelf

if TYPE_CHECKING:
    from collections.abc import Iterable

    from hub.app.house import House
    from hub.keeper import Keeper
    from hub.meeting.state.meeting import Meeting
    from media.broadcast.frames import Segment

log = logging.getLogger(__name__)
LOOK_SECONDS = 0.5
AGAIN_SECONDS = 3.0


class Broadcasting:
    """Any failure ends the run. If the hub itself stalls or dies, its listing expires."""

    def __init__(self, house: House) -> None:
        self._house, self._settings = house, house.settings
        self._shelf = Shelf(house.settings.broadcast_dir)
        self._idle = Listing(delay=house.settings.broadcast_delay, seconds=SEGMENT_SECONDS)
        self._followed: WeakSet[Keeper] = WeakSet()
        self._run: Run | None = None

    async def run(self) -> None:
        """Go on until cancelled. Of a machine's hubs, the one with the lock broadcasts."""
        if not (self._settings.broadcast and self._house.media):
            await asyncio.to_thread(self._shelf.remove)
            await asyncio.Event().wait()
        while True:
            try:
                with self._shelf.locked():
                    await self._serve()
            except BlockingIOError:
                await asyncio.sleep(AGAIN_SECONDS)
            except Exception:  # the sitting must go on without its audience
                log.exception("the broadcast has failed")
                await asyncio.sleep(3 * AGAIN_SECONDS)

    async def _serve(self) -> None:
        await asyncio.to_thread(self._shelf.show, self._idle)
        while True:
            await asyncio.sleep(2 * LOOK_SECONDS)
            if self._shelf.is_wanted() and (live := self._house.current()):
                await self._attempt(self._begin(live.keeper))

    async def _attempt(self, run: Run) -> None:
        try:
            if await self._may_air(run):
                async with encoding(run, self._settings.media_sockets):
                    await self._air(run)
        finally:
            self._run = None
            await asyncio.to_thread(self._shelf.show, self._idle)

    def _begin(self, keeper: Keeper) -> Run:
        session = keeper.number

        def follow(meeting: Meeting, events: Iterable[object]) -> None:
            if self._run and self._run.session == session:
                self._run.follow(meeting, events)

        if keeper not in self._followed:
            self._followed.add(keeper)
            keeper.on_commit(follow)
            keeper.on_anew(lambda _: self._run.end() if self._run else None)
        self._run = Run(session, keeper.meeting, self._settings.broadcast_delay)
        return self._run

    async def _air(self, run: Run) -> None:
        listing = replace(self._idle, run=run.name)
        while self._shelf.is_wanted():
            now, checked = time.monotonic(), run.meeting.number
            if not await self._may_air(run):
                return
            listing = await asyncio.to_thread(self._release, listing, run.due(now, checked))
            await asyncio.sleep(LOOK_SECONDS)

    async def _may_air(self, run: Run) -> bool:
        live, media = self._house.current(), self._house.media
        if run.over or not live or live.keeper.number != run.session or not media or media.away:
            return False
        allowed = await asyncio.to_thread(self._public_items, run.session)
        return allowed is not None and run.items <= allowed and not run.over

    def _public_items(self, session: int) -> set[str] | None:
        """Return None for a session that is not published."""
        from office.convening.records import on_paper  # a hub starts without the office
        from office.publishing.sessions import public

        with self._house.record.office.connect() as connection:
            told = public.session(connection, session, self._house.clock.now())
            return told.item_by_id.keys() - on_paper(connection, session) if told else None

    def _release(self, listing: Listing, segments: list[Segment]) -> Listing:
        now = self._house.clock.now()
        for it in segments:
            self._shelf.put(listing, video=it.video, audio=it.audio)
            listing = replace(
                listing,
                count=listing.count + 1,
                unheard=0 if it.heard else listing.unheard or now,
                unseen=0 if it.seen else listing.unseen or now,
            )
        self._shelf.show(listing)
        return listing
