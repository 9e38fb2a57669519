"""Sends the report of a period that has ended, on its day, to each address once.

The plan lists the addresses, and says how many days after the end of a month, a quarter or a year
its report goes out.
"""

from collections.abc import Iterator
from datetime import date, timedelta

from msgspec import Struct
from sqlalchemy import Connection, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.web.download import MEDIA_TYPES
from office.casework.petitions.report.paper import OFFICIAL
from office.kit.changes import change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.jobs.queue import queue_time
from office.kit.notices.failures import note_failure
from office.kit.notices.mail import is_closed_address
from office.kit.notices.rules import DIGEST_HOUR
from office.kit.notices.sender import Enclosure, deliver_mail, mail_job, send_all
from office.oversight.centre.periodic import paper, snapshot
from office.oversight.centre.periodic.tables import (
    MailingPlan,
    ReportMail,
    StoredReport,
    mails,
    plans,
    reports,
)
from office.oversight.centre.periods import MONTH, PROVINCE, QUARTER, YEAR, Period

KINDS = {"month": MONTH, "quarter": QUARTER, "year": YEAR}
BY_ITSELF = ActingUser("hub", "")


class SendArgs(Struct, frozen=True):
    mail: int
    address: str  # for the job's title


class _MailWithReport(ReportMail, frozen=True):
    frozen: str


def plan_of(connection: Connection) -> MailingPlan | None:
    return fetch_first(connection, MailingPlan, select(plans).order_by(plans.c.id.desc()).limit(1))


def coming(connection: Connection, plan: MailingPlan, today: date) -> Iterator[tuple[date, Period]]:
    """Yield the day and period of the next report of each kind.

    Of several missed reports, only the last is yielded.
    """
    for kind, months in (
        (value, months) for value, months in KINDS.items() if getattr(plan, value)
    ):
        period, after = Period.around(today, months).before, timedelta(days=getattr(plan, kind))
        if period.days[1] + after < plan.since or _was_mailed(connection, period):
            period = period.moved(1)
        yield period.days[1] + after, period


def _was_mailed(connection: Connection, period: Period) -> bool:
    mailed = select(mails.c.id).join(reports).where(reports.c.period == str(period))
    return connection.scalar(mailed.limit(1)) is not None


def _watch(job: Job) -> None:
    """Queue the mails of every report whose day has come."""
    today = (localtime(job.now) - timedelta(hours=DIGEST_HOUR)).date()  # not at midnight
    with job.office.connect() as connection:
        plan = plan_of(connection)
        due = (
            [entry for day, entry in coming(connection, plan, today) if day <= today]
            if plan
            else []
        )
    for period in due:
        assert plan is not None
        _queue_mails(job, plan, period)


def _queue_mails(job: Job, plan: MailingPlan, period: Period) -> None:
    """Queue a period's report for every address of the plan.

    A report that somebody has prepared since the period ended goes in place of a new one.
    """
    with job.office.connect() as connection:
        latest = (
            select(reports).filter_by(period=str(period), scope="").order_by(reports.c.id.desc())
        )
        prepared = fetch_first(connection, StoredReport, latest.limit(1))
        head = snapshot.Letterhead(plan.council, plan.mark)
        fresh = snapshot.take(connection, period, PROVINCE, job.now, head, "")
    with change(job.office, BY_ITSELF, job.now) as tx:
        if _was_mailed(tx.connection, period):
            return
        report = (
            prepared.id
            if prepared and snapshot.decode_report(prepared.frozen).is_over
            else snapshot.keep(tx, fresh)
        )
        for address in plan.addresses.split():
            added = mails.insert().values(report=report, address=address).returning(mails.c.id)
            args = SendArgs(tx.connection.execute(added).scalar_one(), address)
            enqueue(tx.connection, SEND, args, owner=plan.owner)


def _send_waiting(job: Job[SendArgs]) -> None:
    query = select(mails, reports.c.frozen).join(reports).where(mails.c.id == job.args.mail)
    with job.office.connect() as connection:
        unsent = fetch_all(connection, _MailWithReport, query.where(mails.c.sent_at.is_(None)))
    send_all(job, unsent, _send)


def _send(job: Job, mail: _MailWithReport) -> None:
    """Mail a report in all its formats, and note that it went.

    Refuse the address of a closed account.
    """
    with job.office.connect() as connection:
        if is_closed_address(connection, mail.address):
            raise UserError("notices.account_closed")
    frozen = snapshot.decode_report(mail.frozen)
    files = [
        Enclosure(paper.name_of(frozen, value), MEDIA_TYPES[value], paper.file_of(frozen, value))
        for value in paper.FORMATS
    ]
    content = text(OFFICIAL, "periodic.mail", council=frozen.head.council, code=frozen.code)
    deliver_mail(job, mail.address, frozen.title, f"{content}\n{frozen.head.mark}", files)
    with write(job.office) as connection:
        connection.execute(mails.update().filter_by(id=mail.id).values(sent_at=job.now))


def _give_up(connection: Connection, args: SendArgs, outcome: Outcome | None) -> None:
    """Note that a report was not mailed, unless its job was cancelled."""
    if outcome:
        note_failure(connection, SEND.name, args.mail, outcome, queue_time(connection))


WATCH = JobKind("periodic.watching", _watch, every=timedelta(minutes=30), module="centre")
SEND = mail_job("periodic.sending", _send_waiting, _give_up, args=SendArgs)
