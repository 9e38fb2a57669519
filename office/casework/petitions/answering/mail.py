"""Mails to bodies without an account.

A link covers the petitions of one letter of transfer, and each mail carries a new key (the secret
part) for it.
"""

from collections.abc import Mapping
from typing import Any

from sqlalchemy import Connection, Row, select

from hub.catalogue import text
from hub.errors import UserError
from office.casework.assignments.mail import QueuedMail, send_to_link
from office.casework.petitions.answering.links import LINKS, active_links, letter_number
from office.casework.petitions.answering.rules import takes_answer
from office.casework.petitions.answering.tables import PetitionLink, links, mails
from office.casework.petitions.rules import WITH_BODY
from office.casework.petitions.sending.tables import transfers
from office.casework.petitions.tables import petitions
from office.kit.council.workspace import (
    call_in_workspace,
)
from office.kit.database.records import fetch_one
from office.kit.jobs import Job
from office.kit.notices.formatting import format_notice
from office.kit.notices.outbox import LANGUAGE, Outbox, fresh_key
from office.papers.outgoing.reached import note_mailed
from office.papers.outgoing.series import workspace_of
from office.papers.outgoing.tables import outgoing

ANNULLED = "answering.notice_annulled"
# These ask for work, and are not mailed once it is done.
REQUESTS = frozenset(
    {
        "answering.notice_merged",
        "answering.notice_transfer",
        "answering.notice_unmerged",
        "answering.notice_urging",
        "answering.remind_late",
        "answering.remind_promise",
        "answering.remind_soon",
        "evaluation.notice_returned",
    }
)


def post_annulment(connection: Connection, paper: int, facts: Mapping[str, Any], now: int) -> None:
    """Queue the news that a letter is annulled, for each unrevoked link that got a mail."""
    reached = select(mails.c.link).where(mails.c.sent_at.is_not(None))
    theirs = select(links.c.id).filter_by(paper=paper, revoked_at=None)
    for link in connection.scalars(theirs.where(links.c.id.in_(reached))).all():
        OUTBOX.post(connection, link, ANNULLED, facts, now)


def _send(job: Job, row: Row[Any]) -> None:
    """Send a queued mail, in the workspace of the letter that its link belongs to."""
    mail = QueuedMail.from_row(row)
    query = select(outgoing.c.series).join(links, links.c.paper == outgoing.c.id)
    with job.office.connect() as connection:
        series = connection.scalar(query.where(links.c.id == mail.link)) or ""
    send = _send_annulment if mail.key == ANNULLED else _send_link
    call_in_workspace(workspace_of(series), send, job, mail)


def _send_annulment(job: Job, mail: QueuedMail) -> None:
    with job.office.connect() as connection:
        link = fetch_one(connection, PetitionLink, select(links).filter_by(id=mail.link))
    news = format_notice(mail, LANGUAGE)[0]
    content = text(LANGUAGE, "answering.mail_annulled", body=link.body, news=news)
    send_to_link(job, link, news, content)


def _send_link(job: Job, mail: QueuedMail) -> None:
    """Mail news with a fresh key to a link.

    Raise UserError if the link is closed or the news stale.
    """
    with job.office.connect() as connection:
        if not (active := active_links(connection, links.c.id == mail.link)):
            raise UserError("assignments.link_closed")
        link = active[0]
        if _is_needless(connection, link, mail):
            raise UserError("assignments.mail_outdated")
        number = letter_number(connection, link.paper)
        addressee = connection.scalar(select(transfers.c.addressee).filter_by(id=link.paper))
    headline, detail = format_notice(mail, LANGUAGE)
    facts = {"body": link.body, "number": number, "news": f"{headline}\n{detail}".strip()}
    with fresh_key(job, LINKS.keys, link.id) as key:
        send_to_link(job, link, headline, text(LANGUAGE, "answering.mail_text", **facts, **key))
    note_mailed(job, link.paper, [link.body, addressee or ""])


def _is_needless(connection: Connection, link: PetitionLink, mail: QueuedMail) -> bool:
    """Return whether a queued mail is no longer needed.

    A request for answers is needless once none is owed. The news that an answer is no longer
    returned is needless if no mail ever reached the link. Any other mail is needless only if it has
    failed before and none of its petitions can still be answered.
    """
    query = select(*petitions.c["state", "result"]).filter_by(transfer=link.paper, body=link.body)
    if mail.facts.get("count") == 1 and "code" in mail.facts:
        query = query.filter_by(code=mail.facts["code"])
    rows = connection.execute(query).all()
    if mail.key in REQUESTS and mail.key != "answering.remind_promise":
        return not any(row.state in WITH_BODY for row in rows)
    if mail.key == "evaluation.notice_not_returned":
        sent = select(mails.c.id).filter_by(link=link.id).where(mails.c.sent_at.is_not(None))
        return connection.scalar(sent.limit(1)) is None
    return bool(mail.failure) and not any(takes_answer(row.state, row.result) for row in rows)


OUTBOX = Outbox(mails, "answering.mailing", _send)
# Queued jobs store this name, which dates from when the job also sent the reminders.
MAIL_AGAIN = OUTBOX.retry_job("answering.reminding")
