"""Broadcast audio and video to the portal while the sitting is public and has viewers."""

import asyncio
import logging
import time
from collections.abc import Iterable
from typing import TYPE_CHECKING
from weakref import WeakSet

from msgspec.structs import replace

from hub.meeting.state.meeting import Meeting
from hub.processor import MeetingProcessor
from media.broadcast.segments import SEGMENT_SECONDS, Segment
from nghitruong.app.broadcast_run import BroadcastRun, run_encoder
from portal.broadcast.storage import Listing, Shelf

if TYPE_CHECKING:
    from nghitruong.app.application import Application

log = logging.getLogger(__name__)
POLL_SECONDS = 0.5
RETRY_SECONDS = 3.0


class Broadcaster:
    """Any failure ends the run. If the hub itself stalls or dies, its listing expires."""

    def __init__(self, app: Application) -> None:
        self._app = app
        self._settings = app.settings
        self._shelf = Shelf(app.settings.broadcast_dir)
        self._idle = Listing(delay=app.settings.broadcast_delay, seconds=SEGMENT_SECONDS)
        self._followed: WeakSet[MeetingProcessor] = WeakSet()
        self._run: BroadcastRun | None = None

    async def run(self) -> None:
        """Run until cancelled. Of a machine's hubs, the one with the lock broadcasts."""
        while True:
            await self._wait_until_enabled()
            try:
                with self._shelf.locked():
                    await self._serve()
            except BlockingIOError:
                await asyncio.sleep(RETRY_SECONDS)
            except Exception:  # a broadcast failure must not stop the sitting
                log.exception("the broadcast has failed")
                await asyncio.sleep(3 * RETRY_SECONDS)

    @property
    def _enabled(self) -> bool:
        """An administrator can change this while the hub runs."""
        return bool(self._settings.broadcast and self._app.media)

    async def _wait_until_enabled(self) -> None:
        if not self._enabled:
            await asyncio.to_thread(self._shelf.remove)
        while not self._enabled:  # noqa: ASYNC110 - settings announce no change
            await asyncio.sleep(RETRY_SECONDS)

    async def _serve(self) -> None:
        await asyncio.to_thread(self._shelf.show, self._idle)
        while self._enabled:
            await asyncio.sleep(2 * POLL_SECONDS)
            if self._shelf.is_wanted() and (live := self._app.current()):
                await self._attempt(self._begin(live.processor))

    async def _attempt(self, run: BroadcastRun) -> None:
        try:
            if await self._may_air(run):
                async with run_encoder(run, self._settings.media_sockets):
                    await self._air(run)
        finally:
            self._run = None
            await asyncio.to_thread(self._shelf.show, self._idle)

    def _begin(self, processor: MeetingProcessor) -> BroadcastRun:
        session = processor.number

        def follow(meeting: Meeting, events: Iterable[object]) -> None:
            if self._run and self._run.session == session:
                self._run.follow(meeting, events)

        if processor not in self._followed:
            self._followed.add(processor)
            processor.on_commit(follow)
            processor.on_reload(lambda _: self._run.end() if self._run else None)
        self._run = BroadcastRun(session, processor.meeting, self._settings.broadcast_delay)
        return self._run

    async def _air(self, run: BroadcastRun) -> None:
        listing = replace(self._idle, run=run.name)
        while self._enabled and self._shelf.is_wanted():
            now = time.monotonic()
            checked = run.meeting.number
            if not await self._may_air(run):
                return
            listing = await asyncio.to_thread(self._release, listing, run.due(now, checked))
            await asyncio.sleep(POLL_SECONDS)

    async def _may_air(self, run: BroadcastRun) -> bool:
        live = self._app.current()
        media = self._app.media
        if run.over or not live or live.processor.number != run.session or not media or media.away:
            return False
        allowed = await asyncio.to_thread(self._public_items, run.session)
        return allowed is not None and run.items <= allowed and not run.over

    def _public_items(self, session: int) -> set[str] | None:
        """Return None for a session that is not published."""
        from office.planning.convening.queries import on_paper  # a hub starts without the office
        from office.public.publishing.sessions import public

        with self._app.record.office.connect() as connection:
            published = public.session(connection, session, self._app.clock.now())
            return (
                published.item_by_id.keys() - on_paper(connection, session) if published else None
            )

    def _release(self, listing: Listing, segments: list[Segment]) -> Listing:
        now = self._app.clock.now()
        for segment in segments:
            self._shelf.put(listing, video=segment.video, audio=segment.audio)
            listing = replace(
                listing,
                count=listing.count + 1,
                unheard=0 if segment.heard else listing.unheard or now,
                unseen=0 if segment.seen else listing.unseen or now,
            )
        self._shelf.show(listing)
        return listing
