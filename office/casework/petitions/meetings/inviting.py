"""Invites a group's delegates to a meeting with voters: by e-mail, and on their own page.

`dropped` are those whom the edition before invited and this one does not.
"""

import re

from msgspec import Struct, convert, to_builtins
from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.auth import accounts
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.download import MEDIA_TYPES
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.casework.petitions.meetings import papers, store
from office.casework.petitions.meetings.rules import Stage
from office.casework.petitions.meetings.store import MeetingWithGroup
from office.casework.petitions.meetings.tables import invitations
from office.casework.petitions.tables import VoterMeeting, meetings
from office.council.roster.in_office import Mandates
from office.council.roster.queries import members_on
from office.council.roster.tables import mandates
from office.kit.changes import Change
from office.kit.council.workspace import (
    COUNCIL_WORK,
    DELEGATION_WORK,
    call_in_workspace,
)
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.jobs import Job
from office.kit.notices.sender import Enclosure
from office.kit.rights.actors import covers
from office.kit.rights.tables import post
from office.kit.search.sources import joined
from office.sessions.members.mail import Delivery, Letter, Mailing, addresses, letter_job, way_in
from office.sessions.members.rules import Delegate, roster_of
from office.sessions.members.tables import QueuedLetter
from office.sessions.session.membership.queries import council_on
from office.text.official.files import official_pdf

ANNOUNCED_COLUMNS = ("day", "hour", "place", "venue", "online", "link", "note")


class Invitation(Struct, frozen=True):
    """The last edition of a meeting's invitation. `facts` is the fingerprint of what it said."""

    edition: int
    facts: str
    sender: papers.Sender
    roster: list[Delegate]
    dropped: list[Delegate]


class InvitationStatus(Struct, frozen=True):
    roster: list[Delegate]
    delivery: Delivery | None  # none: nobody was invited yet
    outdated: bool
    named_leavers: list[str]  # former delegates whose names are typed in the meeting's form


def status(request: PageRequest, meeting: MeetingWithGroup) -> InvitationStatus:
    roster, last = (
        delegates_of(request.db, request.site, meeting),
        _last_invitation(request.db, meeting.id),
    )
    named = _named_leavers(request.db, meeting)
    if last is None:
        return InvitationStatus(roster, None, outdated=False, named_leavers=named)
    mailing, settings = Mailing(LETTERS, meeting.id), request.site.auth.settings
    delivery = mailing.delivery(request.db, settings, str(last.edition), last.roster)
    return InvitationStatus(roster, delivery, last.facts != _fingerprint(meeting, roster), named)


def _named_leavers(connection: Connection, meeting: VoterMeeting) -> list[str]:
    if not meeting.delegates or meeting.workspace == DELEGATION_WORK:
        return []
    names = select(mandates.c.name)
    former = names.where(mandates.c.last_day < meeting.day).except_(
        names.where(covers(mandates, meeting.day))
    )
    typed = {name.strip() for name in re.split("[,;]", meeting.delegates)}
    return sorted(
        name
        for name in connection.scalars(former)
        if any(written.endswith(name) for written in typed)
    )


def delegates_of(connection: Connection, site: Site, meeting: MeetingWithGroup) -> list[Delegate]:
    """Return the delegates to invite: the members of the meeting's group on its day.

    A council's delegate is a member if the session's roster says so, or by holding a post in the
    group.
    """
    if meeting.workspace == DELEGATION_WORK:
        names = accounts.names(site.auth)
        people = (
            member.person for member in members_on(connection, meeting.unit or 0, meeting.day)
        )
        return [Delegate(id=id, name=names[id], listed=names[id]) for id in people if id in names]
    session = council_on(connection, site, meeting.day)
    groups = {group.id for group in session.groups.values() if group.name == meeting.group}
    lasting = covers(post, meeting.day)
    members = set(
        connection.scalars(select(post.c.person).filter_by(unit=meeting.unit).where(lasting))
    )
    members |= {person.id for person in session.people.values() if person.group in groups}
    return [delegate for delegate in roster_of(session) if delegate.id in members]


def invite(tx: Change, request: PageRequest, meeting: MeetingWithGroup) -> None:
    """Publish the invitation, and mail it to those who have not had this edition."""
    sent, settings = publish(tx, request.site, meeting), request.site.auth.settings
    to, today = [*sent.roster, *sent.dropped], request.today
    mailing = Mailing(LETTERS, meeting.id, _delegate_path(meeting))
    mailing.send(tx.connection, settings, str(sent.edition), to, today)


def _delegate_path(meeting: VoterMeeting) -> str:
    return store.OWN if meeting.workspace == COUNCIL_WORK else f"{store.PATH}/{meeting.id}"


def publish(tx: Change, site: Site, meeting: MeetingWithGroup) -> Invitation:
    """Put a meeting on its delegates' pages. Only a changed one gets a new edition."""
    roster, last = (
        delegates_of(tx.connection, site, meeting),
        _last_invitation(tx.connection, meeting.id),
    )
    facts, sender = _fingerprint(meeting, roster), papers.sender_of(site)
    if last is None:
        if not roster:
            raise UserError("meetings.nobody_to_invite")
        last = Invitation(1, facts, sender, roster, [])
        tx.insert(invitations, id=meeting.id, **to_builtins(last))
    elif last.facts != facts:
        dropped = [
            delegate
            for delegate in last.roster
            if delegate.id not in {entry.id for entry in roster}
        ]
        last = Invitation(last.edition + 1, facts, sender, roster, dropped)
        tx.update(invitations, meeting.id, **to_builtins(last))
    return last


def _fingerprint(meeting: VoterMeeting, roster: list[Delegate]) -> str:
    details = [getattr(meeting, name) for name in ANNOUNCED_COLUMNS]
    details += (
        [meeting.ends] if meeting.ends else []
    )  # so that invitations without one stay current
    return fingerprint_of(
        (details, meeting.state == Stage.CANCELLED, sorted(delegate.id for delegate in roster))
    )


def _last_invitation(connection: Connection, meeting: int) -> Invitation | None:
    """Return the last invitation, without those who are out of office on the meeting's day."""
    row = connection.execute(select(invitations).filter_by(id=meeting)).first()
    if row is None:
        return None
    sent, held = convert(row, Invitation, from_attributes=True), store.read(connection, meeting)
    gone = leavers(connection, held, [delegate.id for delegate in sent.roster])
    return replace(sent, roster=[delegate for delegate in sent.roster if delegate.id not in gone])


def leavers(connection: Connection, meeting: VoterMeeting, invited: list[str]) -> set[str]:
    """Return those of a meeting's invited people who are out of office on its day."""
    if meeting.workspace == DELEGATION_WORK:
        members = members_on(connection, meeting.unit or 0, meeting.day)
        return set(invited) - {member.person for member in members}
    return Mandates(connection).former(invited, meeting.day)


def invited_to(connection: Connection, request: PageRequest) -> list[MeetingWithGroup]:
    coming = select(invitations.c.id, invitations.c.roster).join(meetings)
    sent = connection.execute(coming.where(meetings.c.day >= request.today))
    person = request.session.person
    ids = [row.id for row in sent if any(entry["id"] == person for entry in row.roster)]
    rows = store.list_in_any_workspace(connection, meetings.c.id.in_(ids)) if ids else []
    return [row for row in rows if not leavers(connection, row, [person])]


def is_invited(connection: Connection, meeting: int, person: str) -> bool:
    sent = _last_invitation(connection, meeting)
    return sent is not None and any(delegate.id == person for delegate in sent.roster)


def get_own_meeting(request: PageRequest) -> MeetingWithGroup:
    meeting = parse_id(request.path["id"])
    if not is_invited(request.db, meeting, request.session.person):
        raise NotFound
    return store.read(request.db, meeting)


def _compose(job: Job, letter: QueuedLetter, language: str) -> Letter | None:
    """Write a queued invitation, change or cancellation. Return None if it is outdated.

    The letter's `matter` is the meeting's id, and its `occasion` is the edition.
    """
    with job.office.connect() as connection:
        meeting, sent = (
            store.read(connection, letter.matter),
            _last_invitation(connection, letter.matter),
        )
        if sent is None or letter.occasion != str(sent.edition):
            return None
        if letter.day <= meeting.day < localtime(job.now).date():  # it took place meanwhile
            return None
        to = next(
            (
                delegate
                for delegate in (*sent.roster, *sent.dropped)
                if delegate.id == letter.person
            ),
            None,
        )
        if to is None:  # they have left while it waited
            return None
        about, dropped = (sent.sender, meeting, job.now), to in sent.dropped
        address = addresses(connection).get(to.id, "")
        event = papers.calendar(connection, job.settings, *about, dropped=dropped, attendee=address)
        paper = call_in_workspace(meeting.workspace, papers.invitation, connection, *about)
    files = [Enclosure(papers.CALENDAR, MEDIA_TYPES["ics"], event)]
    kind = "dropped" if dropped else "off" if meeting.state == Stage.CANCELLED else "first"
    if kind == "first":
        files.append(Enclosure("giay-moi.pdf", MEDIA_TYPES["pdf"], official_pdf(paper)))
        kind = "changed" if sent.edition > 1 else kind
    message = text(language, f"meetings.mail_{kind}", title=store.title_of(language, meeting))
    body = (
        text(language, "members.dear", name=to.name),
        f"{message}.",
        "\n".join(papers.facts(language, meeting)),
        meeting.note,
        way_in(job.settings, language, _delegate_path(meeting)),
    )
    return Letter(joined(sent.sender.mark, message, store.when_of(meeting)), body, files)


LETTERS = letter_job("meetings.inviting", _compose)
