"""Invites the group's delegates: by e-mail, and on their own page."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct, convert, to_builtins
from sqlalchemy import select

from hub.catalogue import text
from hub.meeting.base import Refused
from hub.web.download import MEDIA_TYPES
from office.kit.form_marks import mark_of
from office.kit.rendering import show
from office.kit.rights.tables import post
from office.kit.search.sources import joined
from office.kit.written import id_in
from office.members.letters import Delivery, Letter, Mailing, letter_job, way_in
from office.members.rules import Delegate, roster_of
from office.official.files import official_pdf
from office.petitions.meetings import papers, records
from office.petitions.meetings.rules import Stage
from office.petitions.meetings.tables import invitations
from office.petitions.meetings.week import helpers
from office.petitions.tables import meetings

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from hub.web.visit import Site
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


def status(connection: Connection, ask: Ask, row: Row[Any]) -> Status:
    roster, last = delegates_of(connection, ask.site, row), _last(connection, row.id)
    if last is None:
        return Status(roster, None, outdated=False)
    mailing, settings = Mailing(LETTERS, row.id), ask.site.doors.settings
    delivery = mailing.delivery(connection, settings, str(last.edition), last.roster)
    return Status(roster, delivery, outdated=last.facts != _facts(row, roster))


def delegates_of(connection: Connection, site: Site, row: Row[Any]) -> list[Delegate]:
    """Return the delegates in office who are of the group, by the session or by a post."""
    session = site.at_hand()
    groups = {one.id for one in session.groups.values() if one.name == row.group}
    lasting = post.c.last_day.is_(None) | (post.c.last_day >= row.day)
    own = set(connection.scalars(select(post.c.person).filter_by(unit=row.unit).where(lasting)))
    own |= {one.id for one in session.people.values() if one.group in groups}
    return [one for one in roster_of(session) if one.id in own]


def invite(c: Change, ask: Ask, row: Row[Any]) -> None:
    """Mail whoever lacks the present edition."""
    sent, settings = publish(c, ask.site, row), ask.site.doors.settings
    to, today = [*sent.roster, *sent.dropped], ask.today
    Mailing(LETTERS, row.id).send(c.connection, settings, str(sent.edition), to, today)


def publish(c: Change, site: Site, row: Row[Any]) -> Invitation:
    """Put a meeting on its delegates' pages. Only a changed one gets a new edition."""
    roster, last = delegates_of(c.connection, site, row), _last(c.connection, row.id)
    facts, sender = _facts(row, roster), papers.sender_of(site)
    if last is None:
        if not roster:
            raise Refused("meetings.nobody_to_invite")
        last = Invitation(1, facts, sender, roster, [])
        c.insert(invitations, id=row.id, **to_builtins(last))
    elif last.facts != facts:
        dropped = [one for one in last.roster if one.id not in {it.id for it in roster}]
        last = Invitation(last.edition + 1, facts, sender, roster, dropped)
        c.update(invitations, row.id, **to_builtins(last))
    return last


def _facts(row: Row[Any], roster: list[Delegate]) -> str:
    told = [row._mapping[name] for name in TOLD]
    return mark_of((told, row.state == Stage.CANCELLED, sorted(one.id for one in roster)))


def _last(connection: Connection, meeting: int) -> Invitation | None:
    found = connection.execute(select(invitations).filter_by(id=meeting)).first()
    return convert(found, Invitation, from_attributes=True) if found else None


def invited_to(connection: Connection, ask: Ask) -> list[Row[Any]]:
    """Return the meetings to come that the visitor is invited to."""
    coming = select(invitations.c.id, invitations.c.roster).join(meetings)
    sent = connection.execute(coming.where(meetings.c.day >= ask.today))
    own = [one.id for one in sent if any(it["id"] == ask.session.person for it in one.roster)]
    return records.where(connection, meetings.c.id.in_(own)) if own else []


def own_page(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        found = invited_to(connection, ask)
    return show(ask, "meetings/own.html", found=found, **helpers(ask))


def own_file(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        found = [one for one in invited_to(connection, ask) if one.id == id_in(ask.path["id"])]
    if not found:
        raise Refused("doors.no_page")
    return papers.as_download(ask, found[0], (papers.INVITATION,))


def _compose(job: Job, letter: Row[Any], language: str) -> Letter | None:
    from office.kit.notices.smtp import Enclosure  # only the worker needs the mail libraries

    with job.office.connect() as connection:
        row, sent = records.read(connection, letter.matter), _last(connection, letter.matter)
        if sent is None or letter.occasion != str(sent.edition):
            return None
        to = next(one for one in (*sent.roster, *sent.dropped) if one.id == letter.person)
        about, dropped = (sent.sender, row, job.now), to in sent.dropped
        event = papers.calendar(connection, job.settings, *about, dropped=dropped)
        paper = papers.invitation(connection, job.settings.language, *about)
    files = [Enclosure(papers.CALENDAR, MEDIA_TYPES["ics"], event)]
    kind = "dropped" if dropped else "off" if row.state == Stage.CANCELLED else "first"
    if kind == "first":
        files.append(Enclosure("giay-moi.pdf", MEDIA_TYPES["pdf"], official_pdf(paper)))
        kind = "changed" if sent.edition > 1 else kind
    told = text(language, f"meetings.mail_{kind}", title=records.title_of(language, row))
    body = (
        text(language, "members.dear", name=to.name),
        f"{told}.",
        "\n".join(papers.facts(language, row)),
        row.note,
        way_in(job.settings, language, records.OWN),
    )
    return Letter(joined(sent.sender.mark, told, records.when_of(row)), body, files)


LETTERS = letter_job("meetings.inviting", _compose)
