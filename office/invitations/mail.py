"""Mails invitations, changes and cancellations. A mail says what holds when it is sent."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, Row

from db.engine import write
from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.base import SECOND, UserError
from hub.meeting.rules.day_count import HALL_ZONE
from hub.web.download import MEDIA_TYPES
from office.invitations.calendar_file import calendar_file, format_place
from office.invitations.paths import LINKED, OWN
from office.invitations.queries import INVITED
from office.invitations.tables import invitations, keys, mails
from office.kit.jobs import Job
from office.kit.link_keys import LinkKeys
from office.kit.notices.mail import receiving_mailbox
from office.kit.notices.outbox import Outbox
from office.kit.notices.sender import Enclosure, deliver_mail
from office.kit.rendering import format_iso_date, hours
from office.kit.zalo.outbox import announce_mail

NEW = "invitations.notice_new"
CHANGED = "invitations.notice_changed"
CANCELLED = "invitations.notice_cancelled"
WITHDRAWN = "invitations.notice_withdrawn"
ENDED = (CANCELLED, WITHDRAWN)
KEYS = LinkKeys(keys, LINKED)


def format_time(row: Row[Any]) -> str:
    return f"{hours(row.starts, row.ends)}, {format_iso_date(row.starts)}"


def new_key(connection: Connection, row: Row[Any], now: int) -> str:
    """Make a guest's key. Its days count from the meeting, which may be a year away."""
    starts = datetime.fromisoformat(row.starts).replace(tzinfo=HALL_ZONE)
    return KEYS.new(connection, row.invitation, max(now, int(starts.timestamp()) * SECOND))


def has_own_mail(connection: Connection, notice: Row[Any], now: int) -> bool:
    """Keep these notices out of the daily mail."""
    return notice.key in (NEW, CHANGED, *ENDED)


def _send(job: Job, mail: Row[Any]) -> None:
    ended = mail.key in ENDED
    with write(job.office) as connection:
        rows = [
            row
            for row in connection.execute(INVITED.where(invitations.c.id.in_(mail.facts["ids"])))
            if (row.cancelled or row.withdrawn) == ended
            and row.ends >= str(localtime(job.now).date())
        ]
        if not rows:
            return
        box = receiving_mailbox(connection, rows[0].person)
        address = rows[0].address or (box.address if box else "")
        if not address:
            raise UserError("members.no_address")
        linked = (row for row in rows if row.by_link and not ended)
        made = {row.session: new_key(connection, row, job.now) for row in linked}
    language = box.language if box else job.settings.language
    subject = text(language, mail.key, name=rows[0].name, when=format_time(rows[0]))
    paragraphs = [text(language, "invitations.dear", name=rows[0].invitee), subject]
    paragraphs += [_describe(job, language, row, made.get(row.session)) for row in rows]
    paragraphs.append(text(language, "invitations.mail_ended" if ended else "invitations.mail_how"))
    # A cancellation names one event (RFC 5546, 3.2.5).
    groups = [[row] for row in rows] if ended else [rows]
    files = [_enclosure(job, group, address) for group in groups]
    try:
        deliver_mail(job, address, subject, "\n\n".join(paragraphs), files)
    except UserError:
        with write(job.office) as connection:
            for key in made.values():
                KEYS.drop(connection, key)
        raise
    if rows[0].by_link:
        announce_mail(job, address)


def _describe(job: Job, language: str, row: Row[Any], key: str | None) -> str:
    facts = f"{format_time(row)} · {format_place(language, row.venue, row.online)}"
    if row.cancelled or row.withdrawn:
        return f"{facts}\n{row.reason}".strip()
    own = f"{job.settings.public_origins[0]}{OWN}/{row.session}"
    return f"{facts}\n{KEYS.url(job.settings, key) if key else own}"


def _enclosure(job: Job, rows: Sequence[Row[Any]], address: str) -> Enclosure:
    content = calendar_file(job.settings, rows, address if len(rows) == 1 else "")
    return Enclosure(f"lich-hop-{rows[0].starts[:10]}.ics", MEDIA_TYPES["ics"], content)


OUTBOX = Outbox(mails, "invitations.sending", _send)
RETRY = OUTBOX.retry_job("invitations.retrying", minutes=10)
