"""One mail a day for an address that holds links, with all its reminders in it."""

from __future__ import annotations

from contextlib import ExitStack
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db.engine import write
from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import SECOND, Refused
from office.kit.notices.outbox import LANGUAGE, Outbox, fresh_key
from office.kit.notices.rules import mail_time
from office.kit.notices.wording import lines_of
from office.kit.tables.cells import written
from office.tasks.doing.links import KEYS
from office.tasks.doing.mailing import signed
from office.tasks.doing.tables import links
from office.tasks.records import IS_OPEN
from office.tasks.reminders.tables import mails
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, Row

    from office.kit.jobs import Job

MOST = 100  # in one mail


def post(connection: Connection, link: int, key: str, facts: Mapping[str, Any], now: int) -> None:
    """Keep a reminder for the next morning's mail."""
    row = {"link": link, "key": key, "facts": dict(facts), "at": now, "next_at": _morning(now)}
    connection.execute(mails.insert().values(row))


def _morning(now: int) -> int:
    return int(mail_time(hall_time(now), None).timestamp()) * SECOND


def _send(job: Job, mail: Row[Any]) -> None:
    """Send a reminder with all that wait for its address; of each task, the latest."""
    from office.kit.notices.smtp import send_mail  # only the worker needs the mail libraries

    with job.office.connect() as connection:
        link = connection.execute(select(links).filter_by(id=mail.link)).one()
        waiting = [it for it in _still_true(connection, link) if _morning(it.at) <= job.now][:MOST]
    if not waiting:
        raise Refused("doing.mail_outdated")
    latest, lines, until = {it.link: it for it in waiting}, [], ""
    with ExitStack() as keys:
        for one in latest.values():
            key = keys.enter_context(fresh_key(job, KEYS, one.link))
            lines.append(f"{lines_of(one, LANGUAGE)[0]}\n{key['url']}")
            until = key["until"]
        news = "\n\n".join(lines)
        letter = text(LANGUAGE, "reminders.mail_text", body=link.body, news=news, until=until)
        subject = text(LANGUAGE, "reminders.mail_subject", count=len(lines))
        send_mail(job.settings, link.address, subject, signed(job, letter))
    with write(job.office) as connection:
        sent = mails.update().where(mails.c.id.in_([it.id for it in waiting]))
        connection.execute(sent.values(next_at=None, sent_at=job.now, failure=""))


def _still_true(connection: Connection, link: Row[Any]) -> list[Row[Any]]:
    """A task may have ended, changed hands or got more time while its reminder waited."""
    held = (tasks.c.id == links.c.task) & (tasks.c.body == links.c.body)
    found = select(mails, tasks.c.due).join_from(mails, links).join(tasks, held)
    found = found.where(links.c.address == link.address, links.c.body == link.body, IS_OPEN)
    found = found.where(mails.c.next_at.is_not(None), links.c.revoked_at.is_(None))
    rows = connection.execute(found.order_by(tasks.c.due, mails.c.id))
    return [it for it in rows if it.facts["day"] == written(it.due)]


OUTBOX = Outbox(mails, "reminders.reminding", _send)  # emptied by that one job, never by two
