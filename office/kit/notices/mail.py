"""The jobs that mail notices: one for each person and time of mailing."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Connection, Row, func, select, update

from db.engine import write
from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import SECOND, Refused
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.jobs.tables import jobs
from office.kit.notices.rules import mail_time, topic_of
from office.kit.notices.tables import mailbox, notice
from office.kit.notices.wording import lines_of

PATH = "/office/notices"
SEAT = "/tablet"
TRIALS_AN_HOUR = 5  # anybody's address can be typed in


def mailbox_of(connection: Connection, person: str) -> Row[Any] | None:
    """Return where and about what a person wants mail; None until they have said."""
    return connection.execute(select(mailbox).where(mailbox.c.person == person)).first()


def schedule_mail(connection: Connection, person: str, now: int, due: date | None) -> int | None:
    """Make sure that a job will mail a new notice, and return when; None if none will."""
    box = mailbox_of(connection, person)
    if box is None or not box.address:
        return None
    at = int(mail_time(hall_time(now), due).timestamp()) * SECOND
    if connection.scalar(select(notice.c.id).where(_waiting(person, at)).limit(1)) is None:
        try:
            enqueue(connection, MAIL, {"person": person, "at": at}, at=at)
        except Refused:  # a full queue must not refuse the work that the notice is about
            return None
    return at


def enqueue_trial(
    connection: Connection, person: str, address: str, language: str, now: int
) -> None:
    """Have a test message sent; its sender is told if that fails."""
    recent = func.coalesce(jobs.c.updated_at, now) > now - 3600 * SECOND
    earlier = select(func.count()).where(jobs.c.kind == TRIAL.name, jobs.c.owner == person, recent)
    if connection.execute(earlier).scalar_one() >= TRIALS_AN_HOUR:
        raise Refused("notices.many_trials", count=TRIALS_AN_HOUR)
    enqueue(connection, TRIAL, {"address": address, "language": language}, owner=person)


def mail_notices(job: Job) -> None:
    """Send what is still unread in one mail, and then whatever joined it meanwhile."""
    waiting = select(notice).where(_waiting(**job.args)).order_by(notice.c.id)
    while True:
        with job.office.connect() as connection:
            box = mailbox_of(connection, job.args["person"])
            rows = connection.execute(waiting).all()
        if not rows:
            return
        if box and box.address and job.settings.sends_mail:
            _send_unread(job, box, rows)
        with write(job.office) as connection:
            done = notice.c.id.in_([row.id for row in rows])
            connection.execute(update(notice).where(done).values(mail_at=None))


def mail_trial(job: Job) -> Outcome:
    """Send the test message."""
    language = job.args["language"]
    subject, body = text(language, "notices.trial_subject"), text(language, "notices.when_mailed")
    _send(job, job.args["address"], subject, [body, _footer(job, language)])
    return Outcome("notices.trial_sent")


def _waiting(person: str, at: int) -> ColumnElement[bool]:
    return (notice.c.person == person) & (notice.c.mail_at == at)


def _send_unread(job: Job, box: Row[Any], rows: Sequence[Row[Any]]) -> None:
    entries = [
        (*lines_of(row, box.language), job.settings.public_origins[0] + row.link)
        for row in rows
        if row.read_at is None and topic_of(row.key) not in box.muted.split()
    ]
    if entries:
        several = text(box.language, "notices.digest", count=len(entries))
        paragraphs = ["\n".join(filter(None, lines)) for lines in entries]
        if not all(row.link.startswith(SEAT) for row in rows):  # a delegate has no office pages
            paragraphs.append(_footer(job, box.language))
        _send(job, box.address, several if entries[1:] else entries[0][0], paragraphs)


def _footer(job: Job, language: str) -> str:
    choices = f"{job.settings.public_origins[0]}{PATH}/settings"
    return f"-- \n{text(language, 'notices.choose')}: {choices}"


def _send(job: Job, address: str, subject: str, paragraphs: list[str]) -> None:
    from office.kit.notices.smtp import send_mail  # only the worker needs the mail libraries

    send_mail(job.settings, address, subject, "\n\n".join(paragraphs))


MAIL = JobKind("notices.mail", mail_notices, attempts=30)  # about a day
TRIAL = JobKind("notices.trial", mail_trial, attempts=1)
