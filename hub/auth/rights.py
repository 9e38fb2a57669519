"""What a session may be: the person's roles in the meeting just now, as far as its door allows.

A PIN opens the delegate's own page. Only on a machine that staff have made a desk does it open the
desk too, and never the duties of a clerk, a technician or an administrator.
"""

from collections.abc import Callable

from hub.auth.doors import Door
from hub.auth.sessions import Session
from hub.meeting.people import Role

RolesOf = Callable[[str], frozenset[Role]]

STAFF = frozenset(
    {
        Role.ADMINISTRATOR,
        Role.PRESIDING,
        Role.PRESIDIUM,
        Role.SECRETARY,
        Role.GROUP_SECRETARY,
        Role.CLERK,
        Role.TECHNICIAN,
        Role.ROOM_OPERATOR,
    }
)
ATTENDING = frozenset({Role.DELEGATE, Role.BEHALF, Role.INVITEE, Role.OBSERVER})
DESK = STAFF - {
    Role.ADMINISTRATOR,
    Role.GROUP_SECRETARY,  # leads a group's room, whose desk has an address of its own
    Role.TECHNICIAN,
    Role.ROOM_OPERATOR,
}
LEADING = frozenset({Role.PRESIDING, Role.PRESIDIUM, Role.SECRETARY, Role.GROUP_SECRETARY})

_THROUGH = {
    Door.SEAT: ATTENDING,
    Door.DESK: STAFF | ATTENDING,
    Door.WALL: frozenset({Role.DISPLAY}),
}


def rights(session: Session, roles_of: RolesOf) -> frozenset[Role]:
    """Return the roles in force for a session; ask again for each command and page."""
    if session.is_display:
        return frozenset({Role.DISPLAY})
    return roles_of(session.person) & through(session)


def landing(roles: frozenset[Role]) -> str:
    """Return the page a person is taken to after signing in."""
    if Role.DISPLAY in roles:
        return "/display"
    if roles & DESK:
        return "/desk"
    if roles & {Role.ADMINISTRATOR, Role.TECHNICIAN}:
        return "/office"
    return "/tablet"


def only_operates(roles: frozenset[Role]) -> bool:
    """Say whether the staff's door opens nothing for somebody but their remote room."""
    return roles & STAFF == {Role.ROOM_OPERATOR}


def opens_posts(session: Session) -> bool:
    """Say whether a person's posts count: at the staff's door, and never by PIN or room link."""
    return session.door is Door.DESK and not (session.by_pin or session.room_only)


def through(session: Session) -> frozenset[Role]:
    """Return the roles a session's door lets through, whatever the meeting says."""
    if session.room_only:
        return ATTENDING | {Role.ROOM_OPERATOR}
    return LEADING | ATTENDING if session.by_pin else _THROUGH[session.door]
