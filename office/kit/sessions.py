"""Choose the session for a page whose path names none."""

from hub.errors import NotFound
from hub.meeting.people import Role
from hub.web.access import session_number
from hub.web.requests import PageRequest
from office.kit.roles import OFFICE_AND_DESK


def next_session(request: PageRequest) -> int | None:
    """Return the number of the next council session that the user works on or attends.

    Meetings of smaller bodies do not count. Without any such session, return the schedule's
    default.
    """
    schedule = request.site.sessions.schedule()
    own = (
        number
        for wanted in (OFFICE_AND_DESK, frozenset(Role))
        for number, roles in request.user.roles_by_session().items()
        if roles & wanted and number not in schedule.private
    )
    return next(own, schedule.council)


def screen_session(request: PageRequest) -> int:
    """Return the session that a live screen asks for, or else the user's next one.

    Raise NotFound if the user has no role in the session that is asked for.
    """
    requested = session_number(request.form.get("session") or request.query.get("session", ""))
    if requested and not request.user.roles_in(requested):
        raise NotFound
    return requested or next_session(request) or 0
