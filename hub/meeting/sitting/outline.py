"""A session in a few lines, for lists: what it is called, when it sits, and how far it is."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct

from hub.meeting.kinds import Mark, Stage
from hub.meeting.people import Role
from hub.meeting.sitting.membership import STAFF
from hub.meeting.state.meeting import Session

if TYPE_CHECKING:
    from hub.meeting.state.meeting import Meeting


class Outline(Struct, frozen=True, kw_only=True):
    """What can be said of a session without opening it; `staff` are the office's people."""

    session: Session = Session()
    mark: Mark | None = None
    begun: bool = True  # a sitting was opened: its plan is not replaced any more
    sittings: int = 0
    over: tuple[str, ...] = ()  # the sittings that are closed
    items: int = 0
    delegates: int = 0
    others: int = 0
    staff: dict[str, frozenset[Role]] = {}


def outline_of(meeting: Meeting) -> Outline:
    """Return a session in a few lines."""
    people = meeting.people.values()
    delegates = sum(person.mandate for person in people)
    sittings = meeting.sittings.values()
    return Outline(
        session=meeting.session,
        mark=meeting.mark,
        begun=meeting.session.stage is not Stage.PLANNED or meeting.sitting is not None,
        sittings=len(sittings),
        over=tuple(one.id for one in sittings if one.stage is Stage.CLOSED),
        items=len(meeting.agenda),
        delegates=delegates,
        others=len(people) - delegates,
        staff={one.id: frozenset(one.roles) for one in people if STAFF & set(one.roles)},
    )
