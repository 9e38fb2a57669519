"""Leads people to their meetings: a list to choose from, and one address for each meeting."""

from starlette.responses import Response
from starlette.routing import Route

from hub.clock import localtime
from hub.errors import NotFound
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.meeting.sitting.schedule import Timing, first_day
from hub.web.access import SCREENS, TABLET, session_number
from hub.web.check_in import EARLY
from hub.web.requests import PageRequest, get_endpoint

MAX_CLOSED = 10


def list_meetings(request: PageRequest) -> Response:
    """List the user's meetings, the next one first, with the screens that they may open."""
    schedule = request.site.sessions.schedule()
    screens = {
        number: [
            kind for kind in ("desk", "tablet") if request.user.roles_in(number) & SCREENS[kind]
        ]
        for number in schedule.order
    }
    numbers = [number for number, kinds in screens.items() if kinds]
    unfinished = sum(schedule.timing[number] is not Timing.CLOSED for number in numbers)
    listed = {number: schedule.outlines[number] for number in numbers[: unfinished + MAX_CLOSED]}
    return request.render("meetings.html", meetings=listed, screens=screens, first_day=first_day)


def enter_meeting(request: PageRequest) -> Response:
    """Open the desk for the chair and whoever takes the notes, and the tablet for the others."""
    number = session_number(request.path["session"])
    roles = request.user.roles_in(number)
    if not roles & (SCREENS["desk"] | TABLET):
        raise NotFound
    outline = request.site.sessions.schedule().outlines.get(number)
    if outline and outline.host and outline.host.instant and outline.session.stage is Stage.OPEN:
        return request.redirect(f"/call/{number}")
    at_desk = roles & {Role.PRESIDING, Role.SECRETARY} or not roles & TABLET
    return request.redirect(f"/{'desk' if at_desk else 'tablet'}?session={number}")


def meeting_now_path(request: PageRequest) -> str | None:
    """Return the path of the meeting that the user is due at, unless the council sits today."""
    schedule = request.site.sessions.schedule()
    now = localtime(request.now)
    due = []
    for number, roles in request.user.roles_by_session().items():
        if not roles or not schedule.is_today(number):
            continue
        if number not in schedule.private:
            return None
        sitting = schedule.outlines[number].timetable[0]
        running = schedule.timing[number] is Timing.RUNNING
        soon = sitting.starts <= f"{now + EARLY:%Y-%m-%dT%H:%M}"
        over = sitting.ends < (f"{now:%Y-%m-%d}" if running else f"{now:%Y-%m-%dT%H:%M}")
        if roles & TABLET and (running or soon) and not over:
            due.append(number)
    if len(due) > 1:
        return f"/meetings?door={request.session.door}"
    return f"/meetings/{due[0]}?door={request.session.door}" if due else None


ROUTES = [
    Route("/meetings", get_endpoint(list_meetings), methods=["GET"]),
    Route("/meetings/{session}", get_endpoint(enter_meeting), methods=["GET"]),
]
