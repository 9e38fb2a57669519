"""Sends the report of a period that has ended, on its day, to each address once."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db.engine import write
from hub.auth.audit import By
from hub.catalogue import text
from hub.clock import hall_time
from hub.web.download import MEDIA_TYPES
from office.centre.periodic import freezing, paper
from office.centre.periodic.tables import mails, plans, reports
from office.centre.periods import MONTH, PROVINCE, QUARTER, YEAR, Period
from office.kit.changes import change
from office.kit.jobs import JobKind, enqueue
from office.kit.notices.rules import DIGEST_HOUR
from office.petitions.report.wording import OFFICIAL

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import date

    from sqlalchemy import Connection, RowMapping

    from office.kit.jobs import Job

KINDS = {"month": MONTH, "quarter": QUARTER, "year": YEAR}
BY_ITSELF = By("hub", "")


def plan_of(connection: Connection) -> RowMapping | None:
    return connection.execute(select(plans).order_by(plans.c.id.desc()).limit(1)).mappings().first()


def coming(connection: Connection, plan: RowMapping, today: date) -> Iterator[tuple[date, Period]]:
    """Yield the next report of each kind with its day. Of those that were missed, the last goes."""
    for kind, months in ((it, months) for it, months in KINDS.items() if plan[it]):
        period, after = Period.around(today, months).before, timedelta(days=plan[kind])
        if period.days[1] + after < plan["since"] or _has_gone(connection, period):
            period = period.moved(1)
        yield period.days[1] + after, period


def _has_gone(connection: Connection, period: Period) -> bool:
    mailed = select(mails.c.id).join(reports).where(reports.c.period == str(period))
    return connection.scalar(mailed.limit(1)) is not None


def _watch(job: Job) -> None:
    today = (hall_time(job.now) - timedelta(hours=DIGEST_HOUR)).date()  # not at midnight
    with job.office.connect() as connection:
        plan = plan_of(connection)
        due = [it for day, it in coming(connection, plan, today) if day <= today] if plan else []
    for period in due:
        assert plan is not None
        _post(job, plan, period)


def _post(job: Job, plan: RowMapping, period: Period) -> None:
    """A report that somebody has prepared since the period ended goes in place of a new one."""
    with job.office.connect() as connection:
        latest = (
            select(reports).filter_by(period=str(period), scope="").order_by(reports.c.id.desc())
        )
        own = connection.execute(latest.limit(1)).first()
        head = freezing.Letterhead(plan["council"], plan["mark"])
        fresh = freezing.take(connection, period, PROVINCE, job.now, head, "")
    with change(job.office, BY_ITSELF, job.now) as c:
        if _has_gone(c.connection, period):
            return
        report = own.id if own and freezing.thawed(own.frozen).is_over else freezing.keep(c, fresh)
        for address in plan["addresses"].split():
            added = mails.insert().values(report=report, address=address).returning(mails.c.id)
            args: dict[str, Any] = {"mail": c.connection.scalar(added), "address": address}
            enqueue(c.connection, SEND, args, owner=plan["owner"])


def _send(job: Job) -> None:
    from office.kit.notices.smtp import Enclosure, send_mail

    own = mails.c.id == job.args["mail"]
    with job.office.connect() as connection:
        mail = connection.execute(select(mails, reports.c.frozen).join(reports).where(own)).one()
    if mail.sent_at:
        return
    frozen = freezing.thawed(mail.frozen)
    files = [
        Enclosure(paper.name_of(frozen, it), MEDIA_TYPES[it], paper.file_of(frozen, it))
        for it in paper.FORMATS
    ]
    said = text(OFFICIAL, "periodic.mail", council=frozen.head.council, code=frozen.code)
    send_mail(job.settings, mail.address, frozen.title, f"{said}\n{frozen.head.mark}", files)
    with write(job.office) as connection:
        connection.execute(mails.update().where(own).values(sent_at=job.now))


WATCH = JobKind("periodic.watching", _watch, every=timedelta(minutes=30))
SEND = JobKind("periodic.sending", _send, attempts=30, quiet=True)  # about a day
