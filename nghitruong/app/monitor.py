"""Sample the hub every second and keep ten minutes, for the technician's page.

Other hubs' samples arrive over the bus.
"""

import asyncio
import logging
import os
import time
from collections import deque
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from math import inf
from pathlib import Path
from typing import TYPE_CHECKING

import msgspec
from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy.exc import SQLAlchemyError

from hub.app.devices import NO_NAMES, Device, DeviceKey, Moment, NameDirectory, device_status
from hub.auth import pairing
from hub.auth.backups import Backups, last_backup
from hub.bus import Topic
from hub.meeting.base import SECOND
from hub.meeting.sitting.namesakes import told_apart
from hub.meeting.state.meeting import Meeting
from nghitruong.app.lost_screens import SILENT, LostScreens

if TYPE_CHECKING:
    from hub.screens import Screen
    from nghitruong.app.application import Application

log = logging.getLogger(__name__)

POLL_SECONDS = 1.0
LAG_PROBE_SECONDS = 0.25
MAX_SAMPLES = 600  # ten minutes
FRESH = SECOND // 2
FORGOTTEN = MAX_SAMPLES * SECOND
SLOW_COMMIT_MS = 500.0
SLOW_LOOP_MS = 250.0
NAMES_SECONDS = 5.0
BACKUPS_SECONDS = 10.0
MEMORY = Path("/proc/self/statm")


class Sample(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """One second of one hub. Durations are that second's maximum."""

    hub: str
    since: int
    at: int
    screens: int
    commands: int
    loop_ms: float
    memory: int
    cpu: float  # of one processor, in percent
    slow: int = 0
    outbox: int = 0  # bytes waiting for all screens
    outbox_most: int = 0  # and for the one with the most
    dropped: int = 0
    commit_ms: float | None = None
    fanout_ms: float | None = None
    lag_ms: float | None = None


class Report(Struct, frozen=True, kw_only=True):
    """A bus message with a hub's latest sample and the current session's screens."""

    look: Sample
    session: int | None
    devices: list[Device]


_encode = msgspec.msgpack.Encoder().encode
_decode = msgspec.msgpack.Decoder(Report).decode


class Monitor:
    """Collects samples and device status from all hubs."""

    def __init__(self, app: Application) -> None:
        self._app = app
        self._figures = app.figures
        self.hub = app.settings.hub
        self.since = app.clock.now()
        self._samples: dict[str, deque[Sample]] = {}
        self._losses = LostScreens()
        self._displays: dict[str, str] = {}
        self._listed: tuple[object, object] = (None, None)
        self._directory = NO_NAMES
        self._device_cache: tuple[int, list[Device]] = (0, [])
        self.backups = Backups()
        self._commands = 0
        self._spent = time.process_time(), time.monotonic()
        self._quiet_until = -inf
        app.bus.listen(Topic.WATCH, self._on_message)

    async def run(self) -> None:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(self._measure_lag(), name="loop")
            tasks.create_task(self._poll_display_names(), name="names")
            tasks.create_task(self._poll_backups(), name="backups")
            while True:
                await asyncio.sleep(POLL_SECONDS)
                self.take_sample()
                self._publish()

    @contextmanager
    def suppress_lag_warnings(self) -> Iterator[None]:
        """Suppress warnings about event loop lag during startup. The lag is still measured."""
        self._quiet_until = inf
        try:
            yield
        finally:
            self._quiet_until = time.monotonic() + LAG_PROBE_SECONDS

    def on_report(self, report: Report) -> None:
        """Store another hub's report."""
        now = self._app.clock.now()
        self._losses.on_report(report)
        self._samples = {
            hub: samples for hub, samples in self._samples.items() if _is_recent(samples, now)
        }
        self._store(report.look)
        self._device_cache = 0, []

    def on_disconnect(self, number: int, screen: Screen) -> None:
        """Record that a screen has disconnected."""
        now = self._app.clock.now()
        self._losses.missing[number].left(screen, self.hub, now)

    def expect(self, number: int, screens: Mapping[DeviceKey, str]) -> None:
        """Mark these screens, with their last addresses, as missing until they connect."""
        missing = self._losses.missing[number]
        for place, address in screens.items():
            missing.mark_missing(place, address, self.hub, self._app.clock.now())

    def forget_tablets(self, number: int, people: set[str], address: str) -> None:
        """Stop expecting tablets that were closed on purpose."""
        self._losses.missing[number].forget_tablets(people, address)

    def looks(self) -> dict[str, list[Sample]]:
        """Return the samples of each hub that reported in the last ten minutes."""
        now = self._app.clock.now()
        return {
            hub: list(samples) for hub, samples in self._samples.items() if _is_recent(samples, now)
        }

    def report(self) -> Report | None:
        """Return this hub's report for other hubs."""
        samples = self._samples.get(self.hub)
        current = self._app.current()
        if not samples:
            return None
        number = None if current is None else current.processor.number
        return Report(look=samples[-1], session=number, devices=self._local_devices(NO_NAMES))

    def devices(self) -> list[Device]:
        """Return the current session's screens on all hubs, worst state first."""
        current = self._app.current()
        now = self._app.clock.now()
        if current is None:
            return []
        if now - self._device_cache[0] < FRESH:  # several technicians cost no more than one
            return self._device_cache[1]
        directory = self._directory_for(current.processor.meeting)
        others = [
            replace(status, name=directory.names.get(status.person, ""))
            for status in self._losses.elsewhere(current.processor.number, now)
        ]
        self._device_cache = now, directory.in_order([*self._local_devices(directory), *others])
        return self._device_cache[1]

    def _directory_for(self, meeting: Meeting) -> NameDirectory:
        """Return the names, cached until the people or displays change."""
        inputs = meeting.people, self._displays
        if self._listed[0] is not inputs[0] or self._listed[1] is not inputs[1]:
            names = {person_id: person.name for person_id, person in told_apart(meeting).items()}
            self._listed = inputs
            self._directory = NameDirectory(self._displays | names)
        return self._directory

    def take_sample(self) -> None:
        """Take one sample."""
        now = self._app.clock.now()
        self._losses.update(self._app.meetings, now, bus_down=self._app.bus.is_down)
        figures = self._figures
        excused = self._spent[1] < self._quiet_until
        fanout = [_ms(buckets.take_largest()) for buckets in figures.fanout.values()]
        sample = Sample(
            hub=self.hub,
            since=self.since,
            at=now,
            commands=self._commands_since(),
            loop_ms=_ms(figures.loop.take_largest()) or 0.0,
            memory=memory(),
            cpu=self._cpu_percent(),
            commit_ms=_ms(figures.commit.take_largest()),
            fanout_ms=max((ms for ms in fanout if ms is not None), default=None),
            lag_ms=_ms(figures.lag.take_largest()),
            dropped=sum(figures.dropped.values()),
            **outbox_sizes(self.screens()),
        )
        self._store(sample)
        if sample.commit_ms is not None and sample.commit_ms > SLOW_COMMIT_MS:
            log.warning("a commit was slow", extra={"seconds": sample.commit_ms / 1000})
        if sample.loop_ms > SLOW_LOOP_MS and not excused:
            log.warning("the loop was held up", extra={"seconds": sample.loop_ms / 1000})

    def screens(self) -> list[Screen]:
        """Return every screen of every session."""
        meetings = self._app.meetings.values()
        return [screen for meeting in meetings for screen in meeting.fanout.screens]

    def _store(self, sample: Sample) -> None:
        samples = self._samples.setdefault(sample.hub, deque(maxlen=MAX_SAMPLES))
        if samples and sample.at < samples[-1].at - SILENT:  # the clock was set back
            samples.clear()
        samples.append(sample)

    def _local_devices(self, directory: NameDirectory) -> list[Device]:
        """Return this hub's screens; other hubs know the names themselves."""
        current = self._app.current()
        if current is None:
            return []
        hours = current.processor.meeting.hours
        moment = Moment(self._app.clock.now(), asyncio.get_running_loop().time(), hours)
        missing = self._losses.missing[current.processor.number]
        connected = (
            device_status(screen, self.hub, moment, directory) for screen in current.fanout.screens
        )
        return [*connected, *missing.devices(moment.now, directory)]

    def _commands_since(self) -> int:
        before = self._commands
        self._commands = sum(self._figures.commands.values())
        return self._commands - before

    def _cpu_percent(self) -> float:
        spent, at = self._spent
        self._spent = time.process_time(), time.monotonic()
        return round(100 * (self._spent[0] - spent) / max(self._spent[1] - at, 1e-3), 1)

    async def _measure_lag(self) -> None:
        """Measure event loop lag."""
        while True:
            wanted = time.perf_counter() + LAG_PROBE_SECONDS  # the loop's own time is rounded
            await asyncio.sleep(LAG_PROBE_SECONDS)
            self._figures.loop.observe(max(0.0, time.perf_counter() - wanted))

    def _publish(self) -> None:
        report = self.report() if self._app.bus.connected else None
        if report is not None:
            self._app.bus.send(Topic.WATCH, _encode(report))

    def _on_message(self, _hub: str, body: bytes) -> None:
        self.on_report(_decode(body))

    async def _poll_display_names(self) -> None:
        """Fetch the displays' names whenever one is unknown."""
        while True:
            halls = {screen.person for screen in self.screens() if screen.kind == "hall"}
            halls |= self._losses.displays()
            if not halls <= self._displays.keys():
                with suppress(SQLAlchemyError, OSError):  # show them without names for now
                    displays = await asyncio.to_thread(pairing.displays, self._app.doors)
                    self._displays = {display.id: display.name for display in displays}
            await asyncio.sleep(NAMES_SECONDS)

    async def _poll_backups(self) -> None:
        """Poll the time of the last backup."""
        while True:
            with suppress(SQLAlchemyError, OSError):
                self.backups = await asyncio.to_thread(last_backup, self._app.engine)
            await asyncio.sleep(BACKUPS_SECONDS)


def _is_recent(samples: deque[Sample], now: int) -> bool:
    return now - samples[-1].at < FORGOTTEN


def outbox_sizes(screens: Iterable[Screen]) -> dict[str, int]:
    """Return the numbers of screens and slow screens, and the bytes queued for them."""
    waiting = []
    slow = 0
    for screen in screens:
        waiting.append(screen.connection.buffered_bytes())
        slow += not screen.live
    total = sum(waiting)
    most = max(waiting, default=0)
    return {"screens": len(waiting), "slow": slow, "outbox": total, "outbox_most": most}


def memory() -> int:
    """Return this process's resident memory in bytes."""
    return int(MEMORY.read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE")


def _ms(seconds: float | None) -> float | None:
    return None if seconds is None else round(seconds * 1000, 2)
