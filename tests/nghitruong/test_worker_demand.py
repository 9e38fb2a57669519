"""The worker rests while the installation is idle, and no job is forgotten."""

import asyncio
from contextlib import nullcontext
from datetime import timedelta
from types import SimpleNamespace

import pytest

from db import journal
from db.audit import audit
from db.engine import live_engine, write
from hub.meeting.base import SECOND
from hub.settings import Settings
from nghitruong.app import worker_demand, worker_process
from office.kit.database.engine import open_office
from office.kit.jobs import JobKind, queue
from office.kit.jobs.worker import Worker
from tests.support.migrated import lay_out
from tests.support.pace import PATIENCE

WATCH = JobKind("watch", lambda _: None, every=timedelta(seconds=10))
REMIND = JobKind("remind", lambda _: None, every=timedelta(minutes=15))
ONCE = JobKind("once", lambda _: None)
KINDS = {kind.name: kind for kind in (WATCH, REMIND, ONCE)}
COMMUNE = {"province_socket": "slots", "exchange_folder": "post", "exchange_organ_id": "K01.1"}
in_a_province = pytest.mark.parametrize("idle", [COMMUNE], indirect=True)


class Installation:
    def __init__(self, folder, settings):
        lay_out(folder / "office.sqlite3")
        lay_out(folder / "live.sqlite3")
        self.settings = Settings(data_dir=folder, **settings)
        self.office, self.live = open_office(folder), live_engine(folder)
        self.demand = worker_demand.WorkerDemand(self.office, self.live, self.settings)
        self.seconds = 1000
        self.record(1, 1, "SessionPlanned")
        self.record(2, 1, "SessionPlanned")

    def record(self, meeting, number, name):
        row = journal.Row(number, 0, "chair", f"{meeting}-{number}", name, b"{}", b"", b"")
        with write(self.live) as connection:
            journal.append(connection, meeting, [row])

    def work_at(self, seconds):
        self.seconds = seconds
        Worker(self.office, self.settings, KINDS.values()).run_due()

    def starts_at(self, seconds):
        self.seconds = seconds
        return self.demand.should_start()


@pytest.fixture
def idle(tmp_path, monkeypatch, request):
    monkeypatch.chdir(tmp_path)
    made = Installation(tmp_path, getattr(request, "param", {}))
    monkeypatch.setattr(worker_demand, "job_kinds", lambda: KINDS)
    monkeypatch.setattr(queue, "machine_time", lambda: made.seconds * SECOND)
    assert (made.starts_at(1000), made.starts_at(1010)) == (False, True)
    made.work_at(1050)
    assert not made.demand.may_stop()
    made.work_at(1061)
    assert made.demand.may_stop()
    assert not made.starts_at(1100)
    yield made
    made.office.dispose()
    made.live.dispose()


def test_a_frequent_job_waits_five_minutes_at_most(idle):
    assert (idle.starts_at(1370), idle.starts_at(1371)) == (False, True)


def test_a_reminder_does_not_wait(idle):
    idle.work_at(1800)
    assert (idle.starts_at(1899), idle.starts_at(1900)) == (False, True)


def test_a_job_queued_for_later_does_not_wait(idle):
    with idle.office.begin() as connection:
        queue.enqueue(connection, ONCE, at=1300 * SECOND)
    assert idle.starts_at(1101)
    assert (idle.starts_at(1299), idle.starts_at(1300)) == (False, True)


def test_a_run_that_was_asked_for_does_not_wait(idle):
    with idle.office.begin() as connection:
        queue.run_now(connection, WATCH)
    assert idle.starts_at(1100)


def test_a_write_that_is_neither_an_event_nor_audited_wakes_no_worker(idle):
    with write(idle.live) as connection:  # as when somebody opens a page
        connection.exec_driver_sql("CREATE TABLE last_seen (at INTEGER)")
    assert not idle.starts_at(1100)


def test_jobs_run_although_the_record_cannot_be_read(idle):
    with write(idle.live) as connection:
        audit.drop(connection)
    assert idle.starts_at(1100)


@pytest.mark.parametrize("meeting", [1, 2])
def test_a_votes_end_wakes_the_worker_but_no_ballot_does(idle, meeting):
    idle.record(meeting, 2, "BallotCast")
    assert not idle.starts_at(1100)
    idle.record(meeting, 3, "VoteClosed")
    idle.record(meeting, 4, "BallotCast")
    assert idle.starts_at(1101)


def test_an_audit_entry_wakes_the_worker(idle):
    with write(idle.live) as connection:
        texts = dict.fromkeys(("actor", "act", "subject", "address", "detail"), "")
        connection.execute(audit.insert().values(at=0, **texts))
    assert idle.starts_at(1100)


@in_a_province
def test_in_a_province_the_worker_runs_while_a_package_is_in_the_tray(idle, tmp_path):
    package = tmp_path / "post" / "K01.1" / "LETTER.EDXML"
    package.parent.mkdir(parents=True)
    assert not idle.starts_at(1100)
    package.touch()
    assert idle.starts_at(1101)
    idle.work_at(1200)
    assert not idle.demand.may_stop()
    package.unlink()
    assert idle.demand.may_stop()


@in_a_province
def test_a_worker_gives_way_once_no_job_is_due_and_later_changes_wait_a_minute(idle):
    idle.record(1, 2, "VoteClosed")
    assert idle.starts_at(1100)
    assert not idle.demand.may_stop(gives_way=True)
    idle.work_at(1102)
    assert not idle.demand.may_stop()
    assert idle.demand.may_stop(gives_way=True)
    idle.record(1, 3, "ResultDeclared")
    assert [idle.starts_at(at) for at in (1103, 1161, 1163)] == [False, False, True]


@in_a_province
def test_after_giving_way_only_a_change_or_a_queued_job_starts_the_worker_early(idle):
    idle.record(1, 2, "VoteClosed")
    assert idle.starts_at(1100)
    idle.work_at(1102)
    assert idle.demand.may_stop(gives_way=True)
    assert not idle.starts_at(1200)
    assert idle.starts_at(1412)  # the frequent job is five minutes late
    idle.work_at(1414)
    assert idle.demand.may_stop(gives_way=True)
    with idle.office.begin() as connection:
        queue.enqueue(connection, ONCE)
    assert idle.starts_at(1415)
    assert not idle.demand.may_stop(gives_way=True)


@in_a_province
def test_a_turn_runs_the_frequent_jobs_before_their_time_but_no_others(idle):
    idle.work_at(1100)
    with idle.office.begin() as connection:
        queue.enqueue(connection, ONCE)
    assert idle.starts_at(1101)
    with idle.office.connect() as connection:
        due = [name for name in KINDS if queue.is_due(connection, [name], 1101 * SECOND)]
    assert due == ["watch", "once"]


@in_a_province
def test_a_turn_lasts_half_a_minute_from_the_first_job(idle):
    def is_over_at(seconds):
        idle.seconds = seconds
        idle.demand.may_stop()
        return idle.demand.is_turn_over()

    idle.record(1, 2, "VoteClosed")
    assert idle.starts_at(1100)
    assert [is_over_at(at) for at in (1101, 1200)] == [False, False]
    idle.work_at(1201)
    assert [is_over_at(at) for at in (1202, 1231, 1232)] == [False, False, True]


def test_a_running_job_is_not_stopped(idle):
    with idle.office.begin() as connection:
        assert queue.claim(connection, KINDS, queue.queue_time(connection))
    assert not idle.demand.may_stop()
    assert not idle.demand.may_stop(gives_way=True)


def test_the_worker_stays_where_documents_may_come_in(idle, monkeypatch):
    idle.work_at(1100)
    monkeypatch.setattr(Settings, "exchanges", True)
    assert not idle.demand.may_stop()


@pytest.mark.parametrize("hosted", [False, True])
async def test_a_worker_that_is_idle_or_gives_way_starts_again(tmp_path, monkeypatch, hosted):
    steps, wanted = asyncio.Queue(), asyncio.Event()
    wanted.set()

    async def work(*_):
        steps.put_nowait("started")
        try:
            await asyncio.Event().wait()
        finally:
            steps.put_nowait("stopped")

    demand = SimpleNamespace(
        should_start=lambda: True,
        may_stop=lambda gives_way: gives_way == hosted,
        never_idle=lambda: False,
        is_turn_over=lambda: False,
    )
    settings = Settings(data_dir=tmp_path, province_socket="slots" if hosted else "")
    monkeypatch.setattr(worker_process, "take_place", lambda *_: nullcontext(wanted))
    monkeypatch.setattr(worker_process, "POLL_SECONDS", 0.001)
    monkeypatch.setattr(worker_process, "run_watched", work)
    monkeypatch.setattr(worker_process, "WorkerDemand", lambda *_: demand)
    async with asyncio.timeout(PATIENCE), asyncio.TaskGroup() as tasks:
        running = tasks.create_task(worker_process.WorkerProcess(settings, None).run())
        assert [await steps.get() for _ in range(3)] == ["started", "stopped", "started"]
        running.cancel()
