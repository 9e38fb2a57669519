"""The hub, worker, portal and mail server of a simulation, in one process and on one clock."""

import random
import time
from contextlib import ExitStack, closing
from datetime import datetime
from pathlib import Path
from threading import Event, Thread
from types import SimpleNamespace

from msgspec.structs import replace
from starlette.testclient import TestClient

import hub.clock
import nghitruong.app.server
import nghitruong.app.session_cache
from hub.meeting.base import SECOND
from hub.settings import Settings
from nghitruong.app.application import Application
from nghitruong.app.members import _refresh_excuses
from nghitruong.app.papers import load_updater
from nghitruong.demo.axis import with_axis
from office.administration.admin.health.monitor import HealthMonitor
from office.kit.jobs import queue
from office.kit.jobs.worker import Worker
from office.kit.registry import job_kinds
from office.oversight.proceedings.agenda import AgendaUpdater
from office.sessions.meetings.refresh import MemberRefresher
from portal.application import application
from portal.kit.portal import Portal
from tests.office.sessions.members.council import Postbox
from tests.support.pace import PATIENCE
from tests.support.ports import free_port

FIRST_DAY = int(datetime.fromisoformat("2027-01-04T08:00+07:00").timestamp()) * SECOND
# All visitors come from one address, and a day's requests from one instant.
NO_LIMITS = ("asks_per_address_minute", "portal_reports_hour", "portal_plain_reports_hour")


class Clock:
    """The time of everything in this process. It moves only when `now` is set."""

    def __init__(self) -> None:
        self.now = FIRST_DAY
        readings = dict.fromkeys(("time_ns", "clock_gettime_ns"), lambda *_: self.now * 1000)
        hub.clock.time = SimpleNamespace(**vars(time) | readings)

    @property
    def today(self):
        return hub.clock.localtime(self.now).date()


def seed_secrets(seed: str) -> None:
    """Make the keys of links and the codes of receipts repeatable."""
    random._urandom = random.Random(seed).randbytes


class QuietApplication(Application):
    """Leaves the periodic work to `Server.settle`, so that its order is always the same."""

    def _background_tasks(self):
        own = self.bus.run, self.opened.run, self.visitors.watch, self.enrolling.run
        return (*own, self.portal_notes.run)


class Server:
    """Serves a data folder on this machine until `close`."""

    def __init__(self, data: Path, clock: Clock) -> None:
        self.clock, self.postbox = clock, Postbox()
        self._outside, self._running = ExitStack(), ExitStack()
        self._outside.enter_context(self.postbox.listening())
        own = replace(local_settings(data), **self.postbox.settings)
        self.settings = self._outside.enter_context(with_axis(own))
        self.origin = self.settings.public_origins[0]
        # A stopping hub ends its process after ten seconds, and this one goes on.
        nghitruong.app.server.schedule_forced_exit = lambda: None
        # It unloads a session after real seconds without use, and here months pass in those.
        nghitruong.app.session_cache.MAX_LOADED = 10_000
        self._start()

    def _start(self) -> None:
        stack = self._running
        self.app = stack.enter_context(closing(QuietApplication(self.settings)))
        self.app.load()
        ready = Event()
        server = nghitruong.app.server.create_server(self.app, ready.set)
        thread = Thread(target=server.run, daemon=True)
        thread.start()
        stack.callback(thread.join, PATIENCE)
        stack.callback(setattr, server, "should_exit", True)
        if not ready.wait(PATIENCE):
            raise TimeoutError("the hub did not start")
        self.site, self.office = self.app.site, self.app.site.office
        portal = Portal(self.office, self.settings, seconds=lambda: self.clock.now / SECOND)
        self._portal = stack.enter_context(closing(application(portal)))
        self._worker = Worker(self.office, self.settings, job_kinds().values())
        self._members, self._agendas = MemberRefresher(self.site), AgendaUpdater(self.site)
        self._papers = load_updater(self.site)
        self._health, self._excused = HealthMonitor(self.site), {}
        with self.office.begin() as connection:
            queue.schedule(connection, job_kinds().values(), self.clock.now)
        for number in self.schedule.outlines:  # so that no page answers that it is loading
            self.meeting(number)

    def restart(self) -> None:
        self._running.close()
        self._start()

    def close(self) -> None:
        self._running.close()
        self._outside.close()

    @property
    def schedule(self):
        return self.site.sessions.schedule()

    def meeting(self, number: int):
        return self.site.sessions.meeting(number, patience=PATIENCE)

    def portal_client(self) -> TestClient:
        async def portal(*call) -> None:  # a restart replaces it
            await self._portal(*call)

        return TestClient(portal, self.settings.portal_url, follow_redirects=False)

    def settle(self) -> None:
        """Do what the hub and its worker would do by themselves at this moment."""
        self._members.run_once()
        _refresh_excuses(self.site, self._excused)
        self._papers.run_once()
        self._agendas.poll()
        self._worker.run_due()

    def check_health(self) -> None:
        self._health.poll()


def local_settings(data: Path) -> Settings:
    return Settings(
        data_dir=data,
        host="127.0.0.1",
        port=free_port(),
        tls=False,
        media="off",
        totp_required=False,
        files_spare_mb=0,
        **dict.fromkeys(NO_LIMITS, 10**6),
    )
