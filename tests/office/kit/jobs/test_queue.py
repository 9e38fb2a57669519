"""The queue on both databases, with workers in this process and a clock that the test moves."""

import re
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from threading import Event, current_thread

import msgspec.inspect
import pytest
from msgspec import Struct, ValidationError
from sqlalchemy import select

from db.engine import write
from hub.catalogue import catalogue
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.settings import Settings
from office.kit.council.workspace import (
    COUNCIL_WORK,
    DELEGATION_WORK,
    call_in_workspace,
    current_workspace,
)
from office.kit.jobs import JobKind, Outcome, Retry, attempt, enqueue, queue
from office.kit.jobs.args import SessionArgs
from office.kit.jobs.tables import jobs
from office.kit.jobs.worker import Worker
from office.kit.notices import unread
from office.kit.registry import job_kinds
from tests.office.kit.jobs.stored import enqueue_stored
from tests.support.failures import expects_error
from tests.support.pace import PATIENCE


class Queue:
    def __init__(self, engine):
        self.engine, self.now = engine, 1_796_000_000 * SECOND

    def add(self, run, **options):
        self.kind = JobKind("test", run, **options)
        self.worker = Worker(self.engine, Settings(), [self.kind])
        if self.kind.every:
            self.do(queue.schedule, [self.kind], self.now)
        else:
            self.do(enqueue, self.kind, owner="C1")

    def do(self, function, *args, **named):
        with write(self.engine) as connection:
            return function(connection, *args, **named)

    def run(self, after=0):
        self.now += after * SECOND
        return self.worker.run_due()

    @property
    def row(self):
        return self.do(lambda connection: connection.execute(select(jobs)).one())


@pytest.fixture
def q(office_db, monkeypatch):
    made = Queue(office_db)
    monkeypatch.setattr(queue, "queue_time", lambda _: made.now)
    monkeypatch.setattr(attempt, "PROGRESS_SECONDS", 0)
    return made


def test_a_job_claimed_while_its_worker_stops_is_handed_back(q, monkeypatch):
    over, claimed, claim, threads = Event(), Event(), queue.claim, []

    def stopped_meanwhile(*args):
        threads.append(current_thread())
        q.worker.stopping.set()
        row = claim(*args)
        claimed.set()
        return row

    q.add(lambda _: over.wait(PATIENCE) and None)
    monkeypatch.setattr(queue, "claim", stopped_meanwhile)
    q.worker.serve()
    assert claimed.wait(PATIENCE)
    state = q.row.state  # behind the write lock, so the claim has been committed
    over.set()
    for thread in threads:  # it still writes, and must not outlive the database's engine
        thread.join(PATIENCE)
    assert state == "waiting"


def test_four_workers_run_each_committed_job_once(office_db, monkeypatch):
    monkeypatch.setattr(queue, "MAX_WAITING", 30)
    ran = []
    kind = JobKind("test", lambda job: ran.append(job.args.session), args=SessionArgs)
    with office_db.connect() as rolled_back:
        enqueue(rolled_back, kind, SessionArgs(-1))
    with write(office_db) as connection:
        enqueue(connection, JobKind("of a newer version", print))
        enqueue(connection, kind, SessionArgs(-2), at=queue.queue_time(connection) + 3600 * SECOND)
        for n in range(29):
            enqueue(connection, kind, SessionArgs(n))
        with pytest.raises(UserError, match="queue_full"):
            enqueue(connection, kind, SessionArgs(29))
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda _: Worker(office_db, Settings(), [kind]).run_due(), range(4)))
    assert sorted(ran) == list(range(29))


@expects_error("failed: ValueError|is given up: files.no_room")
def test_a_failing_job_waits_longer_each_time_is_given_up_and_goes_on_from_there(q):
    def one_more(job):
        job.progress(job.done + 1, 4)
        if job.done == 0:
            raise ValueError("a secret")
        if job.done < 3:
            raise Retry("files.no_room")
        return Outcome("files.attached")

    q.add(one_more, attempts=3)
    assert q.run() == 1
    assert q.row.outcome["values"] == {"error": "ValueError"}
    assert [q.run(after) for after in (4, 1, 19, 1, 9999)] == [0, 1, 0, 1, 0]
    assert (q.row.state, q.row.outcome["key"]) == ("given_up", "files.no_room")
    assert q.do(unread, "C1") == 1
    q.do(queue.resume, q.row.id)
    assert (q.run(), q.row.state, q.row.done) == (1, "done", 4)


@expects_error("is given up: jobs.worker_died")
def test_a_job_whose_workers_vanish_is_taken_over_and_at_last_given_up(q):
    q.add(lambda _: pytest.fail("it would end this worker too"), attempts=2)
    first = q.do(queue.claim, ["test"], q.now)
    assert q.run(after=29) == 0
    assert q.do(queue.claim, ["test"], q.now + SECOND)
    assert not q.do(queue.update_leased, first, q.now, state="done")
    q.run(after=31)
    assert (q.row.state, q.row.outcome["key"]) == ("given_up", "jobs.worker_died")


def test_a_long_job_keeps_its_lease_until_it_is_cancelled(q):
    seen = []

    def long(job):
        for _ in range(3):
            q.now += 20 * SECOND
            seen.append((q.do(queue.is_due, ["test"], q.now), q.worker.renew_leases()))
        q.do(queue.cancel, q.kind, q.row)
        job.progress(1, 2) if len(seen) == 3 else q.do(job.require_lease)
        seen.append("went on")

    q.add(long)
    assert (q.run(), q.run(after=9999), q.row.state) == (1, 0, "cancelled")
    q.do(queue.resume, q.row.id)
    q.run()
    assert seen == [(False, True)] * 6


@expects_error("is given up: jobs.too_slow")
def test_a_stuck_job_fails_and_ends_its_worker(q):
    sound = []
    q.add(lambda _: sound.append(q.worker.renew_leases()), timeout=timedelta(0), attempts=1)
    q.run()
    assert (sound, q.row.state, q.row.outcome["key"]) == ([False], "given_up", "jobs.too_slow")


def test_a_periodic_job_runs_once_a_period_despite_failures_and_a_clock_set_back(q):
    def refuse(_):
        raise UserError("files.empty")

    for _hub in range(2):
        q.add(refuse, every=timedelta(seconds=100))
    assert [q.run(after) for after in (99, 1, 99, 9999, -99999, 99, 1)] == [0, 1, 0, 1, 1, 0, 1]
    q.do(queue.resume, q.row.id)
    q.do(queue.cancel, q.kind, q.row)
    assert (q.run(), q.run(after=100)) == (0, 1)


def test_what_deletes_by_age_waits_a_period_after_the_clock_has_leapt(q):
    day = 86_400
    q.add(lambda _: None, every=timedelta(days=1), deletes=True)
    assert [q.run(days * day) for days in (20, 400, 1)] == [1, 0, 1]
    assert [q.run(days * day) for days in (400, -400)] == [0, 1]  # the clock is put right


def test_the_log_tells_of_a_job_that_is_given_up(q, caplog, monkeypatch):
    monkeypatch.setattr("db.long_writes.monotonic", lambda: 0)  # a slow commit is logged too

    def refuse(_job):
        raise UserError("files.some_damaged", count=1, total=2)

    q.add(refuse)
    q.run()
    assert caplog.messages == ["job 1 (test) is given up: files.some_damaged"]


class Scans(Struct, frozen=True):
    ids: tuple[int, ...]
    day: date
    workspace: str = "an argument like any other"


SCANS = Scans((3, 1), date(2027, 1, 4))


def run_all(office, kind):
    Worker(office, Settings(), [kind]).run_due()


@pytest.mark.both_databases
@pytest.mark.parametrize("workspace", [COUNCIL_WORK, DELEGATION_WORK])
@pytest.mark.parametrize(("record", "args"), [(Scans, SCANS), (None, None)])
def test_a_job_gets_back_what_was_queued_in_its_workspace(office_db, workspace, record, args):
    seen = []
    kind = JobKind("test", lambda job: seen.append((job.args, current_workspace())), args=record)
    with office_db.begin() as connection:
        call_in_workspace(workspace, enqueue, connection, kind, args)
    run_all(office_db, kind)
    assert seen == [(args, workspace)]


@pytest.mark.parametrize(
    ("record", "args", "error"),
    [
        (Scans, SessionArgs(1), TypeError),
        (None, SCANS, TypeError),
        (SessionArgs, {"session": 1}, TypeError),
        (Scans, None, ValidationError),
        (SessionArgs, SessionArgs("1"), ValidationError),
    ],
)
def test_wrong_arguments_are_refused_when_queued(office_db, record, args, error):
    with office_db.begin() as connection, pytest.raises(error):
        enqueue(connection, JobKind("test", print, args=record), args)


@expects_error("failed")
@expects_error("is given up: jobs.fault")
def test_a_job_with_unreadable_arguments_ends_and_others_stop_with_their_record(office_db):
    def refuse(_job):
        raise UserError("files.upload_gone")

    stopped = []
    kind = JobKind(
        "test", refuse, attempts=1, stopped=lambda _, args, __: stopped.append(args), args=Scans
    )
    with office_db.begin() as connection:
        enqueue_stored(connection, JobKind("test", print), {"ids": "none"})
        enqueue(connection, kind, SCANS)
    run_all(office_db, kind)
    with office_db.connect() as connection:
        states = connection.scalars(select(jobs.c.state).order_by(jobs.c.id)).all()
    assert (states, stopped) == (["given_up", "refused"], [SCANS])


def test_every_record_is_frozen_and_has_the_fields_that_its_title_quotes():
    for name, kind in job_kinds().items():
        quoted = set(re.findall(r"{(\w+)", catalogue("vi").get(name, "")))
        assert quoted <= set(kind.args.__struct_fields__ if kind.args else ()), name
        if kind.args:
            assert kind.args.__struct_config__.frozen, name
            assert msgspec.inspect.type_info(kind.args)  # fails on a name that is not imported
