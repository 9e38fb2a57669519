"""A session in a few lines, for lists: what it is called, when it sits, and how far it is."""

from functools import cache

from msgspec import Struct

from hub.meeting.kinds import Convener, Mark, Stage
from hub.meeting.people import Role
from hub.meeting.sitting.discussion import roles_anywhere
from hub.meeting.sitting.lapses import Origins
from hub.meeting.state.host_state import Host
from hub.meeting.state.meeting import Meeting, Session, Sitting


class Outline(Struct, frozen=True, kw_only=True):
    """What can be said of a session without opening it."""

    session: Session = Session()
    mark: Mark | None = None
    begun: bool = True  # a sitting was opened: its plan is not replaced any more
    sittings: int = 0
    over: tuple[str, ...] = ()  # the sittings that are closed
    items: int = 0
    delegates: int = 0
    others: int = 0
    roles: dict[str, frozenset[Role]] = {}  # of everybody on its list
    timetable: tuple[Sitting, ...] = ()
    deleted: bool = False
    convener: Convener | None = None
    host: Host | None = None
    guest_chairs: tuple[str, ...] = ()  # listed in the presidium, although they are no delegates
    guests: tuple[str, ...] = ()  # the name and title of each guest of a body's meeting
    origins: Origins = Origins()  # of its staff roles; the journal does not have them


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
        over=tuple(sitting.id for sitting in sittings if sitting.stage is Stage.CLOSED),
        items=len(meeting.agenda),
        delegates=delegates,
        others=len(people) - delegates,
        roles={person.id: _shared(roles_anywhere(meeting, person.id)) for person in people},
        timetable=tuple(map(_times_of, sittings)),
        deleted=meeting.deleted,
        convener=meeting.convener,
        host=meeting.host,
        guest_chairs=tuple(
            person.id for person in people if Role.PRESIDIUM in person.roles and not person.mandate
        ),
        guests=tuple(
            f"{person.name}, {person.title}"
            for person in people
            if meeting.host and {Role.INVITEE, Role.BEHALF} & set(person.roles)
        ),
    )


def _times_of(sitting: Sitting) -> Sitting:
    """Keep only what the indexed events tell, so that an unopened journal gives the same."""
    return Sitting(
        id=sitting.id,
        title=sitting.title,
        starts=sitting.starts,
        ends=sitting.ends,
        stage=Stage.OPEN if sitting.stage is Stage.SUSPENDED else sitting.stage,
        opened_at=sitting.opened_at,
        closed_at=sitting.closed_at,
    )


@cache
def _shared(roles: frozenset[Role]) -> frozenset[Role]:
    """Keep one copy of each set: a hub holds the lists of hundreds of sessions."""
    return roles
