"""The worker rests while the installation is idle, and no job is forgotten."""

import asyncio
from datetime import timedelta
from types import SimpleNamespace

import pytest

from hub.meeting.base import SECOND
from hub.settings import Settings
from nghitruong.app import worker_demand, worker_process
from office.kit.database.engine import open_office
from office.kit.jobs import JobKind, queue
from office.kit.jobs.worker import Worker
from tests.migrated import lay_out
from tests.pace import PATIENCE

WATCH = JobKind("watch", lambda _: None, every=timedelta(seconds=10))
REMIND = JobKind("remind", lambda _: None, every=timedelta(minutes=15))
ONCE = JobKind("once", lambda _: None)
KINDS = {kind.name: kind for kind in (WATCH, REMIND, ONCE)}


class Installation:
    def __init__(self, folder):
        lay_out(folder / "office.sqlite3")
        self.settings, self.office = Settings(data_dir=folder), open_office(folder)
        self.demand = worker_demand.WorkerDemand(self.office, self.settings)
        self.seconds = 1000

    def work_at(self, seconds):
        self.seconds = seconds
        Worker(self.office, self.settings, KINDS.values()).run_due()

    def starts_at(self, seconds):
        self.seconds = seconds
        return self.demand.should_start()


@pytest.fixture
def idle(tmp_path, monkeypatch):
    made = Installation(tmp_path)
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


def test_a_write_to_the_record_wakes_the_worker(idle, tmp_path):
    (tmp_path / "live.sqlite3-wal").touch()
    assert idle.starts_at(1100)


def test_a_running_job_is_not_stopped(idle):
    with idle.office.begin() as connection:
        assert queue.claim(connection, KINDS, queue.queue_time(connection))
    assert not idle.demand.may_stop()


def test_the_worker_stays_where_documents_may_come_in(idle, monkeypatch):
    idle.work_at(1100)
    monkeypatch.setattr(Settings, "exchanges", True)
    assert not idle.demand.may_stop()


async def test_an_idle_worker_is_stopped_and_started_again(tmp_path, monkeypatch):
    steps = asyncio.Queue()

    async def work(*_):
        steps.put_nowait("started")
        try:
            await asyncio.Event().wait()
        finally:
            steps.put_nowait("stopped")

    demand = SimpleNamespace(should_start=lambda: True, may_stop=lambda: True)
    monkeypatch.setattr(worker_process, "POLL_SECONDS", 0.001)
    monkeypatch.setattr(worker_process, "run_watched", work)
    monkeypatch.setattr(worker_process, "WorkerDemand", lambda *_: demand)
    async with asyncio.timeout(PATIENCE), asyncio.TaskGroup() as tasks:
        running = tasks.create_task(worker_process.WorkerProcess(Settings(data_dir=tmp_path)).run())
        assert [await steps.get() for _ in range(3)] == ["started", "stopped", "started"]
        running.cancel()
