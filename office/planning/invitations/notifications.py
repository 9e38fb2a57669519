"""Compares meetings with what was last announced, and tells each person the difference once."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping

from sqlalchemy import select

from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.base import HUB_ACTOR
from hub.meeting.state.meeting import Meeting
from hub.settings import Settings
from hub.web.users import OPEN_SECONDS, Site
from office.kit.changes import Change, change
from office.kit.notices import notify
from office.kit.notices.mail import receiving_mailbox
from office.kit.notices.withdrawal import delete_notices, delete_unread
from office.kit.zalo.consent import person_recipient
from office.kit.zalo.outbox import queue_message
from office.planning.invitations import mail
from office.planning.invitations.paths import MEETINGS, OWN
from office.planning.invitations.queries import (
    get_announcement,
    invitations_to,
    invitees,
    list_invitations,
)
from office.planning.invitations.rules import OUTSIDE_PREFIX, Reply
from office.planning.invitations.tables import (
    Announcement,
    Invitation,
    announcements,
    invitations,
    keys,
)
from office.sessions.meetings.operations import SITTING, host_of
from office.sessions.meetings.rules import GUEST_ROLES

Message = tuple[str, int]  # a notice's key and an invitation's id


def facts_of(meeting: Meeting) -> dict[str, object]:
    """Return what a calendar shows of a meeting."""
    sitting = meeting.sittings[SITTING]
    mark = f"{text('vi', f'doors.mark_{meeting.mark}')} · " if meeting.mark else ""
    return {
        "name": mark + meeting.session.name,
        "starts": sitting.starts,
        "ends": sitting.ends,
        "venue": meeting.session.venue,
        "online": host_of(meeting).online,
    }


def differs(announcement: Announcement, meeting: Meeting) -> bool:
    """Return whether a meeting's name, time or place has changed since it was announced."""
    return any(getattr(announcement, name) != value for name, value in facts_of(meeting).items())


def announce(
    tx: Change, site: Site, meetings: Mapping[int, Meeting], addresses: Mapping[str, str]
) -> None:
    """Bring the invitations to these meetings up to date, and notify those whom that affects.

    `addresses` are the e-mail addresses of new guests, by person.
    """
    can_sign_in = {
        account.person
        for account in accounts.list_accounts(site.auth)
        if account.has_password or account.has_pin
    }
    messages: list[Message] = []
    for number, meeting in meetings.items():
        known = invitations_to(tx.connection, number)
        messages.extend(_update_announcement(tx, number, meeting, known))
        for person in (meeting.people[key] for key in invitees(meeting) if key not in known):
            invitation = tx.insert(
                invitations,
                session=number,
                person=person.id,
                name=person.name,
                by_link=set(person.roles) <= GUEST_ROLES and person.id not in can_sign_in,
                address=addresses.get(person.id) or _last_address(tx, person.id),
            )
            messages.append((mail.NEW, invitation))
    send(tx, site.auth.settings, messages)


def follow_members(site: Site, number: int) -> None:
    """Invite who has joined a meeting through a post, and withdraw the invitations of leavers."""
    meeting = site.sessions.meeting(number, OPEN_SECONDS)
    with change(site.office, ActingUser(HUB_ACTOR, ""), site.now()) as tx:
        if get_announcement(tx.connection, number):  # else its organizer is about to announce it
            announce(tx, site, {number: meeting}, {})


def _last_address(tx: Change, person: str) -> str:
    """Return the address on an outside guest's latest invitation. It is empty for all others."""
    if not person.startswith(OUTSIDE_PREFIX):
        return ""
    query = select(invitations.c.address).filter_by(person=person)
    return tx.connection.scalar(query.order_by(invitations.c.id.desc()).limit(1)) or ""


def _update_announcement(
    tx: Change, number: int, meeting: Meeting, known: Mapping[str, Invitation]
) -> Iterator[Message]:
    """Store a meeting's current facts, and yield the messages for those invited before.

    Invitations are withdrawn or restored as people leave or rejoin the list. A reply is cleared if
    the start has moved, or if the substitute that it named is gone.
    """
    facts = facts_of(meeting) | {"changed_at": tx.now}
    before = get_announcement(tx.connection, number)
    if before is None:
        tx.insert(announcements, session=number, sequence=0, **facts)
        return
    invited = invitees(meeting)
    changed = differs(before, meeting)
    # Those who have left the list, or are back on it after a withdrawal.
    switched = [row for row in known.values() if row.withdrawn == (row.person in invited)]
    if changed or switched:
        tx.update(announcements, before.id, sequence=before.sequence + 1, **facts)
    for row in switched:
        tx.update(invitations, row.id, withdrawn=not row.withdrawn, reply="", note="")
        tx.connection.execute(keys.delete().filter_by(link=row.id))
        _drop_unread(tx, row)
        yield mail.NEW if row.withdrawn else mail.WITHDRAWN, row.id
    represented = {person.represents for person in meeting.people.values()}
    for row in (row for row in known.values() if row.person in invited and not row.withdrawn):
        lacks_substitute = row.reply == Reply.SUBSTITUTE and row.person not in represented
        if lacks_substitute or before.starts != facts["starts"]:
            tx.update(invitations, row.id, reply="", note="")
        if changed:
            _drop_unread(tx, row)
            yield mail.CHANGED, row.id


def _drop_unread(tx: Change, row: Invitation) -> None:
    """Delete an invitee's unread invitations to a meeting, which a newer message replaces."""
    earlier = {(key, f"{OWN}/{row.session}") for key in (mail.NEW, mail.CHANGED)}
    delete_unread(tx.connection, row.person, lambda notice: (notice.key, notice.link) in earlier)


def announce_cancellation(
    tx: Change, settings: Settings, numbers: Iterable[int], reason: str = ""
) -> None:
    """Mark these meetings as cancelled, delete their notices, and notify the invitees."""
    messages: list[Message] = []
    for number in numbers:
        before = get_announcement(tx.connection, number)
        if before is None or before.cancelled:
            continue
        version = {"sequence": before.sequence + 1, "changed_at": tx.now}
        tx.update(announcements, before.id, cancelled=True, reason=reason, **version)
        for home in (MEETINGS, OWN):
            delete_notices(tx.connection, f"{home}/{number}")
        rows = invitations_to(tx.connection, number).values()
        messages.extend((mail.CANCELLED, row.id) for row in rows if not row.withdrawn)
    send(tx, settings, messages)


def send(tx: Change, settings: Settings, messages: Iterable[Message]) -> None:
    """Deliver messages as a notice, by Zalo and by mail.

    Each person gets one notice for a whole series, and none about a past day.
    """
    notices = {invitation: key for key, invitation in messages}
    ahead = announcements.c.ends >= str(localtime(tx.now).date())
    grouped = defaultdict(list)
    for row in list_invitations(tx.connection, invitations.c.id.in_(notices), ahead):
        grouped[row.person, notices[row.invitation]].append(row)
    for (person, key), rows in grouped.items():
        first = rows[0]
        link = OWN if key in mail.ENDED or len(rows) > 1 else f"{OWN}/{first.session}"
        when = mail.format_time(first) + (f" (+{len(rows) - 1})" if len(rows) > 1 else "")
        # An outside guest, or somebody whose post has ended, may have no page left to open.
        has_left = key == mail.WITHDRAWN and tx.by.actor == HUB_ACTOR
        has_left |= key in mail.ENDED and person.startswith(OUTSIDE_PREFIX)
        if person != tx.by.actor and not has_left:
            notify(tx.connection, person, key, tx.now, link=link, name=first.name, when=when)
            occasion = f"{key} {first.invitation} {tx.id}"
            queue_message(tx.connection, person_recipient(person), link, occasion)
        if settings.sends_mail and (first.address or receiving_mailbox(tx.connection, person)):
            mail.post(tx.connection, key, rows, tx.now)
