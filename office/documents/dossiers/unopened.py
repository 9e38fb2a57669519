"""Who has not opened a version, by delegate group, and the reminder to them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.auth.doors import MINUTE
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.documents.dossiers import paths
from office.documents.dossiers.audience import audience_of, by_group, openers_of, reach_of
from office.documents.dossiers.dossier import asked_version
from office.documents.dossiers.folders import awaits_vote, day_of, folder_of, voted_under
from office.documents.dossiers.showing import show_page
from office.documents.dossiers.tables import reminders
from office.documents.rules import State
from office.kit.acts import act_once
from office.kit.notices import notify
from office.kit.notices.tables import mailbox
from office.session.visiting import held

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.meeting.people import Person
    from hub.web.asking import Ask
    from office.documents.dossiers.folders import Version
    from office.kit.changes import Change
    from office.session.visiting import Held

PAUSE_MINUTES = 60  # two clerks must not mail the same people twice


def front(ask: Ask, refusal: Refused | None = None) -> Response:
    found = held(ask)
    with ask.site.office.connect() as connection:
        row = _issued(connection, ask, found)
        folder = folder_of(connection, ask, found, row.item)
        issued = [paper.issued for paper in folder.papers if paper.issued]
        waiting = _waiting(connection, found, row)
        values = {
            "groups": by_group(found.meeting, audience_of(connection, found.meeting, row)),
            "waiting": waiting,
            "mailed": _mailed(connection, ask, waiting),
            "reminded": _reminded(connection, row),
            "issued": issued,
            "reach": reach_of(connection, found.meeting, issued),
        }
    voting = awaits_vote(found.meeting, folder)
    vote_day = day_of(found.meeting, voted_under(found.meeting, row.item)) if voting else None
    about = {"folder": folder, "version": row, "vote_day": vote_day, "refusal": refusal}
    return show_page(ask, "unopened", found.roles, held=found, **about, **values)


def remind(ask: Ask) -> Response:
    found = held(ask)
    try:
        count = act_once(ask, lambda c: _remind(c, ask, found))
    except Refused as refusal:
        return front(ask, refusal)
    return ask.go(paths.after(ask.here.path, "remind", count or 0))


def _remind(c: Change, ask: Ask, found: Held) -> int:
    """The notice names no document: e-mail leaves the building."""
    row = _issued(c.connection, ask, found)
    if 0 <= c.now - _reminded(c.connection, row) < PAUSE_MINUTES * MINUTE:
        raise Refused("dossiers.just_reminded", minutes=PAUSE_MINUTES)
    people = _mailed(c.connection, ask, _waiting(c.connection, found, row))
    link, today, name = (
        f"/tablet?version={row.id}",
        hall_time(c.now).date(),
        found.meeting.session.name,
    )
    for one in people:
        notify(c.connection, one.id, "dossiers.reminder", c.now, link=link, due=today, session=name)
    if people:
        c.insert(reminders, version=row.id, at=c.now, people=len(people))
    return len(people)


def _issued(connection: Connection, ask: Ask, found: Held) -> Version:
    _, row = asked_version(connection, ask, found)
    if row.state != State.ISSUED:
        raise Refused("documents.wrong_step")
    return row


def _waiting(connection: Connection, found: Held, row: Version) -> list[Person]:
    opened = openers_of(connection, row.id)
    return [one for one in audience_of(connection, found.meeting, row) if one.id not in opened]


def _mailed(connection: Connection, ask: Ask, people: list[Person]) -> list[Person]:
    """Return those whom a notice reaches: a tablet shows none, so only by e-mail."""
    wanted = mailbox.c.address != "", ~mailbox.c.muted.contains("dossiers")
    boxes = set(connection.scalars(select(mailbox.c.person).where(*wanted)))
    return [one for one in people if one.id in boxes] if ask.site.doors.settings.sends_mail else []


def _reminded(connection: Connection, row: Version) -> int:
    return connection.scalar(select(func.max(reminders.c.at)).filter_by(version=row.id)) or 0
