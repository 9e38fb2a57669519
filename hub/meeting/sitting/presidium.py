"""Who joins and leaves the presidium when the hall's chair passes to somebody else."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.agenda.purposes import says
from hub.meeting.agenda.succession import elected_chair
from hub.meeting.base import HALL
from hub.meeting.people import Person, Role
from hub.meeting.personnel.offices import Office, office_of
from hub.meeting.sitting.membership import PersonChanged

if TYPE_CHECKING:
    from hub.meeting.base import Event
    from hub.meeting.state.meeting import Meeting

VICE_CHAIR = re.compile(r"(?<!nguyen )\b(pho chu tich|pct) (thuong truc )?(hdnd|hoi dong nhan)")


def elected_leaders(meeting: Meeting) -> set[str]:
    """Return the chair and vice-chairs whom standing results of this session have elected."""
    winners = (
        (election.candidates[key], election)
        for election in meeting.elections.values()
        for key in election.elected
    )
    vice_chairs = (
        candidate.person
        for candidate, election in winners
        if office_of(election.post(candidate.post).name) is Office.VICE_CHAIR
    )
    people = (meeting.people.get(key or "") for key in (elected_chair(meeting), *vice_chairs))
    return {person.id for person in people if person and person.mandate}


def presidium_changes(meeting: Meeting, successor: str) -> list[Event]:
    """Seat the elected leaders, and unseat an outgoing chair, as `successor` begins to preside."""
    if meeting.host:
        return []
    elected = elected_leaders(meeting)
    changed = []
    for person in meeting.people.values():
        if Role.PRESIDIUM not in person.roles:
            if person.id in elected:
                changed.append(replace(person, roles=(*person.roles, Role.PRESIDIUM)))
        elif person.id not in (successor, *elected) and _is_outgoing(meeting, person, successor):
            roles = tuple(role for role in person.roles if role is not Role.PRESIDIUM)
            changed.append(replace(person, roles=roles))
    return [PersonChanged(person=person) for person in changed]


def _is_outgoing(meeting: Meeting, person: Person, successor: str) -> bool:
    """Say whether somebody sat in the presidium only to preside until now."""
    if meeting.rooms[HALL].presiding != person.id:
        return False
    if not person.mandate:
        return True
    return successor == elected_chair(meeting) and not says(VICE_CHAIR, person.title)
