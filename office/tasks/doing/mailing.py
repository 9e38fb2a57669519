"""Mails what a body is told about a task to the holders of its links."""

from __future__ import annotations

from contextlib import suppress
from datetime import timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import exists, select

from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.jobs import Job, JobKind
from office.kit.notices.outbox import LANGUAGE, Outbox, fresh_key
from office.kit.notices.wording import lines_of
from office.kit.tables.cells import written
from office.outgoing.tables import outgoing
from office.petitions.sending.batches import address_of
from office.tasks.doing import links as linking
from office.tasks.doing.tables import keys, links, mails
from office.tasks.records import COUNTED
from office.tasks.tables import helpers, tasks

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, Row

    Values = Mapping[Any, Any]

GIVEN, TAKEN, WITHDRAWN = "tasks.notice_given", "tasks.notice_taken", "tasks.notice_withdrawn"


def mail_lead(
    connection: Connection, task: Values, key: str, facts: Values, now: int, *, has_accounts: bool
) -> None:
    theirs = linking.of_lead(task)
    if key == TAKEN:
        linking.mark(connection, theirs, taken_at=now)
    elif key == GIVEN:  # a task that comes back does not open its old links again
        linking.mark(connection, theirs, links.c.taken_at.is_not(None), revoked_at=now)
    for link in mailed_links(connection, task, has_accounts=has_accounts):
        OUTBOX.post(connection, link.id, key, facts, now)


def mailed_links(connection: Connection, task: Values, *, has_accounts: bool) -> list[Row[Any]]:
    """A body without accounts gets its first link at the address that the office has for it."""
    if not has_accounts and (address := address_of(connection, task["body"])):
        with suppress(Refused):  # it has links enough
            linking.grant(connection, task, address)
    return linking.unrevoked(connection, linking.of_lead(task), links.c.address != "")


def _send(job: Job, mail: Row[Any]) -> None:
    """What has become untrue while it waited is not sent."""
    with job.office.connect() as connection:
        link = connection.execute(select(links).filter_by(id=mail.link)).one()
        theirs = tasks.c.body == link.body
        if mail.at > (link.taken_at or 0):  # what waited for a lead is not for a helper
            theirs |= exists().where(helpers.c.task == link.task, helpers.c.body == link.body)
        held = select(tasks).filter_by(id=link.task).where(theirs, COUNTED)
        task = connection.execute(held).first()
        reached = connection.scalar(select(keys.c.link).filter_by(link=link.id).limit(1))
    last = mail.key in (TAKEN, WITHDRAWN)
    if link.revoked_at or last == bool(task) or (last and not reached):
        raise Refused("doing.mail_outdated")
    if task is None:
        _deliver(job, link, mail, "doing.mail_closed")
        return
    about = {"code": task.code, "title": task.title, "day": written(task.due)}
    with fresh_key(job, linking.KEYS, link.id) as key:
        _deliver(job, link, mail, "doing.mail_text", source=task.source_title, **about, **key)


def _deliver(job: Job, link: Row[Any], mail: Row[Any], wording: str, **facts: str) -> None:
    from office.kit.notices.smtp import send_mail  # only the worker needs the mail libraries

    headline, detail = lines_of(mail, LANGUAGE)
    repeated = "title" in facts and detail == mail.facts.get("title")
    news = headline if repeated else f"{headline}\n{detail}".strip()
    letter = text(LANGUAGE, wording, body=link.body, news=news, **facts)
    send_mail(job.settings, link.address, headline, signed(job, letter))


def signed(job: Job, letter: str) -> str:
    """A ministry hears from many councils, so the last line names the place of this one."""
    with job.office.connect() as connection:
        named = select(outgoing.c.place).where(outgoing.c.place != "")
        place = connection.scalar(named.order_by(outgoing.c.id.desc()).limit(1)) or ""
    return f"{letter} {place}".strip()


OUTBOX = Outbox(mails, "doing.mailing", _send)
MAIL_AGAIN = JobKind("doing.mailing_again", OUTBOX.send_waiting, every=timedelta(minutes=15))
