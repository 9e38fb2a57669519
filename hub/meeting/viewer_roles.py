"""Choose the viewer kind from a person's roles and their kind of screen."""

from hub.meeting.kinds import AttendanceKind
from hub.meeting.media.call import CALLERS
from hub.meeting.media.call_access import is_admitted_guest
from hub.meeting.people import Role
from hub.meeting.sitting.roll import is_remote, own_attendance
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewers import ViewerKind

DESK = "desk"
TABLET = "tablet"
HALL = "hall"
_DESK_ROLES = frozenset({Role.PRESIDING, Role.PRESIDIUM, Role.SECRETARY, Role.GROUP_SECRETARY})


def viewer_for(
    screen: str, roles: frozenset[Role], meeting: Meeting, person: str
) -> ViewerKind | None:
    """Return the viewer kind, or None if these roles may not open the screen."""
    match screen:
        case "desk":
            return _at_desk(roles)
        case "tablet":
            viewer = _at_tablet(roles, meeting, person)
            return (
                ViewerKind.REMOTE
                if viewer and _excluded_as_remote(meeting, person, viewer)
                else viewer
            )
        case "call" if meeting.online and roles & CALLERS:
            return _at_desk(roles) or viewer_for(TABLET, roles, meeting, person)
        case "guest":
            return ViewerKind.CALLER if is_admitted_guest(meeting, person) else None
        case "hall":
            return ViewerKind.HALL if roles & {Role.DISPLAY, Role.TECHNICIAN} else None
    return None


def _excluded_as_remote(meeting: Meeting, person: str, viewer: ViewerKind) -> bool:
    """Return whether attending remotely excludes a person from more than their role does."""
    kept_from = meeting.privacy.kept_from
    more = kept_from(frozenset({ViewerKind.REMOTE})) > kept_from(frozenset({viewer}))
    if not more or person not in meeting.people:
        return False
    attendance = own_attendance(meeting, person) if meeting.online else None
    online = attendance is not None and attendance.kind is AttendanceKind.ONLINE
    return online or is_remote(meeting, person)


def _at_desk(roles: frozenset[Role]) -> ViewerKind | None:
    if Role.CLERK in roles:
        return ViewerKind.CLERK
    if roles & _DESK_ROLES:
        return ViewerKind.DESK
    return ViewerKind.TECHNICIAN if Role.TECHNICIAN in roles else None


def _at_tablet(roles: frozenset[Role], meeting: Meeting, person: str) -> ViewerKind | None:
    if Role.DELEGATE in roles:
        delegate = meeting.people[person]
        remote = delegate.room in meeting.rooms and meeting.rooms[delegate.room].kind == "remote"
        return ViewerKind.REMOTE if remote else ViewerKind.FLOOR
    if roles & {Role.BEHALF, Role.INVITEE, Role.ROOM_OPERATOR}:
        return ViewerKind.GUEST
    return ViewerKind.OBSERVER if Role.OBSERVER in roles else None
