"""The state and background tasks of a hub process."""

import asyncio
import gc
import logging
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from functools import partial

from sqlalchemy.exc import SQLAlchemyError
from starlette.routing import Route

from db.box import SecretBox
from db.box_count import sessions_to_finalize
from db.integrity import is_corruption
from hub.app.enrolment import AccountEnroller
from hub.app.factories import create_bus, create_key_store, create_media_client
from hub.app.media_process import MediaProcess
from hub.app.pointer_relay import decode_pointer_message
from hub.app.presence import decode_presence
from hub.app.recordings import RecordingCutter
from hub.app.replay import BackgroundReplay
from hub.app.session_index import SessionIndex
from hub.app.snapshots import SnapshotStore
from hub.app.socket_users import SocketUsers
from hub.auth.cleanup import delete_expired
from hub.auth.keys import load_key
from hub.auth.service import AuthService
from hub.batch import EMPTY_CHECKPOINT
from hub.bus import Topic, decode_rows
from hub.errors import NotFound, UserError
from hub.journal_repair import sessions_to_repair
from hub.journal_tail import JournalTail, tail_file
from hub.meeting.base import Command, Event
from hub.meeting.conditions import has_begun
from hub.meeting.people import Role
from hub.meeting.sitting.clock_checks import sits
from hub.meeting.state.meeting import Meeting
from hub.memory import release_free_memory
from hub.metrics import HubMetrics
from hub.processor import MeetingProcessor
from hub.settings import Settings
from hub.storage_monitor import StorageMonitor
from hub.web.users import HubFaults, Site
from nghitruong.app.agendas import update_agendas
from nghitruong.app.broadcaster import Broadcaster
from nghitruong.app.captioner import Captioner
from nghitruong.app.captions import decode_caption
from nghitruong.app.clocks import ClockMonitor
from nghitruong.app.health import monitor_health
from nghitruong.app.live import LiveMeeting
from nghitruong.app.members import follow_results, refresh_members, refuse_against_roster
from nghitruong.app.monitor import Monitor
from nghitruong.app.papers import follow_papers
from nghitruong.app.portal_notes import PortalNotes
from nghitruong.app.presentations import monitor_presentations
from nghitruong.app.replication import ReplicationMonitor
from nghitruong.app.restart import restore_sign_ins
from nghitruong.app.rights import RightsMonitor
from nghitruong.app.session_bridge import SessionBridge
from nghitruong.app.session_cache import SessionCache
from nghitruong.app.session_switcher import SessionSwitcher
from nghitruong.app.signed_results import refuse_signed
from nghitruong.app.snapshot_saver import SnapshotSaver
from nghitruong.app.storage import open_storage
from nghitruong.app.store_health import StoreHealth
from nghitruong.app.vote_priority import VotePriority
from nghitruong.app.vote_texts import VoteTextMonitor
from nghitruong.app.worker_process import WorkerProcess
from office.council.roster.departures import DepartureCache
from office.council.roster.in_office import is_suspended, mandate_ended, roles_by_roster
from office.kit.council.store import last_profile
from office.kit.rights.actors import posts_of
from office.kit.stored_settings.store import follow_stored

START_SECONDS = 3.0
RETRY_SECONDS = 0.5
POLL_SECONDS = 1.0
POLL_WITHOUT_BUS_SECONDS = 0.1
TIDY_SECONDS = 3600.0
RESUME_SECONDS = 600.0
MAX_RESUMED = 4
log = logging.getLogger(__name__)


class Application:
    """Owns the databases, authentication and loaded sessions. None of this is global."""

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.record = open_storage(settings)
        self.engine = self.record.engine
        self.clock = self.record.clock
        self.bus = create_bus(settings)
        self.figures = HubMetrics()
        self.storage_monitor = StorageMonitor(self.record.check_disk)
        self.doors = AuthService(self.engine, load_key(settings.keys_dir), settings)
        self._keys = create_key_store(settings, self.doors.key)
        self.box = SecretBox(self._keys)
        self.pages = SessionBridge(self)
        self.enrolling = AccountEnroller(self.doors, self.clock)
        self.site = self._site()
        self.demo_routes: Sequence[Route] = ()  # set by `nghitruong demo` alone
        self.vote_priority = VotePriority(settings.data_dir)
        self.visitors = SocketUsers(self.doors, self.clock, self.vote_priority.is_voting)
        self.listing = SessionIndex(self.engine)
        self.roster = DepartureCache(self.record.office)
        self.opened = SessionCache(self)
        self.meetings = self.opened.meetings  # the loaded sessions
        self.switching = SessionSwitcher(self)
        self.rights = RightsMonitor(self)
        self._tasks: asyncio.TaskGroup | None = None
        self.media = create_media_client(settings, self.bus, shared=self.record.shared)
        self.watch = Monitor(self)
        self.copies = ReplicationMonitor(self.record, self.meetings)
        self.recordings = RecordingCutter(settings, self.pages.meetings)
        self.clocks = ClockMonitor(self.record, self.doors, self.meetings)
        self.texts = VoteTextMonitor(self.record.office, self.meetings)
        self.portal_notes = PortalNotes(
            self.record.office, self.engine, self.vote_priority.is_voting
        )
        self.file_store = StoreHealth(settings)
        self.portal_blocked = asyncio.Event()
        # Clear until a server has imported the office: two threads that import can deadlock.
        self.office_importable = asyncio.Event()
        self.office_importable.set()
        self.snapshots: SnapshotSaver | None = None
        if not self.record.shared:
            store = SnapshotStore(settings.data_dir, self.engine, self.doors.key)
            self.snapshots = SnapshotSaver(store, self.meetings)
        self._subscribe()

    def _subscribe(self) -> None:
        self.bus.listen(Topic.ROWS, self._on_rows)
        self.bus.listen(Topic.PRESENCE, self._on_presence)
        self.bus.listen(Topic.OUTAGE, self._on_outage)
        self.bus.listen(Topic.FOLLOWING, self._on_following)
        self.bus.listen(Topic.CAPTIONS, self._on_caption)

    def _site(self) -> Site:
        return Site(
            auth=self.doors,
            office=self.record.office,
            roles_of=self.roles_of,
            posts_of=lambda person: posts_of(self.record.office, person, self.clock.now()),
            now=self.clock.now,
            council=self.council,
            sessions=self.pages,
            faults=self._faults,
            is_suspended=lambda person: is_suspended(self.record.office, person, self.clock.now()),
            mandate_ended=lambda who: mandate_ended(self.record.office, who, self.clock.now()),
            roles_by_roster=self._roles_by_roster,
        )

    def _roles_by_roster(self, person: str) -> frozenset[Role]:
        """Return a person's roles today. The page that asks need not wait for the next poll."""
        now = self.clock.now()
        self.roster.refresh(now)
        return roles_by_roster(self.record.office, self.opened.schedule(), person, now)

    def _faults(self) -> HubFaults:
        return HubFaults(
            disk=self.storage_monitor.disk is not None,
            damaged=self.record.damaged,
            media_port=self.media.pool.port_taken if self.media else 0,
            portal_port=self.settings.portal_port if self.portal_blocked.is_set() else 0,
        )

    def roles_of(self, person: str) -> frozenset[Role]:
        """Return a person's roles on the council, whichever meeting is current."""
        return self.opened.schedule().council_roles(person)

    def council(self) -> str:
        """Return the council's name, from its profile or else from its own session."""
        profile = last_profile(self.record.office)
        schedule = self.opened.schedule()
        if profile.level or not schedule.council:
            return profile.name
        return schedule.outlines[schedule.council].session.council

    def current(self) -> LiveMeeting | None:
        """Return the session that the hall shows: running, else next by date, else the last."""
        return self.opened.first

    def load(self) -> None:
        """Load the sessions needed at startup. Others are loaded on demand."""
        self.listing.refresh()
        damaged = sessions_to_repair(self.engine, self.settings.data_dir, self.clock.now())
        unsettled = [*damaged, *sessions_to_finalize(self._keys, self.engine)]
        for number in self.opened.at_start(unsettled):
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
                    await asyncio.to_thread(restore_sign_ins, self)
                for work in self._background_tasks():
                    tasks.create_task(run_with_restart(work))
                for live in self.meetings.values():
                    self.serve(live, alone=alone)
                await self._wait_for_sessions()
                ready.set()
        finally:
            self.pages.closed()
            self._tasks = None

    async def _wait_for_sessions(self) -> None:
        """Screens are queued at the port, and must not see an interrupted vote as still open."""
        with suppress(TimeoutError):
            async with asyncio.timeout(START_SECONDS):
                for live in list(self.meetings.values()):
                    await live.started.wait()

    def _background_tasks(self) -> tuple[Callable[[], Awaitable[None]], ...]:
        return (
            self.bus.run,
            partial(follow_stored, self.settings),
            self.record.stay_registered,
            self.record.check,
            self.visitors.watch,
            self.enrolling.run,
            self.opened.run,
            self.switching.run,
            partial(self._with_office, self.rights.follow_roster),
            self.rights.run,
            self._tidy,
            self.watch.run,
            self._feed_edges,
            self.copies.run,
            self.recordings.run,
            self._resume_recordings,
            Captioner(self.settings, self.record.office, self.current).run,
            Broadcaster(self).run,
            self.clocks.run,
            self.texts.run,
            self.file_store.run,
            partial(self._with_office, partial(monitor_health, self.site)),
            partial(self._with_office, partial(update_agendas, self.site)),
            partial(self._with_office, partial(refresh_members, self.site)),
            partial(self._with_office, partial(follow_results, self.site)),
            partial(self._with_office, partial(follow_papers, self.site)),
            partial(self._with_office, self.portal_notes.run),
            partial(
                self._with_office, partial(monitor_presentations, self.record.office, self.meetings)
            ),
            partial(self._with_office, WorkerProcess(self.settings, self.engine, self._shrink).run),
            partial(self.storage_monitor.run, self._send_heartbeats),
            *self._media_tasks(),
            *([self.snapshots.run] if self.snapshots else []),
        )

    async def _with_office(self, work: Callable[[], Awaitable[None]]) -> None:
        await self.office_importable.wait()
        await work()

    def _shrink(self) -> None:
        """Give back what the office has cached, unless a sitting would notice the pause."""
        watched = [live for live in list(self.meetings.values()) if len(live.fanout)]
        if not any(sits(live.processor.meeting) for live in watched):
            self.record.office.dispose()  # each connection has a cache of up to 24 MB
            self.record.office.clear_compiled_cache()
            gc.collect()
            release_free_memory()

    def _media_tasks(self) -> tuple[Callable[[], Awaitable[None]], ...]:
        if self.media is None:
            return ()
        supervised = self.settings.media == "serve"
        missing = self.media.pool.missing if supervised else ()
        pool = self.media.pool
        settings = self.settings
        processes = (
            MediaProcess(settings, share, unreachable, pool.blocked)
            for share, unreachable in enumerate(missing)
        )
        return (self.media.run, *(process.run for process in processes))

    async def add(self, number: int) -> LiveMeeting:
        """Return a session, loading it if necessary.

        Another hub may already serve it, so a running vote is not interrupted.
        """
        if number not in self.listing.glances:
            await asyncio.to_thread(self.listing.refresh)
        if number not in self.listing.glances or number in self.opened.schedule().deleted:
            raise NotFound
        return await self.opened.open(number)

    def serve(self, live: LiveMeeting, *, alone: bool = False) -> None:
        """Start a loaded session's tasks. Does nothing until `run` has started."""
        if self._tasks is None:
            return
        self.enrolling.on_load(live.processor.meeting)
        self.portal_notes.on_load(live.processor.number, live.processor.meeting)
        if self.media is not None:
            live.hybrid = self.media.serve(live.processor, live.fanout)
        live.task = self._tasks.create_task(
            live.run(alone=alone), name=f"session-{live.processor.number}"
        )

    async def leave(self, live: LiveMeeting) -> None:
        """Stop an unused session. Its state is all in the journal."""
        if live.task is not None:
            live.task.cancel()
            await asyncio.wait((live.task,))
        if self.media is not None:
            self.media.pool.forget(str(live.processor.number))
        await asyncio.to_thread(live.processor.close)

    async def _resume_recordings(self) -> None:
        """Load sessions with uncut recordings, a few at a time."""
        while True:
            uncut = await asyncio.to_thread(self.recordings.left)
            for number in [number for number in uncut if number not in self.meetings][:MAX_RESUMED]:
                with suppress(UserError):
                    await self.add(number)
            await asyncio.sleep(RESUME_SECONDS)

    async def _tidy(self) -> None:
        """Delete expired data every hour."""
        while True:
            await asyncio.to_thread(delete_expired, self.doors, self.clock.now())
            await asyncio.sleep(TIDY_SECONDS)

    async def _feed_edges(self) -> None:
        if self.settings.feeds:
            from nghitruong.app.edge_feed import (
                EdgePublisher,  # a hub that is alone need not load Redis
            )

            await EdgePublisher(self).run()

    def close(self) -> None:
        self.visitors.close()
        for meeting in self.meetings.values():
            meeting.processor.close()
        self.record.close()

    def is_ready(self) -> bool:
        """Return whether commands can be recorded now."""
        if self.storage_monitor.disk or self.copies.missing or self.record.damaged:
            return False
        processors = [meeting.processor for meeting in self.meetings.values()]
        return (
            all(processor.readable for processor in processors)
            if processors
            else not self.storage_monitor.unreachable
        )

    def in_sitting(self) -> bool:
        """Return whether any body is in a sitting, or in one of its breaks."""
        return any(sits(live.processor.meeting) for live in self.meetings.values())

    def must_stay_awake(self) -> bool:
        """Return whether anything would be late if the hub stopped until the next request."""
        busy = self.recordings.waiting or not all(live.is_idle for live in self.meetings.values())
        return bool(busy) or self.in_sitting()

    def _send_heartbeats(self) -> None:
        """Notify all screens at once that the disk has failed or recovered."""
        for meeting in self.meetings.values():
            meeting.send_heartbeat()

    def read(self, number: int, opening: BackgroundReplay | None = None) -> LiveMeeting:
        """Replay a session's journal. `opening` throttles the replay and tracks its progress."""
        processor = MeetingProcessor(
            number,
            self.engine,
            self.clock,
            self.box.store,
            publish=self.bus.publish,
            poll_interval=partial(self._poll_interval, number),
            abort_connections=self.record.cut,
            metrics=self.figures,
            storage=self.storage_monitor,
            check=partial(self._check_with_office, number),
            tail=JournalTail(tail_file(self.settings.data_dir, number)),
        )
        if opening:
            processor.load(opening.run(self.engine))
        else:
            processor.load(self.snapshots.load(number) if self.snapshots else EMPTY_CHECKPOINT)
        processor.on_commit(partial(self._on_events, number))
        processor.before_ack(partial(self.portal_notes.before_ack, number))
        processor.on_reload(partial(self.portal_notes.queue, number))
        live = LiveMeeting(processor, self.bus, self.box, self.vote_priority)
        processor.on_unblock(partial(self.copies.unblock, live.copying))
        return live

    def _check_with_office(self, number: int, meeting: Meeting, command: Command) -> None:
        refuse_signed(self.record.office, number, meeting, command)
        refuse_against_roster(self.site, number, meeting, command)

    def _poll_interval(self, number: int) -> float | None:
        """Return how often to poll a journal that other processes may write to."""
        if not self.record.shared:  # `nghitruong import` may write until the session begins
            live = self.meetings.get(number)
            return POLL_SECONDS if live and not has_begun(live.processor.meeting) else None
        return POLL_SECONDS if self.bus.connected else POLL_WITHOUT_BUS_SECONDS

    def _on_rows(self, _hub: str, body: bytes) -> None:
        number, rows = decode_rows(body)
        if number in self.meetings:
            self.meetings[number].processor.receive_rows(rows)
        else:
            self.opened.on_events((row.name for row in rows), here=False)

    def _on_presence(self, hub: str, body: bytes) -> None:
        number, screens = decode_presence(body)
        if number in self.meetings:
            self.meetings[number].presence.on_bus_message(hub, screens)

    def _on_outage(self, _hub: str, body: bytes) -> None:
        if live := self.meetings.get(int(body)):
            live.note_outage_elsewhere()

    def _on_following(self, hub: str, body: bytes) -> None:
        message = decode_pointer_message(body)
        if message.meeting in self.meetings:
            self.meetings[message.meeting].following.on_bus_message(hub, message)

    def _on_caption(self, _hub: str, body: bytes) -> None:
        number, caption = decode_caption(body)
        if number in self.meetings:
            self.meetings[number].captions.show(caption)

    def _on_events(self, number: int, meeting: Meeting, events: Sequence[Event]) -> None:
        self.enrolling.on_commit(number, meeting, events)
        self.texts.notify(events)
        self.portal_notes.on_commit(number, meeting, events)
        self.opened.on_events((type(event).__name__ for event in events), here=True)


async def run_with_restart(work: Callable[[], Awaitable[None]]) -> None:
    """Run a background task, and restart it after a database or network error."""
    while True:
        try:
            await work()
        except (SQLAlchemyError, OSError) as error:
            if is_corruption(error):  # already logged, and a retry would not help
                return
            log.warning("begins anew after: %s", type(error).__name__)
            await asyncio.sleep(RETRY_SECONDS)
        else:
            return
