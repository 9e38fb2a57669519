"""Mails what a body is told about a task to the holders of its links."""

from collections.abc import Mapping
from typing import Any

from sqlalchemy import Connection, Row, exists, select

from hub.catalogue import text
from hub.errors import UserError
from office.casework.assignments.mail import QueuedMail, send_to_link
from office.casework.tasks.doing.links import LINKS
from office.casework.tasks.doing.tables import TaskLink, keys, links, mails
from office.casework.tasks.rules import ENDING, OPEN, ReportState
from office.casework.tasks.store import COUNTED, find_task, is_correctable
from office.casework.tasks.tables import Task, helpers, reports, tasks
from office.kit.council.workspace import COUNCIL_WORK, call_in_workspace
from office.kit.database.records import fetch_one
from office.kit.jobs import Job
from office.kit.notices.formatting import format_notice
from office.kit.notices.outbox import LANGUAGE, Outbox, fresh_key
from office.kit.tabular.cells import format_value
from office.papers.outgoing.reached import note_mailed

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
    connection: Connection,
    task: Task,
    key: str,
    facts: Mapping[str, Any],
    now: int,
    *,
    has_accounts: bool,
) -> None:
    """Queue the notice `key` for each link of the task's `body`.

    If the notice says that the task was taken from that body, its links are marked as taken. If it
    says that the task is given to it, links so marked earlier are revoked.
    """
    theirs = LINKS.held_by(task.id, task.body)
    if key == TAKEN:
        connection.execute(links.update().where(theirs).values(taken_at=now))
    elif key == GIVEN:  # a task that comes back does not open its old links again
        LINKS.revoke_all(connection, theirs & links.c.taken_at.is_not(None), now)
    for link in LINKS.for_mail(connection, task.id, task.body, now, has_accounts=has_accounts):
        OUTBOX.post(connection, link.id, key, facts, now)


def _send(job: Job, row: Row[Any]) -> None:
    """Send a queued mail, in the workspace of its task."""
    mail = QueuedMail.from_row(row)
    query = select(tasks.c.workspace).where(tasks.c.id == links.c.task, links.c.id == mail.link)
    with job.office.connect() as connection:
        workspace = connection.scalar(query) or COUNCIL_WORK  # the task may have been undone
    call_in_workspace(workspace, _send_if_current, job, mail)


def _send_if_current(job: Job, mail: QueuedMail) -> None:
    """Send a queued mail, unless it has become untrue or needless while it waited."""
    with job.office.connect() as connection:
        link = fetch_one(connection, TaskLink, select(links).filter_by(id=mail.link))
        theirs = tasks.c.body == link.body
        if mail.at > (link.taken_at or 0):  # what waited for a lead is not for a helper
            theirs |= exists().where(helpers.c.task == link.task, helpers.c.body == link.body)
        task = find_task(connection, link.task, theirs, COUNTED)
        reached = connection.scalar(select(keys.c.link).filter_by(link=link.id).limit(1))
        is_needless = task is not None and _is_needless(connection, task, link, mail, bool(reached))
    says_task_is_gone = mail.key in (TAKEN, WITHDRAWN)
    is_untrue = says_task_is_gone != (task is None)
    never_knew_task = says_task_is_gone and not reached
    if link.revoked_at or is_needless or is_untrue or never_knew_task:
        raise UserError("assignments.mail_outdated")
    if task is None:
        _deliver(job, link, mail, "doing.mail_closed")
        return
    about = {"code": task.code, "title": task.title, "day": format_value(task.due)}
    with fresh_key(job, LINKS.keys, link.id) as key:
        _deliver(job, link, mail, "doing.mail_text", source=task.source_title, **about, **key)
    for paper in filter(None, {task.paper, mail.facts.get("paper")}):  # the link opens these
        note_mailed(job, paper, [link.body])


def _is_needless(
    connection: Connection, task: Task, link: TaskLink, mail: QueuedMail, reached: bool
) -> bool:
    """Return whether a mail need not be sent, because the work is done or handed in.

    Of a finished task only the last news is sent, and only to a link that was `reached` before.
    """
    if mail.key in FOR_CORRECTIONS and is_correctable(connection, task):
        return False
    if task.status not in OPEN:
        later = exists().where(mails.c.link == link.id, mails.c.id > mail.id)
        return not reached or mail.key in REQUESTS or bool(connection.scalar(select(later)))
    handed_in = select(reports.c.id).filter_by(task=task.id, body=link.body, state=ReportState.SENT)
    handed_in = handed_in.where(reports.c.claim.in_(ENDING))
    return mail.key in REQUESTS and connection.scalar(handed_in.limit(1)) is not None


def _deliver(job: Job, link: TaskLink, mail: QueuedMail, wording: str, **facts: str) -> None:
    """Put the notice into the letter whose catalogue key is `wording`, and send it."""
    headline, detail = format_notice(mail, LANGUAGE)
    repeated = "title" in facts and detail == mail.facts.get("title")
    news = headline if repeated else f"{headline}\n{detail}".strip()
    letter = text(LANGUAGE, wording, body=link.body, news=news, **facts)
    send_to_link(job, link, headline, letter)


OUTBOX = Outbox(mails, "doing.mailing", _send)
MAIL_AGAIN = OUTBOX.retry_job("doing.mailing_again")
