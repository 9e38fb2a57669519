"""Serve one council: its hub and portal on demand, its jobs while it sleeps, and its backups."""

import asyncio
import logging
import os
import sqlite3
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, closing, contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Any

import msgspec
from msgspec.structs import replace

from db.engine import LIVE_FILE, OFFICE_FILE
from hub.auth import recovery
from hub.clock import localtime, machine_time
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.record.installations import may_write
from hub.settings import Settings, load
from nghitruong.app import sleep
from nghitruong.province import commands, records
from nghitruong.province.activation import Program, Service, ServicePool
from nghitruong.province.commands import CommandFailed
from nghitruong.province.records import Prepared, Record, Report, State
from nghitruong.province.settings import ProvinceSettings

log = logging.getLogger(__name__)

POLL_SECONDS = 2.0
LONGEST_TURN_SECONDS = 30.0  # a long conversion must not hold up other councils' reminders
RETRY = 15 * 60 * SECOND
BACKUP_INTERVAL = 3600 * SECOND
SET_UP_INTERVAL = 30 * SECOND
LONGEST_SLEEP = 25 * 3600 * SECOND  # a later time means that the clock was set back
FAILURES = (CommandFailed, OSError, msgspec.DecodeError)


class Limits:
    """What all councils share. Each semaphore serves those who wait in order."""

    def __init__(self, settings: ProvinceSettings) -> None:
        cores = os.cpu_count() or 1
        self.services = ServicePool(settings.max_awake, cores)
        self.jobs = asyncio.Semaphore(cores)
        self.workers = asyncio.Semaphore(cores + settings.max_awake // 4)  # also those that wait
        self.backups = asyncio.Semaphore(settings.workers)
        self.maintenance = asyncio.Semaphore(cores)
        self.may_serve = True  # False where a command restores the province without its server
        self.has_backup_disk = True
        self.backup_disk: tuple[int, int] | None = None  # device and inode of its folder


class Council:
    """`task` names what the technician has asked for, until it is done."""

    def __init__(self, settings: ProvinceSettings, record: Record, limits: Limits) -> None:
        self.settings = settings
        self.record = record
        self.limits = limits
        self.task = ""
        self.set_up_link = ""  # never stored
        self.data = commands.data_dir(settings, record)
        self.backups = settings.backups_dir / record.name
        self.hub = Service(
            settings.socket(record.hub_host),
            limits.services,
            self._hub_program,
            last_used=partial(self._written_at, LIVE_FILE),
            is_needed=self.is_sitting,
        )
        # Portals are stopped before hubs: they start sooner, and nobody is signed in to one.
        self.portal = Service(
            settings.socket(record.name),
            limits.services,
            self._portal_program,
            last_used=lambda: self._portal_started_at - machine_time(),
        )
        self._portal_started_at = self._reported_at = self._problems_read_at = 0
        self._backup_tried_at = record.backed_up_at
        self._serving: dict[object, asyncio.Task[None]] = {}

    def load_settings(self) -> Settings:
        """Return the settings that its processes get."""
        return load(self.data, commands.environment(self.settings, self.record))

    def has_data(self) -> bool:
        return (self.data / LIVE_FILE).exists()

    def is_sitting(self) -> bool:
        return sleep.is_sitting(self.data)

    def update(self, **values: Any) -> None:
        record = replace(self.record, **values)
        records.save(self.settings.councils_dir, record)
        self.record = record

    def note(self, **values: Any) -> None:
        """Like `update`, where a full disk must not stop the council."""
        self.record = replace(self.record, **values)
        with suppress(OSError):
            self.update()

    def wake(self) -> None:
        """Run its jobs as soon as it has no hub."""
        self.note(report=replace(self.record.report, wake_at=0))

    @contextmanager
    def attempt(self, task: str) -> Iterator[None]:
        """Remember whether a task has failed, and log why."""
        try:
            yield
        except FAILURES as error:
            log.error("%s: %s failed: %s", self.record.name, task, error)
            self.note(failures=self.record.failures | {task})
        else:
            if task in self.record.failures:
                self.note(failures=self.record.failures - {task})

    async def run(self, *arguments: object) -> bytes:
        return await commands.run_command(self.settings, self.record, *arguments)

    def start(self) -> None:
        """Serve an active council, and refuse connections to any other."""
        record = self.record
        is_whole = self.limits.may_serve and not (record.must_roll_back or record.must_restore)
        work = [self._run_backups] if is_whole else []  # a closed council's last changes too
        if is_whole and record.state is State.ACTIVE:
            with suppress(OSError):  # `run` reports it
                self.hub.open()
                self.portal.open()
            work += [self.hub.run, self.portal.run, self._run_jobs]
        else:
            self.close()
        for run in work:
            if run not in self._serving:
                self._serving[run] = asyncio.create_task(run(), name=record.name)

    async def stop(self) -> None:
        """End its processes. Connections are queued until `start` or `close`."""
        serving, self._serving = list(self._serving.values()), {}
        for task in serving:
            task.cancel()
        if serving:
            await asyncio.wait(serving)

    def close(self) -> None:
        self.hub.close()
        self.portal.close()

    @asynccontextmanager
    async def stopped(self) -> AsyncIterator[None]:
        """Keep everybody else away from the folder. This never interrupts a sitting."""
        if self.hub.running and self.is_sitting():
            raise UserError("province.in_sitting", council=self.record.territory)
        await self.stop()
        try:
            yield
        except Exception:  # but not a cancellation, with which the server stops
            self.start()
            raise
        self.start()

    def _hub_program(self) -> Program:
        self.note(changed=True)
        self.wake()  # once it sleeps again, its jobs say when they must next run
        self._reported_at = machine_time()
        return self._program("serve")

    def _portal_program(self) -> Program:
        self._portal_started_at = machine_time()
        return self._program("portal")

    def _program(self, command: str) -> Program:
        return Program(
            commands.command_line(self.record, self.data, command),
            commands.environment(self.settings, self.record),
            commands.open_log(self.settings, self.record),
        )

    async def _run_jobs(self) -> None:
        while True:
            await asyncio.sleep(POLL_SECONDS)
            if self.hub.running:  # it has its own worker
                await self._refresh_problems()
                await self._refresh_report()
            elif self._has_work():
                async with self.limits.workers, asyncio.TaskGroup() as tasks, self.limits.jobs:
                    work = tasks.create_task(self._work())
                    await asyncio.wait([work], timeout=LONGEST_TURN_SECONDS)

    async def _refresh_problems(self) -> None:
        """Follow the hub's health checks. One query costs far less than a process."""
        if abs(machine_time() - self._problems_read_at) < SET_UP_INTERVAL:
            return
        self._problems_read_at = machine_time()
        with suppress(sqlite3.Error):
            problems = await asyncio.to_thread(_read_problems, self.data)
            if problems != self.record.report.problems:
                self.note(report=replace(self.record.report, problems=problems))

    async def _refresh_report(self) -> None:
        """Follow a council that stays awake, and notice soon that its set-up link was used."""
        interval = BACKUP_INTERVAL if self.record.report.set_up else SET_UP_INTERVAL
        written_at = self._written_at(LIVE_FILE)
        if written_at < self._reported_at or machine_time() - self._reported_at < interval:
            return
        self._reported_at = machine_time()
        with suppress(*FAILURES):
            async with self.limits.jobs:
                output = await self.run("council", "prepare")
            report = msgspec.json.decode(output, type=Prepared).report
            self.note(report=replace(report, wake_at=0))

    def _has_work(self) -> bool:
        """Whether a job is due, a citizen has sent something, or a package has arrived."""
        record = self.record
        if not 0 < record.report.wake_at - machine_time() < LONGEST_SLEEP:
            return True
        if "work" in record.failures:
            return False
        tray = self.settings.exchange_dir / record.organ_id
        has_post = _modified_at(tray) > record.work_began_at and any(tray.glob("*xml"))
        return has_post or self._written_at(OFFICE_FILE) > record.work_ended_at

    async def _work(self) -> None:
        if self.hub.running:  # it woke while this waited for its turn
            return
        began = machine_time()
        report = replace(self.record.report, wake_at=began + RETRY)
        with self.attempt("work"):
            report = msgspec.json.decode(await self.run("council", "work"), type=Report)
        if self.hub.running:
            report = replace(report, wake_at=0)
        self.note(report=report, work_began_at=began, work_ended_at=machine_time(), changed=True)

    def _written_at(self, database: str) -> int:
        """A reader leaves an empty log, which does not count."""
        wal = self.data / f"{database}-wal"
        with suppress(OSError):
            if wal.stat().st_size:
                return _modified_at(wal)
        return _modified_at(self.data / database)

    async def _run_backups(self) -> None:
        while True:
            await asyncio.sleep(POLL_SECONDS)
            interval = RETRY if "backup" in self.record.failures else BACKUP_INTERVAL
            is_due = self.record.changed and abs(machine_time() - self._backup_tried_at) > interval
            if is_due and self.limits.has_backup_disk:
                async with self.limits.backups:
                    await self.back_up()

    async def back_up(self) -> bool:
        """Take a verified backup. The province's recovery code opens the keys beside it."""
        began = self._backup_tried_at = machine_time()
        in_use = self.hub.running
        with self.attempt("backup"):
            if not await asyncio.to_thread(self.settings.has_backup_disk):
                raise CommandFailed(f"the backup disk is missing: {self.settings.backups_dir}")
            keep = self.settings.backups_kept
            if self.settings.encrypt_backups:
                recovery.start_encrypting(self.data / "keys")
            is_encrypted = recovery.encrypts_backups(self.data / "keys")
            if is_encrypted and not recovery.read_code(self.settings.keys_dir):
                raise CommandFailed("the province's recovery code is missing, so none is encrypted")
            await self.run("backup", self.backups, "--make-folder", "--keep", keep)
            recovery.save_keys(self.data / "keys", self.backups, self.settings.keys_dir)
            in_use = in_use or self.hub.running or self.record.work_ended_at > began
            self.update(backed_up_at=machine_time(), changed=in_use)
        return "backup" not in self.record.failures

    def note_new_disk(self, newest: Path | None) -> None:
        """The backup disk was exchanged. Claim only what it holds, and back up at once."""
        record = self.record
        if record.backed_up_at and not record.must_restore and record.state is not State.MOVED:
            self._backup_tried_at = 0
            self.update(backed_up_at=_modified_at(newest) if newest else 0, changed=True)

    def free_backup_folder(self) -> None:
        """Rename the backups of data that this council has replaced, to make way for its own."""
        if self.backups.exists() and not may_write(Settings(data_dir=self.data), self.backups):
            name = f"{self.record.name}.before-{localtime(machine_time()):%Y%m%dT%H%M%S}"
            self.backups.rename(self.backups.with_name(name))


def _read_problems(data: Path) -> tuple[str, ...]:
    uri = f"{(data / OFFICE_FILE).as_uri()}?mode=ro"
    with closing(sqlite3.connect(uri, uri=True)) as office:
        names = office.execute("SELECT DISTINCT name FROM health_problem ORDER BY name")
        return tuple(name for (name,) in names)


def _modified_at(path: Path) -> int:
    try:
        return path.stat().st_mtime_ns // 1000
    except OSError:
        return 0
