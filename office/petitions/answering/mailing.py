"""Mails to bodies without an account. They wait in a table until the mail server takes them."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db.engine import write
from hub.auth.audit import By
from hub.auth.doors import DAY, MINUTE
from hub.catalogue import LANGUAGES, text
from hub.clock import hall_time
from hub.meeting.base import HUB_ACTOR, Refused
from hub.web.rendering import reason
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, Retry, enqueue
from office.kit.notices.wording import lines_of
from office.kit.tables.cells import written
from office.outgoing.sending import Delivery, deliveries_of, note_delivery
from office.outgoing.tables import outgoing
from office.petitions.answering import links as linking
from office.petitions.answering.tables import links, mails

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, Row

AGAIN_AFTER = 10 * MINUTE
TRIED_FOR = 30 * DAY
LANGUAGE = LANGUAGES[0]
ANNULLED = "answering.notice_annulled"


def post(connection: Connection, link: int, key: str, facts: Mapping[str, Any], now: int) -> None:
    """Have a notice mailed with a new key to a link, in the caller's transaction."""
    row = {"link": link, "key": key, "facts": dict(facts), "at": now, "next_at": 0}
    connection.execute(mails.insert().values(row))
    with suppress(Refused):  # with a full queue it goes out beside the reminders
        enqueue(connection, MAIL)


def post_annulment(connection: Connection, paper: int, facts: Mapping[str, Any], now: int) -> None:
    """Write to the addresses that a mail about this letter has reached."""
    reached = select(mails.c.link).where(mails.c.sent_at.is_not(None))
    theirs = select(links.c.id).filter_by(paper=paper, revoked_at=None)
    for link in connection.scalars(theirs.where(links.c.id.in_(reached))).all():
        post(connection, link, ANNULLED, facts, now)


def send_waiting(job: Job) -> None:
    """Send oldest first, until none waits or the server does not answer."""
    while mail := _claim(job):
        job.progress(0, 1)
        try:
            (_send_annulment if mail.key == ANNULLED else _send)(job, mail)
            _note(job, mail, next_at=None, sent_at=job.now, failure="")
        except Refused as refusal:
            passing = isinstance(refusal, Retry) or not job.settings.sends_mail
            again = job.now + AGAIN_AFTER if passing and job.now < mail.at + TRIED_FOR else None
            _note(job, mail, next_at=again, failure=reason(LANGUAGE, refusal))
            if refusal.reason == "notices.mail_unreachable":
                return


def _claim(job: Job) -> Row[Any] | None:
    """Take the next mail, so that another worker passes over it."""
    due = select(mails).where(mails.c.next_at <= job.now).order_by(mails.c.id).limit(1)
    with write(job.office) as connection:
        if mail := connection.execute(due).first():
            later = job.now + AGAIN_AFTER
            connection.execute(mails.update().filter_by(id=mail.id).values(next_at=later))
        return mail


def _note(job: Job, mail: Row[Any], **values: object) -> None:
    with write(job.office) as connection:
        connection.execute(mails.update().filter_by(id=mail.id).values(values))


def _send_annulment(job: Job, mail: Row[Any]) -> None:
    from office.kit.notices.smtp import send_mail

    with job.office.connect() as connection:
        link = connection.execute(select(links).filter_by(id=mail.link)).one()
    news = lines_of(mail, LANGUAGE)[0]
    letter = text(LANGUAGE, "answering.mail_annulled", body=link.body, news=news)
    send_mail(job.settings, link.address, news, _signed(job, link.paper, letter))


def _send(job: Job, mail: Row[Any]) -> None:
    from office.kit.notices.smtp import send_mail  # only the worker needs the mail libraries

    with write(job.office) as connection:
        if not (found := linking.open_links(connection, links.c.id == mail.link)):
            raise Refused("answering.link_closed")
        link, key = found[0], linking.new_key(connection, mail.link, job.now)
    headline, detail = lines_of(mail, LANGUAGE)
    facts = {"body": link.body, "number": link.notation, "url": linking.url_of(job.settings, key)}
    until = written(hall_time(job.now + linking.DAYS * DAY).date())
    news = "\n".join(filter(None, (headline, detail)))
    letter = text(LANGUAGE, "answering.mail_text", news=news, until=until, **facts)
    try:
        send_mail(job.settings, link.address, headline, _signed(job, link.paper, letter))
    except Refused:
        with write(job.office) as connection:
            linking.drop_key(connection, key)
        raise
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


MAIL = JobKind("answering.mailing", send_waiting, quiet=True)
