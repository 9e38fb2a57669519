"""Mails invitations, changes and cancellations. A mail says what holds when it is sent.

A notice is one of the four kinds of message below, named by the key of its text. The key of a
guest's link is something else: the secret that opens their invitation without signing in.
"""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, Row

from db.engine import write
from hub.auth.service import DAY
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.rules.day_count import HALL_ZONE
from hub.web.download import MEDIA_TYPES
from office.kit.database.records import Record
from office.kit.jobs import Job
from office.kit.link_keys import LinkKeys
from office.kit.notices.mail import receiving_mailbox
from office.kit.notices.outbox import Outbox
from office.kit.notices.readers import can_follow_links
from office.kit.notices.sender import UNCONFIRMED, Enclosure, deliver_mail
from office.kit.notices.tables import Notice
from office.kit.rendering import format_iso_date, hours
from office.kit.zalo.outbox import announce_mail
from office.planning.invitations.calendar_file import calendar_file, format_place
from office.planning.invitations.paths import LINKED, OWN
from office.planning.invitations.queries import InvitationDetails, list_invitations
from office.planning.invitations.tables import invitations, keys, mails

NEW = "invitations.notice_new"
CHANGED = "invitations.notice_changed"
CANCELLED = "invitations.notice_cancelled"
WITHDRAWN = "invitations.notice_withdrawn"
ENDED = (CANCELLED, WITHDRAWN)
KEYS = LinkKeys(keys, LINKED)
SERIES_LEAD = 28 * DAY  # also in the text `invitations.mail_series`


class _QueuedMail(Record, frozen=True):
    key: str  # the kind of notice
    facts: dict[str, list[int]]  # "ids" has the ids of the invitations that it is about


def format_time(invitation: InvitationDetails) -> str:
    return f"{hours(invitation.starts, invitation.ends)}, {format_iso_date(invitation.starts)}"


def new_key(connection: Connection, invitation: InvitationDetails, now: int) -> str:
    """Create the key for a guest's link.

    Its lifetime counts from the meeting, which may be a year away.
    """
    return KEYS.new(connection, invitation.invitation, max(now, _start_of(invitation)))


def _start_of(invitation: InvitationDetails) -> int:
    return (
        int(datetime.fromisoformat(invitation.starts).replace(tzinfo=HALL_ZONE).timestamp())
        * SECOND
    )


def post(connection: Connection, key: str, rows: Sequence[InvitationDetails], now: int) -> None:
    """Queue one person's mails about one or more meetings. `key` names the kind of notice.

    The first mail names all meetings, but a calendar takes only one event from a mail. So each
    further meeting gets its own mail shortly before it. Sending a whole series at once could use up
    the mailbox's daily limit.
    """
    ids = [row.invitation for row in rows]
    early = mails.delete().where(mails.c.link.in_(ids), mails.c.at > now, mails.c.next_at > now)
    unsent = set(connection.scalars(early.returning(mails.c.link)))
    OUTBOX.post(connection, ids[0], key, {"ids": ids}, now)
    for row in rows[1:]:
        facts = {"ids": [row.invitation]}
        if key != NEW and row.invitation not in unsent:
            OUTBOX.post(connection, row.invitation, key, facts, now)
        elif key not in ENDED:
            due = _start_of(row) - SERIES_LEAD
            OUTBOX.post(connection, row.invitation, NEW, facts, now, not_before=due)


def has_own_mail(connection: Connection, notice: Notice, now: int) -> bool:
    """Return whether a notice is mailed by this module, and so stays out of the daily mail."""
    return notice.key in (NEW, CHANGED, *ENDED)


def _send(job: Job, queued: Row[Any]) -> None:
    """Send a queued mail about those of its invitations to which it still applies."""
    mail = _QueuedMail.from_row(queued)
    ended = mail.key in ENDED
    with write(job.office) as connection:
        rows = [
            row
            for row in list_invitations(connection, invitations.c.id.in_(mail.facts["ids"]))
            if row.has_ended == ended and row.ends >= str(localtime(job.now).date())
        ]
        if not rows:
            return
        mailbox = receiving_mailbox(connection, rows[0].person)
        address = rows[0].address or (mailbox.address if mailbox else "")
        if not address:
            raise UserError("members.no_address")
        has_page = rows[0].by_link or can_follow_links(
            connection, job.settings, rows[0].person, job.now
        )
        linked = (row for row in rows if row.by_link and not ended)
        new_keys = {row.session: new_key(connection, row, job.now) for row in linked}
    language = mailbox.language if mailbox else job.settings.language
    subject = text(language, mail.key, name=rows[0].name, when=format_time(rows[0]))
    paragraphs = [text(language, "invitations.dear", name=rows[0].invitee), subject]
    for row in rows:
        link = _link(job, row, new_keys.get(row.session)) if has_page else ""
        paragraphs.append(_describe(language, row, link))
    how = "invitations.mail_how" if has_page else "invitations.mail_no_page"
    paragraphs.append(text(language, "invitations.mail_ended" if ended else how))
    if rows[1:] and mail.key == NEW:
        paragraphs.append(text(language, "invitations.mail_series"))
    files = [
        Enclosure(
            "lich-hop.ics",
            MEDIA_TYPES["ics"],
            calendar_file(job.office, job.settings, rows[:1], address),
        )
    ]
    try:
        deliver_mail(job, address, subject, "\n\n".join(paragraphs), files)
    except UserError as error:
        if error.reason == UNCONFIRMED:  # it may have arrived
            raise
        with write(job.office) as connection:
            for key in new_keys.values():
                KEYS.drop(connection, key)
        raise
    if rows[0].by_link:
        announce_mail(job, address)


def _link(job: Job, invitation: InvitationDetails, key: str | None) -> str:
    """Return a guest's link if there is a key, or else the invitee's own page."""
    if key:
        return KEYS.url(job.settings, key)
    return f"{job.settings.public_origins[0]}{OWN}/{invitation.session}"


def _describe(language: str, invitation: InvitationDetails, link: str) -> str:
    """Return a mail's paragraph on one meeting: time, place, and its link or why it is off."""
    facts = (
        f"{format_time(invitation)} · {format_place(language, invitation.venue, invitation.online)}"
    )
    return f"{facts}\n{invitation.reason if invitation.has_ended else link}".strip()


OUTBOX = Outbox(mails, "invitations.sending", _send)
RETRY = OUTBOX.retry_job("invitations.retrying", minutes=10)
