"""Who may organize a body's meetings. Who may know of one is `User.knows_of`."""

from hub.auth.posts import POST_HOLDERS
from hub.meeting.people import Role
from hub.meeting.sitting.outline import Outline
from hub.meeting.state.host_state import Body, BodyKind
from hub.web.requests import PageRequest
from office.kit.rights import actor_of
from office.kit.roles import OFFICE_AND_DESK
from office.sessions.meetings.queries import list_bodies

# For the guard. The handler must still ask about the body or the meeting.
MAY_ORGANIZE = OFFICE_AND_DESK | POST_HOLDERS
MANAGERS = frozenset({Role.PRESIDING, Role.PRESIDIUM, Role.SECRETARY, Role.CLERK})


def may_organize(request: PageRequest, body: Body) -> bool:
    """Say whether the user is the body's head or secretary, a head's deputy, or its clerk."""
    if request.session.room_only:
        return False
    actor = actor_of(request)
    if body.rules.office_serves and Role.CLERK in actor.roles:
        return True
    if actor.person in (*body.heads, body.rules.secretary):
        return True
    posts = () if body.kind is BodyKind.TEAM else actor.posts
    return any(post.unit == body.unit and post.holder in body.heads for post in posts)


def organized_bodies(request: PageRequest) -> dict[str, Body]:
    bodies = list_bodies(request.db, request.today)
    return {key: body for key, body in bodies.items() if may_organize(request, body)}


def may_manage(request: PageRequest, number: int) -> bool:
    return bool(request.user.roles_in(number) & MANAGERS)


def known_meetings(request: PageRequest) -> dict[int, Outline]:
    schedule = request.site.sessions.schedule()
    return {
        number: schedule.outlines[number]
        for number in schedule.order
        if number in schedule.private and request.user.knows_of(number)
    }
