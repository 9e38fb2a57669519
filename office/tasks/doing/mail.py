"""Mails what a body is told about a task to the holders of its links."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import exists, select

from hub.catalogue import text
from hub.errors import UserError
from office.assignments.mail import send_to_link
from office.kit.council.workspace import COUNCIL_WORK, call_in_workspace
from office.kit.notices.formatting import format_notice
from office.kit.notices.outbox import LANGUAGE, Outbox, fresh_key
from office.kit.tables.cells import format_value
from office.outgoing.reached import note_mailed
from office.tasks.doing.links import LINKS
from office.tasks.doing.tables import keys, links, mails
from office.tasks.rules import ENDING, OPEN, ReportState
from office.tasks.store import COUNTED, is_correctable
from office.tasks.tables import helpers, reports, tasks

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, Row

    from office.kit.jobs import Job

    Values = Mapping[Any, Any]

GIVEN, TAKEN, WITHDRAWN = "tasks.notice_given", "tasks.notice_taken", "tasks.notice_withdrawn"
# These ask for work, and are not mailed once it is done.
REQUESTS = frozenset(
    {
        "tasks.notice_given",
        "tasks.notice_helping",
        "tasks.notice_redated",
        "tasks.notice_report_returned",
        "tasks.notice_extension_granted",
        "tasks.notice_extension_refused",
        "reminders.notice_by_hand",
        "reminders.notice_late",
        "reminders.notice_soon",
        "escalation.notice_urge",
        "escalation.notice_urge_again",
    }
)
FOR_CORRECTIONS = ("tasks.notice_report_returned", "doing.notice_link")


def mail_lead(
    connection: Connection, task: Values, key: str, facts: Values, now: int, *, has_accounts: bool
) -> None:
    theirs = LINKS.held_by(task["id"], task["body"])
    if key == TAKEN:
        connection.execute(links.update().where(theirs).values(taken_at=now))
    elif key == GIVEN:  # a task that comes back does not open its old links again
        LINKS.revoke_all(connection, theirs & links.c.taken_at.is_not(None), now)
    for link in LINKS.for_mail(
        connection, task["id"], task["body"], now, has_accounts=has_accounts
    ):
        OUTBOX.post(connection, link.id, key, facts, now)


def _send(job: Job, mail: Row[Any]) -> None:
    query = select(tasks.c.workspace).where(tasks.c.id == links.c.task, links.c.id == mail.link)
    with job.office.connect() as connection:
        workspace = connection.scalar(query) or COUNCIL_WORK  # the task may have been undone
    call_in_workspace(workspace, _send_if_true, job, mail)


def _send_if_true(job: Job, mail: Row[Any]) -> None:
    """What has become untrue while it waited is not sent."""
    with job.office.connect() as connection:
        link = connection.execute(select(links).filter_by(id=mail.link)).one()
        theirs = tasks.c.body == link.body
        if mail.at > (link.taken_at or 0):  # what waited for a lead is not for a helper
            theirs |= exists().where(helpers.c.task == link.task, helpers.c.body == link.body)
        query = select(tasks).filter_by(id=link.task).where(theirs, COUNTED)
        task = connection.execute(query).first()
        reached = connection.scalar(select(keys.c.link).filter_by(link=link.id).limit(1))
        is_done = task is not None and _is_done(connection, task, link, mail, bool(reached))
    last = mail.key in (TAKEN, WITHDRAWN)
    if link.revoked_at or is_done or last == bool(task) or (last and not reached):
        raise UserError("assignments.mail_outdated")
    if task is None:
        _deliver(job, link, mail, "doing.mail_closed")
        return
    about = {"code": task.code, "title": task.title, "day": format_value(task.due)}
    with fresh_key(job, LINKS.keys, link.id) as key:
        _deliver(job, link, mail, "doing.mail_text", source=task.source_title, **about, **key)
    for paper in {task.paper, mail.facts.get("paper")} - {None}:  # the link opens these
        note_mailed(job, paper, [link.body])


def _is_done(
    connection: Connection, task: Row[Any], link: Row[Any], mail: Row[Any], reached: bool
) -> bool:
    """Of a finished task, only the last news is sent, and only to those who knew of the task."""
    if mail.key in FOR_CORRECTIONS and is_correctable(connection, task._mapping):
        return False
    if task.status not in OPEN:
        later = exists().where(mails.c.link == link.id, mails.c.id > mail.id)
        return not reached or mail.key in REQUESTS or bool(connection.scalar(select(later)))
    handed_in = select(reports.c.id).filter_by(task=task.id, body=link.body, state=ReportState.SENT)
    handed_in = handed_in.where(reports.c.claim.in_(ENDING))
    return mail.key in REQUESTS and connection.scalar(handed_in.limit(1)) is not None


def _deliver(job: Job, link: Row[Any], mail: Row[Any], wording: str, **facts: str) -> None:
    headline, detail = format_notice(mail, LANGUAGE)
    repeated = "title" in facts and detail == mail.facts.get("title")
    news = headline if repeated else f"{headline}\n{detail}".strip()
    letter = text(LANGUAGE, wording, body=link.body, news=news, **facts)
    send_to_link(job, link, headline, letter)


OUTBOX = Outbox(mails, "doing.mailing", _send)
MAIL_AGAIN = OUTBOX.retry_job("doing.mailing_again")
