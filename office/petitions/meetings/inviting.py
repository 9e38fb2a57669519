"""Invites the group's delegates: by e-mail, and on their own page."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from msgspec import Struct, convert, to_builtins
from msgspec.structs import replace
from sqlalchemy import select

from hub.auth import accounts
from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.download import MEDIA_TYPES
from office.kit.council.workspace import (
    COUNCIL_WORK,
    DELEGATION_WORK,
    call_in_workspace,
)
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.notices.sender import Enclosure
from office.kit.rights.actors import covers
from office.kit.rights.tables import post
from office.kit.search.sources import joined
from office.members.mail import Delivery, Letter, Mailing, addresses, letter_job, way_in
from office.members.rules import Delegate, roster_of
from office.official.files import official_pdf
from office.petitions.meetings import papers, store
from office.petitions.meetings.rules import Stage
from office.petitions.meetings.tables import invitations
from office.petitions.tables import meetings
from office.roster.in_office import Mandates
from office.roster.queries import members_on
from office.roster.tables import mandates
from office.session.membership.queries import council_on

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

    from hub.web.requests import PageRequest
    from hub.web.users import Site
    from office.kit.changes import Change
    from office.kit.jobs import Job

TOLD = ("day", "hour", "place", "venue", "online", "link", "note")


class Invitation(Struct, frozen=True):
    edition: int
    facts: str
    sender: papers.Sender
    roster: list[Delegate]
    dropped: list[Delegate]


class Status(Struct, frozen=True):
    """Whom an invitation would go to now, and what became of the last."""

    roster: list[Delegate]
    delivery: Delivery | None  # none: nobody was invited yet
    outdated: bool
    named_leavers: list[str]  # former delegates whose names are typed in the meeting's form


def status(connection: Connection, request: PageRequest, row: Row[Any]) -> Status:
    roster, last = delegates_of(connection, request.site, row), _last(connection, row.id)
    named = _named_leavers(connection, row)
    if last is None:
        return Status(roster, None, outdated=False, named_leavers=named)
    mailing, settings = Mailing(LETTERS, row.id), request.site.auth.settings
    delivery = mailing.delivery(connection, settings, str(last.edition), last.roster)
    return Status(roster, delivery, last.facts != _facts(row, roster), named)


def _named_leavers(connection: Connection, row: Row[Any]) -> list[str]:
    if not row.delegates or row.workspace == DELEGATION_WORK:
        return []
    names = select(mandates.c.name)
    former = names.where(mandates.c.last_day < row.day).except_(
        names.where(covers(mandates, row.day))
    )
    typed = {name.strip() for name in re.split("[,;]", row.delegates)}
    return sorted(
        name for name in connection.scalars(former) if any(one.endswith(name) for one in typed)
    )


def delegates_of(connection: Connection, site: Site, row: Row[Any]) -> list[Delegate]:
    """Return the delegates in office who are of the group, by the session or by a post."""
    if row.workspace == DELEGATION_WORK:
        names = accounts.names(site.auth)
        people = (member.person for member in members_on(connection, row.unit, row.day))
        return [
            Delegate(id=one, name=names[one], listed=names[one]) for one in people if one in names
        ]
    session = council_on(connection, site, row.day)
    groups = {group.id for group in session.groups.values() if group.name == row.group}
    lasting = covers(post, row.day)
    own = set(connection.scalars(select(post.c.person).filter_by(unit=row.unit).where(lasting)))
    own |= {person.id for person in session.people.values() if person.group in groups}
    return [delegate for delegate in roster_of(session) if delegate.id in own]


def invite(tx: Change, request: PageRequest, row: Row[Any]) -> None:
    """Mail whoever lacks the present edition."""
    sent, settings = publish(tx, request.site, row), request.site.auth.settings
    to, today = [*sent.roster, *sent.dropped], request.today
    mailing = Mailing(LETTERS, row.id, _delegate_path(row))
    mailing.send(tx.connection, settings, str(sent.edition), to, today)


def _delegate_path(row: Row[Any]) -> str:
    return store.OWN if row.workspace == COUNCIL_WORK else f"{store.PATH}/{row.id}"


def publish(tx: Change, site: Site, row: Row[Any]) -> Invitation:
    """Put a meeting on its delegates' pages. Only a changed one gets a new edition."""
    roster, last = delegates_of(tx.connection, site, row), _last(tx.connection, row.id)
    facts, sender = _facts(row, roster), papers.sender_of(site)
    if last is None:
        if not roster:
            raise UserError("meetings.nobody_to_invite")
        last = Invitation(1, facts, sender, roster, [])
        tx.insert(invitations, id=row.id, **to_builtins(last))
    elif last.facts != facts:
        dropped = [
            delegate
            for delegate in last.roster
            if delegate.id not in {entry.id for entry in roster}
        ]
        last = Invitation(last.edition + 1, facts, sender, roster, dropped)
        tx.update(invitations, row.id, **to_builtins(last))
    return last


def _facts(row: Row[Any], roster: list[Delegate]) -> str:
    told = [row._mapping[name] for name in TOLD]
    told += [row.ends] if row.ends else []  # so that invitations without one stay current
    return fingerprint_of(
        (told, row.state == Stage.CANCELLED, sorted(delegate.id for delegate in roster))
    )


def _last(connection: Connection, meeting: int) -> Invitation | None:
    """Return the last invitation, without those who are out of office on the meeting's day."""
    row = connection.execute(select(invitations).filter_by(id=meeting)).first()
    if row is None:
        return None
    sent, held = convert(row, Invitation, from_attributes=True), store.read(connection, meeting)
    gone = leavers(connection, held, [delegate.id for delegate in sent.roster])
    return replace(sent, roster=[one for one in sent.roster if one.id not in gone])


def leavers(connection: Connection, row: Row[Any], invited: list[str]) -> set[str]:
    """Return those of a meeting's invited people who are out of office on its day."""
    if row.workspace == DELEGATION_WORK:
        members = members_on(connection, row.unit, row.day)
        return set(invited) - {member.person for member in members}
    return Mandates(connection).former(invited, row.day)


def invited_to(connection: Connection, request: PageRequest) -> list[Row[Any]]:
    """Return the meetings to come that the visitor is invited to."""
    coming = select(invitations.c.id, invitations.c.roster).join(meetings)
    sent = connection.execute(coming.where(meetings.c.day >= request.today))
    person = request.session.person
    own = [row.id for row in sent if any(entry["id"] == person for entry in row.roster)]
    rows = store.of_both_bodies(connection, meetings.c.id.in_(own)) if own else []
    return [row for row in rows if not leavers(connection, row, [person])]


def is_invited(connection: Connection, meeting: int, person: str) -> bool:
    sent = _last(connection, meeting)
    return sent is not None and any(delegate.id == person for delegate in sent.roster)


def get_own_meeting(connection: Connection, request: PageRequest) -> Row[Any]:
    meeting = parse_id(request.path["id"])
    if not is_invited(connection, meeting, request.session.person):
        raise NotFound
    return store.read(connection, meeting)


def _compose(job: Job, letter: Row[Any], language: str) -> Letter | None:
    with job.office.connect() as connection:
        row, sent = store.read(connection, letter.matter), _last(connection, letter.matter)
        if sent is None or letter.occasion != str(sent.edition):
            return None
        if letter.day <= row.day < localtime(job.now).date():  # it took place meanwhile
            return None
        to = next((one for one in (*sent.roster, *sent.dropped) if one.id == letter.person), None)
        if to is None:  # they have left while it waited
            return None
        about, dropped = (sent.sender, row, job.now), to in sent.dropped
        address = addresses(connection).get(to.id, "")
        event = papers.calendar(connection, job.settings, *about, dropped=dropped, attendee=address)
        paper = call_in_workspace(row.workspace, papers.invitation, connection, *about)
    files = [Enclosure(papers.CALENDAR, MEDIA_TYPES["ics"], event)]
    kind = "dropped" if dropped else "off" if row.state == Stage.CANCELLED else "first"
    if kind == "first":
        files.append(Enclosure("giay-moi.pdf", MEDIA_TYPES["pdf"], official_pdf(paper)))
        kind = "changed" if sent.edition > 1 else kind
    message = text(language, f"meetings.mail_{kind}", title=store.title_of(language, row))
    body = (
        text(language, "members.dear", name=to.name),
        f"{message}.",
        "\n".join(papers.facts(language, row)),
        row.note,
        way_in(job.settings, language, _delegate_path(row)),
    )
    return Letter(joined(sent.sender.mark, message, store.when_of(row)), body, files)


LETTERS = letter_job("meetings.inviting", _compose)
