"""Mail to the holders of links, and their one daily mail with the reminders of all kinds."""

from collections.abc import Iterator
from contextlib import ExitStack
from datetime import date
from functools import partial
from typing import Any, NamedTuple

from msgspec.structs import replace
from sqlalchemy import Connection, Row, select

from db.engine import write
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.settings import Settings
from office.casework.assignments.kinds import Reminders, assignment_kinds, load_owed
from office.casework.assignments.links import BodyLink, LinkFields
from office.kit.database.records import Record, fetch_all, fetch_one
from office.kit.jobs import Job
from office.kit.notices.failures import FAILED, clear_failures
from office.kit.notices.outbox import LANGUAGE, Outbox, fresh_key, kind_of, next_mail
from office.kit.notices.rules import mail_time
from office.kit.notices.sender import deliver_mail
from office.kit.tabular.cells import format_value
from office.kit.zalo.outbox import announce_mail
from office.papers.outgoing.tables import outgoing

JOB_NAME = "assignments.reminding"
MAX_PARAGRAPHS = 100  # in one mail


class QueuedMail(Record, frozen=True):
    id: int
    link: int
    key: str
    facts: dict[str, Any]
    at: int
    next_at: int | None
    sent_at: int | None
    failure: str


class _WaitingReminder(QueuedMail, frozen=True):
    subject: int  # what its link opens


class _Paragraph(NamedTuple):
    kind: Reminders
    mails: list[_WaitingReminder]  # all that wait for one link and deadline
    due: date
    headline: str


def send_to_link(job: Job, link: LinkFields, subject: str, content: str) -> None:
    """Mail a text to a link's address.

    A ministry hears from many councils, so the last line ends with the place of this one.
    """
    places = select(outgoing.c.place).where(outgoing.c.place != "")
    with job.office.connect() as connection:
        place = connection.scalar(places.order_by(outgoing.c.id.desc()).limit(1)) or ""
    deliver_mail(job, link.address, subject, f"{content} {place}".strip())
    announce_mail(job, link.address)


def queue_reminder(
    connection: Connection,
    kind: Reminders,
    link: int,
    key: str,
    due: date,
    now: int,
    *,
    at_once: bool,
) -> None:
    """Store a reminder for now or the next morning. Its text is read when it is sent."""
    values = {"link": link, "key": key, "facts": {"day": format_value(due), "at_once": at_once}}
    next_at = 0 if at_once else _next_morning(now)
    connection.execute(kind.mails.insert().values(**values, at=now, next_at=next_at))


def send_digests(job: Job) -> None:
    """Send each address its reminders. Two jobs must not do this at the same time."""
    for outbox in _outboxes():
        outbox.send_waiting(job)


def next_digest(connection: Connection, settings: Settings, now: int) -> int | None:
    return next_mail(_outboxes(), connection, settings, now)


def _outboxes() -> Iterator[Outbox]:
    for kind in assignment_kinds():
        yield Outbox(kind.reminders.mails, JOB_NAME, partial(_send_digest, kind.reminders))


def _next_morning(now: int) -> int:
    return int(mail_time(localtime(now), None).timestamp()) * SECOND


def _send_digest(kind: Reminders, job: Job, mail: Row[Any]) -> None:
    with job.office.connect() as connection:
        link = fetch_one(connection, BodyLink, select(kind.links.table).filter_by(id=mail.link))
        paragraphs = [
            paragraph
            for other in assignment_kinds()
            for paragraph in _waiting_paragraphs(connection, other.reminders, link, job.now)
        ]
    if not paragraphs:
        raise UserError("assignments.mail_outdated")
    # The outbox will mark `mail` as sent, so its paragraph must not be cut off.
    paragraphs.sort(
        key=lambda paragraph: (
            paragraph.kind is not kind or paragraph.mails[0].link != link.id,
            paragraph.due,
        )
    )
    paragraphs = sorted(paragraphs[:MAX_PARAGRAPHS], key=lambda paragraph: paragraph.due)
    # Any of its reminders may start the next try.
    names = (
        f"{paragraph.kind.mails.name} {row.id} {row.at}"
        for paragraph in paragraphs
        for row in paragraph.mails
    )
    job = replace(job, mail=" ".join(sorted(names)))
    with ExitStack() as stack:
        texts = []
        for paragraph in paragraphs:
            key = stack.enter_context(
                fresh_key(job, paragraph.kind.links.keys, paragraph.mails[0].link)
            )
            texts.append(f"{paragraph.headline}\n{key['url']}")
        facts = {"body": link.body, "news": "\n\n".join(texts), "until": key["until"]}
        subject = text(LANGUAGE, "assignments.mail_subject", count=len(paragraphs))
        send_to_link(job, link, subject, text(LANGUAGE, "assignments.mail_text", **facts))
    with write(job.office) as connection:
        for paragraph in paragraphs:
            table = paragraph.kind.mails
            sent = table.update().where(table.c.id.in_([row.id for row in paragraph.mails]))
            connection.execute(sent.values(next_at=None, sent_at=job.now, failure=""))
            clear_failures(connection, kind_of(table), FAILED.link == paragraph.mails[0].link)


def _waiting_paragraphs(
    connection: Connection, kind: Reminders, recipient: BodyLink, now: int
) -> Iterator[_Paragraph]:
    """Yield a paragraph for each subject and deadline with reminders that wait for this recipient.

    Work that was answered, stopped, reassigned or extended in the meantime is skipped.
    """
    query = select(kind.mails, kind.links.subject.label("subject"))
    query = query.join_from(kind.mails, kind.links.table)
    query = query.filter_by(address=recipient.address, body=recipient.body, revoked_at=None)
    query = query.where(kind.links.valid, kind.mails.c.next_at.is_not(None))
    groups: dict[tuple[int, str], list[_WaitingReminder]] = {}
    for mail in fetch_all(connection, _WaitingReminder, query.order_by(kind.mails.c.id)):
        if mail.facts.get("at_once") or _next_morning(mail.at) <= now:
            groups.setdefault((mail.subject, mail.facts["day"]), []).append(mail)
    columns = kind.items.selected_columns
    for (subject, day), mails in groups.items():
        owed = kind.items.where(columns.subject == subject, columns.body == recipient.body)
        if items := [item for item in load_owed(connection, owed) if format_value(item.due) == day]:
            headline = text(LANGUAGE, mails[-1].key, **kind.facts([item.row for item in items]))
            note = kind.link_note(connection, mails[0].link, now)
            yield _Paragraph(kind, mails, items[0].due, f"{headline}\n{note}".strip())
