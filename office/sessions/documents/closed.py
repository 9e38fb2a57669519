"""Turns a session's closed business into conditions on its documents.

`hub/meeting/sitting/closed_business.py` decides what is closed. A loaded session is asked directly.
For the others, and for workers and the portal, the hub stores the answer (`closed_notes.py`).
"""

from collections.abc import Mapping

from sqlalchemy import ColumnElement, exists, false, func, or_, select

from hub.meeting.sitting.closed_business import (
    ClosedBusiness,
    Periods,
    closed_business,
    every_period,
)
from hub.meeting.state.meeting import Meeting
from hub.web.users import Site
from office.sessions.documents.tables import (
    closed_audiences,
    closed_items,
    documents,
    versions,
)

PUBLIC = 0  # the audience that missed every closed period

_loaded: dict[int, tuple[Meeting, dict[Periods, ClosedBusiness]]] = {}


def closed_in_loaded(
    meetings: Mapping[int, Meeting], missed: Mapping[int, Periods]
) -> dict[int, ClosedBusiness]:
    global _loaded
    cached = _loaded
    current = {
        number: cached[number]
        if number in cached and cached[number][0] is meeting
        else (meeting, {})
        for number, meeting in meetings.items()
        if number in missed
    }
    _loaded = current
    for number, (meeting, known) in current.items():
        if missed[number] not in known:
            known[missed[number]] = closed_business(meeting, missed[number])
    return {number: known[missed[number]] for number, (_, known) in current.items()}


def closed_to_public(site: Site) -> dict[int, ClosedBusiness]:
    meetings = site.sessions.meetings()
    missed = {number: every_period(each) for number, each in meetings.items() if each.privacy.veils}
    return closed_in_loaded(meetings, missed)


def closed_marker(site: Site) -> tuple[object, ...]:
    return tuple(sorted(closed_to_public(site).items()))


def is_closed(session: int, closed: ClosedBusiness) -> ColumnElement[bool]:
    """Return the condition on a version and its document that it is among this closed business."""
    items = sorted(closed.on_paper | closed.items.keys())
    parts: list[ColumnElement[bool]] = [documents.c.item.in_(items)]
    issued = func.coalesce(versions.c.issued_at, 0)
    for time in closed.times:
        within = (
            issued >= time.since if time.until is None else issued.between(time.since, time.until)
        )
        parts.append(within & documents.c.item.not_in(sorted(time.opened)))
    return (documents.c.session == session) & or_(false(), *parts)


def is_stored_as_closed(person: str = "") -> ColumnElement[bool]:
    """Return the same condition from the stored rows, for a person or else the public."""
    row, listed = closed_items.c, closed_audiences.c
    own = select(listed.audience).where(listed.session == row.session, listed.person == person)
    issued = func.coalesce(versions.c.issued_at, 0)
    return (
        exists()
        .where(
            row.session == documents.c.session,
            row.item == documents.c.item,
            row.since <= issued,
            row.until.is_(None) | (issued <= row.until),
            row.audience == func.coalesce(own.correlate(closed_items).scalar_subquery(), PUBLIC),
        )
        .correlate_except(closed_items)
    )
