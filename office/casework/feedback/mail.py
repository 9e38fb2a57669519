"""Mails a case's notices to its links. The queue holds no text, so erasure need not clear it.

Each mail carries a new key (the secret part) for it.
"""

from typing import Any

from sqlalchemy import Connection, Row, select

from hub.catalogue import text
from hub.errors import UserError
from office.casework.assignments.links import BodyLink, holder_name
from office.casework.assignments.mail import send_to_link
from office.casework.feedback import store
from office.casework.feedback.answer_links import LINKS
from office.casework.feedback.reopening import allowed_answerers, why_cannot_answer
from office.casework.feedback.rules import State
from office.casework.feedback.tables import FeedbackCase, cases, link_mails, links
from office.kit.database.records import fetch_one
from office.kit.jobs import Job
from office.kit.notices.formatting import format_notice
from office.kit.notices.outbox import LANGUAGE, Outbox, fresh_key

STOP = "feedback.notice_stop"
# These ask for work, and are not mailed once it is done.
REQUESTS = frozenset(
    {
        "feedback.notice_given",
        "feedback.notice_calmed",
        "feedback.notice_due",
        "feedback.notice_extended",
        "feedback.notice_extension_refused",
        "feedback.notice_late",
        "feedback.notice_reminded",
        "feedback.notice_reopened",
        "feedback.notice_restored",
        "feedback.notice_resumed",
        "feedback.notice_returned",
        "feedback.notice_soon",
        "feedback.notice_urgent",
        "cases.notice_relayed",
    }
)


def link_note(connection: Connection, id: int, now: int) -> str:
    """Return a line for a link's mail if that link cannot answer its reopened case, or else "".

    The line says why, and what to do instead.
    """
    link = connection.execute(select(links).filter_by(id=id)).one()
    case = store.get_case(connection, link.feedback)
    if case.state == State.ANSWERED or not why_cannot_answer(
        connection, case, holder_name(link), now
    ):
        return ""
    if allowed_answerers(connection, case, now):
        return text(LANGUAGE, "feedback.mail_needs_account")
    return text(LANGUAGE, "feedback.mail_needs_other")


def _is_done(case: FeedbackCase, key: str) -> bool:
    """Return whether the work that the notice with this key asks for is no longer needed."""
    if case.state == State.ANSWERED and key not in REQUESTS:  # a photo may still be owed
        return bool(case.proven or case.verdict)
    return case.state not in (State.HANDLING, State.ASKING)


def _send_stop(job: Job, mail: Row[Any]) -> None:
    """Tell the address of a revoked link to stop, unless its body has the case again."""
    with job.office.connect() as connection:
        link = fetch_one(connection, BodyLink, select(links).filter_by(id=mail.link))
        its_case = select(links.c.feedback).filter_by(id=link.id).scalar_subquery()
        still_leads = select(cases.c.id).filter_by(id=its_case, body=link.body).where(store.COUNTED)
        if connection.scalar(still_leads):
            raise UserError("assignments.mail_outdated")
    news = format_notice(mail, LANGUAGE)[0]
    send_to_link(job, link, news, text(LANGUAGE, "feedback.mail_stop", body=link.body, news=news))


def _send(job: Job, mail: Row[Any]) -> None:
    """Mail a queued notice to its link, with a fresh key. Refuse one that is outdated."""
    if mail.key == STOP:
        _send_stop(job, mail)
        return
    with job.office.connect() as connection:
        if not (active := LINKS.active(connection, links.c.id == mail.link)):
            raise UserError("assignments.mail_outdated")
        link = active[0]
        case = store.get_case(connection, link.feedback)
        note = link_note(connection, link.id, job.now)
    if _is_done(case, mail.key):
        raise UserError("assignments.mail_outdated")
    wording = "feedback.mail_read_only" if note else "feedback.mail_text"
    headline = format_notice(mail, LANGUAGE)[0]
    news = f"{headline}\n{case.title}".strip()
    with fresh_key(job, LINKS.keys, link.id) as key:
        content = text(LANGUAGE, wording, body=link.body, note=note, news=news, **key)
        send_to_link(job, link, headline, content)


OUTBOX = Outbox(link_mails, "feedback.mailing", _send)
MAIL_AGAIN = OUTBOX.retry_job("feedback.mailing_again")
