"""The house while it is open: the record, the doors, and every session that is being served."""

from __future__ import annotations

import asyncio
import logging
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy.exc import SQLAlchemyError

from db.box import SecretBox
from db.box_settling import unsettled
from db.damage import is_damage
from hub.app.broadcasting import Broadcasting
from hub.app.captioning import Captioning
from hub.app.captions import caption_of
from hub.app.clocks import ClockWatch
from hub.app.copying import CopyWatch
from hub.app.enrolling import Enrolling
from hub.app.fittings import box_keys, bus_of, media_line
from hub.app.following import news_of
from hub.app.listing import Listing
from hub.app.live import LiveMeeting
from hub.app.media_process import MediaProcess
from hub.app.opened import Opened
from hub.app.pages import PagesSessions
from hub.app.presence import said
from hub.app.presented import watch_presented
from hub.app.record import record_of
from hub.app.recordings import Recordings
from hub.app.returning import take_over
from hub.app.visitors import Visitors
from hub.app.watching import Watch
from hub.app.worker_process import WorkerProcess
from hub.auth.doors import Doors
from hub.auth.keys import load_key
from hub.auth.tidying import tidy
from hub.batch import BEGINNING
from hub.bus import Topic, rows_of
from hub.figures import Figures
from hub.hindrance import Hindrance
from hub.keeper import Keeper
from hub.meeting.base import Refused
from hub.meeting.conditions import begun
from hub.meeting.sitting.discussion import roles_anywhere
from hub.web.visit import Site
from office.kit.rights.actors import posts_of

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Sequence

    from starlette.routing import Route

    from hub.app.opening import Opening
    from hub.meeting.base import Event
    from hub.meeting.people import Role
    from hub.meeting.state.meeting import Meeting
    from hub.settings import Settings

AGAIN_SECONDS = 0.5
LOOK_SECONDS = 1.0
LOOK_ALONE_SECONDS = 0.1
TIDY_SECONDS = 3600.0
TAKE_UP_SECONDS, MOST_TAKEN_UP = 600.0, 4
log = logging.getLogger(__name__)


class House:
    """Everything one process serves; nothing of it lives in a module."""

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.record = record_of(settings)
        self.engine, self.clock = self.record.engine, self.record.clock
        self.bus = bus_of(settings)
        self.figures, self.hindrance = Figures(), Hindrance(self.record.look)
        self.doors = Doors(self.engine, load_key(settings.keys_dir), settings)
        self._keys = box_keys(settings, self.doors.key)
        self.box = SecretBox(self._keys)
        self.pages = PagesSessions(self)
        self.enrolling = Enrolling(self.doors, self.clock)
        self.site = self._site()
        self.demo_routes: Sequence[Route] = ()  # set by `nghitruong demo` alone
        self.visitors = Visitors(self.doors, self.clock)
        self.listing = Listing(self.engine)
        self.opened = Opened(self)
        self.meetings = self.opened.meetings  # those that are open here just now
        self._tasks: asyncio.TaskGroup | None = None
        self.media = media_line(settings, self.bus, shared=self.record.shared)
        self.watch = Watch(self)
        self.copies = CopyWatch(self.record, self.meetings)
        self.recordings = Recordings(settings, self.pages.meetings)
        self.clocks = ClockWatch(self.record, self.doors, self.meetings)
        self._listen()

    def _listen(self) -> None:
        self.bus.listen(Topic.ROWS, self._on_rows_heard)
        self.bus.listen(Topic.PRESENCE, self._on_presence_heard)
        self.bus.listen(Topic.FOLLOWING, self._on_following_heard)
        self.bus.listen(Topic.CAPTIONS, self._on_caption_heard)

    def _site(self) -> Site:
        """Return what pages know of the house."""
        return Site(
            doors=self.doors,
            office=self.record.office,
            roles_of=self.roles_of,
            posts_of=lambda person: posts_of(self.record.office, person, self.clock.now()),
            now=self.clock.now,
            council=self.council,
            sessions=self.pages,
        )

    def roles_of(self, person: str) -> frozenset[Role]:
        """Return what a person is in the session that is being served just now."""
        meeting = self.current()
        return roles_anywhere(meeting.keeper.meeting, person) if meeting else frozenset()

    def council(self) -> str:
        """Return whose sessions are held here, as the current one names it."""
        current = self.current()
        return current.keeper.meeting.session.council if current else ""

    def current(self) -> LiveMeeting | None:
        """Return the session pages lead to: the latest under way, else not closed, else of all."""
        return self.opened.first

    def load(self) -> None:
        """Read the sessions that are served from the start; the others wait to be opened."""
        self.listing.look()
        for number in self.opened.at_start(unsettled(self._keys, self.engine)):
            self.opened.take(self.read(number))

    async def run(self, ready: asyncio.Event) -> None:
        """Serve every session until cancelled."""
        try:
            async with asyncio.TaskGroup() as tasks:
                self._tasks = tasks
                self.pages.opened()
                self.visitors.listen(self.bus)
                alone = await asyncio.to_thread(self.record.enter)
                if alone:
                    await asyncio.to_thread(take_over, self)
                for work in self._works():
                    tasks.create_task(again_and_again(work))
                for live in self.meetings.values():
                    self.serve(live, alone=alone)
                ready.set()
        finally:
            self.pages.closed()
            self._tasks = None

    def _works(self) -> tuple[Callable[[], Awaitable[None]], ...]:
        return (
            self.bus.run,
            self.record.keep,
            self.record.check,
            self.visitors.watch,
            self.enrolling.run,
            self.opened.run,
            self._tidy,
            self.watch.run,
            self._feed_edges,
            self.copies.run,
            self.recordings.run,
            self._take_up_recordings,
            Captioning(self.settings, self.record.office, self.current).run,
            Broadcasting(self).run,
            self.clocks.run,
            partial(watch_presented, self.record.office, self.meetings),
            WorkerProcess(self.settings).run,
            partial(self.hindrance.run, self._say_beats),
            *self._media_works(),
        )

    def _media_works(self) -> tuple[Callable[[], Awaitable[None]], ...]:
        if self.media is None:
            return ()
        supervised = self.settings.media == "serve"
        missing = self.media.steering.missing if supervised else ()
        lines, settings = self.media.steering, self.settings
        processes = (
            MediaProcess(settings, share, one, lines.blocked) for share, one in enumerate(missing)
        )
        return (self.media.run, *(process.run for process in processes))

    async def add(self, number: int) -> LiveMeeting:
        """Return a session, opened if it is not: made anywhere meanwhile, or over for years.

        Another hub may serve it already, so a vote whose clock runs in it is left alone.
        """
        if number not in self.listing.glances:
            await asyncio.to_thread(self.listing.look)
        if number not in self.listing.glances:
            raise Refused("doors.no_page")
        return await self.opened.open(number)

    def serve(self, live: LiveMeeting, *, alone: bool = False) -> None:
        """Let a session that was read go on; before the house runs there is nobody to serve."""
        if self._tasks is None:
            return
        self.enrolling.opened(live.keeper.meeting)
        if self.media is not None:
            live.hybrid = self.media.serve(live.keeper, live.audience)
        live.task = self._tasks.create_task(
            live.run(alone=alone), name=f"session-{live.keeper.number}"
        )

    async def leave(self, live: LiveMeeting) -> None:
        """Let go of a session that nobody looks at: all of it is in the journal."""
        if live.task is not None:
            live.task.cancel()
            await asyncio.wait((live.task,))
        if self.media is not None:
            self.media.steering.forget(str(live.keeper.number))
        await asyncio.to_thread(live.keeper.close)

    async def _take_up_recordings(self) -> None:
        """Open, a few at a time, the sessions of which a recording was never cut."""
        while True:
            left = await asyncio.to_thread(self.recordings.left)
            for number in [one for one in left if one not in self.meetings][:MOST_TAKEN_UP]:
                with suppress(Refused):
                    await self.add(number)
            await asyncio.sleep(TAKE_UP_SECONDS)

    async def _tidy(self) -> None:
        """Remove every hour what is of no more use at the doors and in the office."""
        while True:
            await asyncio.to_thread(tidy, self.doors, self.clock.now())
            await asyncio.sleep(TIDY_SECONDS)

    async def _feed_edges(self) -> None:
        """Take part in feeding the edge hubs, where there are to be any."""
        if self.settings.feeds:
            from hub.app.feeding import Feeder  # a hub that is alone need not load Redis

            await Feeder(self).run()

    def close(self) -> None:
        """Let go of the record."""
        self.visitors.close()
        for meeting in self.meetings.values():
            meeting.keeper.close()
        self.record.close()

    def is_ready(self) -> bool:
        """Say whether commands can be recorded just now."""
        if self.hindrance.disk or self.copies.missing or self.record.damaged:
            return False
        keepers = [meeting.keeper for meeting in self.meetings.values()]
        return all(keeper.readable for keeper in keepers) if keepers else not self.hindrance.away

    def _say_beats(self) -> None:
        """Say on every screen at once that the disk takes nothing, or that it does again."""
        for meeting in self.meetings.values():
            meeting.say_beat()

    def read(self, number: int, opening: Opening | None = None) -> LiveMeeting:
        """Read a session's journal; `opening` does so beside others, and tells how far it is."""
        keeper = Keeper(
            number,
            self.engine,
            self.clock,
            self.box.give,
            publish=self.bus.publish,
            look_every=partial(self._look_every, number),
            cut=self.record.cut,
            figures=self.figures,
            hindrance=self.hindrance,
        )
        keeper.load(opening.run(self.engine) if opening else BEGINNING)
        keeper.on_commit(partial(self._on_events, number))
        made = LiveMeeting(keeper, self.bus, self.box)
        keeper.on_free(partial(self.copies.free, made.copying))
        return made

    def _look_every(self, number: int) -> float | None:
        """Say how often a journal is looked at that others may have written to."""
        if not self.record.shared:  # the shell imports into a session until it begins
            live = self.meetings.get(number)
            return LOOK_SECONDS if live and not begun(live.keeper.meeting) else None
        return LOOK_SECONDS if self.bus.carries else LOOK_ALONE_SECONDS

    def _on_rows_heard(self, _hub: str, body: bytes) -> None:
        number, rows = rows_of(body)
        if number in self.meetings:
            self.meetings[number].keeper.heard(rows)
        else:
            self.opened.turned((row.name for row in rows), here=False)

    def _on_presence_heard(self, hub: str, body: bytes) -> None:
        number, screens = said(body)
        if number in self.meetings:
            self.meetings[number].presence.hear(hub, screens)

    def _on_following_heard(self, hub: str, body: bytes) -> None:
        news = news_of(body)
        if news.meeting in self.meetings:
            self.meetings[news.meeting].following.heard(hub, news)

    def _on_caption_heard(self, _hub: str, body: bytes) -> None:
        number, caption = caption_of(body)
        if number in self.meetings:
            self.meetings[number].captions.show(caption)

    def _on_events(self, number: int, meeting: Meeting, events: Sequence[Event]) -> None:
        self.enrolling.look(number, meeting, events)
        self.opened.turned((type(event).__name__ for event in events), here=True)


async def again_and_again(work: Callable[[], Awaitable[None]]) -> None:
    """Do work that has no end; when the record or the bus fails it, it begins anew."""
    while True:
        try:
            await work()
        except (SQLAlchemyError, OSError) as failure:
            if is_damage(failure):  # the record has said so, and it does not pass
                return
            log.warning("begins anew after: %s", type(failure).__name__)
            await asyncio.sleep(AGAIN_SECONDS)
        else:
            return
