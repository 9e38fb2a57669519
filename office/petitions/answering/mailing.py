"""Mails to bodies without an account."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.auth.audit import By
from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import HUB_ACTOR, Refused
from office.kit.changes import change
from office.kit.notices.outbox import LANGUAGE, Outbox, fresh_key
from office.kit.notices.wording import lines_of
from office.outgoing.sending import Delivery, deliveries_of, note_delivery
from office.outgoing.tables import outgoing
from office.petitions.answering import links as linking
from office.petitions.answering.tables import links, mails

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, Row

    from office.kit.jobs import Job

ANNULLED = "answering.notice_annulled"


def post_annulment(connection: Connection, paper: int, facts: Mapping[str, Any], now: int) -> None:
    """Write to the addresses that a mail about this letter has reached."""
    reached = select(mails.c.link).where(mails.c.sent_at.is_not(None))
    theirs = select(links.c.id).filter_by(paper=paper, revoked_at=None)
    for link in connection.scalars(theirs.where(links.c.id.in_(reached))).all():
        post(connection, link, ANNULLED, facts, now)


def _send(job: Job, mail: Row[Any]) -> None:
    (_send_annulment if mail.key == ANNULLED else _send_link)(job, mail)


def _send_annulment(job: Job, mail: Row[Any]) -> None:
    from office.kit.notices.smtp import send_mail

    with job.office.connect() as connection:
        link = connection.execute(select(links).filter_by(id=mail.link)).one()
    news = lines_of(mail, LANGUAGE)[0]
    letter = text(LANGUAGE, "answering.mail_annulled", body=link.body, news=news)
    send_mail(job.settings, link.address, news, _signed(job, link.paper, letter))


def _send_link(job: Job, mail: Row[Any]) -> None:
    from office.kit.notices.smtp import send_mail  # only the worker needs the mail libraries

    with job.office.connect() as connection:
        if not (found := linking.open_links(connection, links.c.id == mail.link)):
            raise Refused("answering.link_closed")
    link, (headline, detail) = found[0], lines_of(mail, LANGUAGE)
    news = "\n".join(filter(None, (headline, detail)))
    facts = {"body": link.body, "number": link.notation, "news": news}
    with fresh_key(job, linking.KEYS, link.id) as key:
        letter = text(LANGUAGE, "answering.mail_text", **facts, **key)
        send_mail(job.settings, link.address, headline, _signed(job, link.paper, letter))
    _note_delivered(job, link.paper)


def _signed(job: Job, paper: int, letter: str) -> str:
    """A ministry hears from many councils, so the last line names the place of the paper."""
    with job.office.connect() as connection:
        place = connection.scalar(select(outgoing.c.place).filter_by(id=paper))
    return f"{letter} {place}" if place else letter


def _note_delivered(job: Job, paper: int) -> None:
    """The link opens the letter, so its addressee, the first recipient, has been sent it."""
    with job.office.connect() as connection:
        copies = deliveries_of(connection, [paper])[paper]
    if copies and copies[0].state == Delivery.UNSENT:
        with change(job.office, By(HUB_ACTOR, ""), job.now) as c:
            note_delivery(c, copies[0], Delivery.SENT, hall_time(job.now).date(), copies[0].remark)


OUTBOX = Outbox(mails, "answering.mailing", _send)
MAIL, post, send_waiting = OUTBOX.job, OUTBOX.post, OUTBOX.send_waiting
