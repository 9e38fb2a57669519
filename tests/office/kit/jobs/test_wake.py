"""When a sleeping council wakes, and what it runs then."""

from datetime import datetime, timedelta
from functools import partial

import pytest
from msgspec.structs import replace
from sqlalchemy import select

from db.engine import write
from hub.auth.service import DAY, MINUTE
from hub.clock import localtime
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from hub.settings import Settings
from office.kit.jobs import JobKind, Retry, enqueue, queue, wake
from office.kit.jobs.tables import jobs
from office.kit.jobs.worker import MAX_PASSES, Worker
from office.kit.notices.mail import sending_time
from office.kit.notices.sender import mail_job
from office.kit.registry import job_kinds
from office.papers.exchange import outbox as exchange
from office.papers.exchange.rounds import ROUND
from office.papers.exchange.tables import outbox as packages
from office.public.subscriptions.tables import subscribers
from tests.office.kit.register.stock import on_sqlite

HOUR = 60 * MINUTE
MORNING = int(datetime(2027, 1, 5, 7, tzinfo=HALL_ZONE).timestamp()) * SECOND
NOON = MORNING + 5 * HOUR
MIDNIGHT = NOON + 12 * HOUR
MAIL = {"smtp_host": "mail.test", "smtp_from": "hdnd@mail.test"}


class Council:
    def __init__(self, office, settings):
        self.office, self.settings, self.now = office, settings, NOON
        self.kinds, self.ran = {}, []

    def add(self, name, run=lambda _: None, **options):
        self.kinds[name] = JobKind(name, lambda job: self.ran.append(name) or run(job), **options)
        return self.kinds[name]

    def borrow(self, kinds):
        """Take real kinds with their wake times, but without their work."""
        self.kinds |= {kind.name: replace(kind, run=lambda _: None) for kind in kinds}

    def do(self, function, *args, **named):
        with write(self.office) as connection:
            function(connection, *args, **named)

    def execute(self, statement):
        self.do(lambda connection: connection.execute(statement))

    def work(self, at=None):
        self.now, self.ran = at or self.now, []
        assert Worker(self.office, self.settings, self.kinds.values()).serve_until_idle()
        return sorted(self.ran)

    def wakes_at(self, **settings):
        return wake.next_wake(self.office, replace(self.settings, **settings), self.now)


@pytest.fixture
def council(office_db, tmp_path, monkeypatch):
    made = Council(office_db, Settings(data_dir=tmp_path))
    monkeypatch.setattr(queue, "queue_time", lambda _: made.now)
    monkeypatch.setattr(wake, "job_kinds", lambda: made.kinds)
    return made


def test_with_all_real_kinds_an_idle_council_wakes_only_at_midnight_and_in_the_morning(council):
    council.borrow(job_kinds().values())
    council.work()
    assert council.wakes_at(**MAIL) == MIDNIGHT
    council.work(MIDNIGHT)
    assert council.wakes_at(**MAIL) == MORNING + DAY


def test_a_run_just_before_the_hour_does_not_skip_the_days_reminders(council):
    council.add("remind", every=timedelta(hours=1))
    council.work(MORNING - SECOND)
    council.now = MORNING + SECOND
    assert council.wakes_at() == council.now
    assert council.work() == ["remind"]
    assert council.wakes_at() == MIDNIGHT


def test_each_wake_runs_the_frequent_jobs_and_each_midnight_the_daily_ones(council):
    council.add("watch", every=timedelta(seconds=10))
    council.add("erase", every=timedelta(days=1), deletes=True)
    council.add("check", every=timedelta(days=30))
    assert council.work(MORNING) == ["watch"]
    assert council.work(MIDNIGHT + MINUTE) == ["erase", "watch"]
    assert council.work(MORNING + DAY) == ["watch"]
    assert council.work(MIDNIGHT + DAY) == ["erase", "watch"]


def test_a_clock_jump_still_postpones_what_deletes(council):
    council.add("watch", every=timedelta(seconds=10))
    council.add("erase", every=timedelta(days=1), deletes=True)
    council.work()
    assert "erase" in council.work(NOON + DAY)
    assert council.work(NOON + 400 * DAY) == ["watch"]
    assert council.work(MORNING + 401 * DAY) == ["watch"]
    assert "erase" in council.work(MORNING + 402 * DAY)


@pytest.mark.parametrize("every", [None, timedelta(hours=1)])
def test_it_wakes_for_a_retry(council, every):
    def fail(_):
        raise Retry("files.store_away")

    kind = council.add("fail", fail, every=every)
    if not every:
        council.do(enqueue, kind)
    assert council.work() == ["fail"]
    assert council.wakes_at() == NOON + 5 * SECOND


def test_it_wakes_for_queued_jobs_that_can_be_done(council):
    council.do(enqueue, JobKind("of a newer release", lambda _: None))
    council.do(enqueue, council.add("later"), at=NOON + 2 * HOUR)
    council.kinds["letter"] = mail_job("letter", lambda _: None)
    council.do(enqueue, council.kinds["letter"], at=NOON + HOUR)
    assert council.wakes_at() == NOON + 2 * HOUR
    assert council.wakes_at(**MAIL) == NOON + HOUR


def test_a_waiting_mail_wakes_it_but_an_overdue_one_not_at_once(council):
    council.borrow([job_kinds()["subscriptions.sending"]])
    council.work()
    row = dict.fromkeys(("address", "address_hash", "mailbox_hash"), b"x")
    row |= {"channel": "mail", "language": "vi", "invite_at": NOON + MINUTE}
    council.execute(subscribers.insert().values(row))
    assert council.wakes_at() == MIDNIGHT
    assert council.wakes_at(**MAIL) == NOON + MINUTE
    council.work(NOON + MINUTE)
    assert council.wakes_at(**MAIL) == council.now + wake.PAUSE


def test_the_exchange_wakes_it_for_an_axis_and_for_a_delayed_package(council):
    council.borrow([replace(ROUND, module="")])
    council.work()
    council.do(exchange.note_link, polled_at=NOON, reached_at=NOON)
    folder = {"exchange_organ_id": "000.00.00.K01", "exchange_folder": "post"}
    axis = {"exchange_organ_id": "000.00.00.K01", "exchange_url": "https://axis.test"}
    assert council.wakes_at(**folder) == MIDNIGHT
    assert council.wakes_at(**axis) == NOON + 15 * MINUTE
    council.execute(packages.insert().values(owner="C1", queued_at=NOON, retry_at=NOON + MINUTE))
    assert council.wakes_at(**folder) == NOON + MINUTE


def test_a_watcher_sees_what_a_follow_up_job_has_done(council):
    seen = []
    second = council.add("second")
    council.do(enqueue, council.add("first", lambda _: council.do(enqueue, second)))
    council.add("watch", lambda _: seen.append("second" in council.ran), every=timedelta(hours=1))
    assert council.work() == ["first", "second", "watch", "watch"]
    assert seen[-1]


def test_a_job_that_always_queues_another_does_not_keep_it_awake(council):
    other = council.add("other")
    council.add("watch", lambda _: council.do(enqueue, other), every=timedelta(hours=1))
    assert council.work().count("watch") == MAX_PASSES
    with council.office.connect() as connection:
        assert set(connection.scalars(select(jobs.c.state))) == {"done"}


@pytest.mark.slow
@on_sqlite
def test_over_a_month_it_works_and_mails_on_the_days_of_a_running_hub(council):
    """Each day has a deadline, whose reminder is mailed in the morning after it is written."""
    days = []

    def note(what, job):
        days.append((what, localtime(job.now).date()))

    def remind(job):
        if ("remind", localtime(job.now).date()) not in days:
            note("remind", job)
            council.do(enqueue, mail, at=sending_time(job.now, None))

    mail = council.add("mail", partial(note, "mail"))
    council.add("remind", remind, every=timedelta(hours=1))
    council.add("erase", partial(note, "erase"), every=timedelta(days=1), deletes=True)

    def month(*, asleep):
        days.clear()
        council.execute(jobs.delete())
        council.now = NOON
        while council.now <= NOON + 30 * DAY:
            council.do(queue.schedule, council.kinds.values(), council.now)
            council.do(wake.bring_forward, council.kinds if asleep or not days else {}, council.now)
            Worker(council.office, council.settings, council.kinds.values()).run_due()
            council.now = council.wakes_at() if asleep else council.now + 8 * HOUR
        return sorted(days)

    assert month(asleep=True) == month(asleep=False)
    assert [what for what, _ in days].count("mail") == 31
