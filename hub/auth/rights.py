"""A session's roles: the person's current roles, limited by how they signed in.

A PIN opens the delegate's own page. On a device registered as a desk it also opens the desk, but it
never grants the roles of clerk, technician or administrator. On any device it opens the desk and
the pages of a body's meeting that the person leads.
"""

from collections.abc import Callable

from hub.auth.service import Door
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

_ROLES_BY_DOOR = {
    Door.SEAT: ATTENDING,
    Door.DESK: STAFF | ATTENDING,
    Door.WALL: frozenset({Role.DISPLAY}),
}


def effective_roles(session: Session, roles_of: RolesOf) -> frozenset[Role]:
    """Return a session's effective roles. Call this for every command and page; never cache it."""
    if session.is_display:
        return frozenset({Role.DISPLAY})
    return roles_of(session.person) & permitted_roles(session)


def landing_path(roles: frozenset[Role]) -> str:
    """Return the page a person is taken to after signing in."""
    if Role.DISPLAY in roles:
        return "/display"
    if roles & DESK:
        return "/desk"
    if roles & {Role.ADMINISTRATOR, Role.TECHNICIAN}:
        return "/office"
    return "/tablet"


def is_only_room_operator(roles: frozenset[Role]) -> bool:
    """Return whether room operator is the only staff role."""
    return roles & STAFF == {Role.ROOM_OPERATOR}


def grants_posts(session: Session) -> bool:
    """Return whether posts count: only for a staff sign-in, and not by PIN or room link."""
    return session.door is Door.DESK and not (session.by_pin or session.room_only)


def permitted_roles(session: Session) -> frozenset[Role]:
    """Return the roles that a session's kind of sign-in can carry."""
    if session.room_only:
        return ATTENDING | {Role.ROOM_OPERATOR}
    return LEADING | ATTENDING if session.by_pin else _ROLES_BY_DOOR[session.door]
