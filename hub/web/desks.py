"""The way to the desk with card and PIN, as it is told to whoever leads."""

from urllib.parse import urlencode

from starlette.responses import Response
from starlette.routing import Route

from hub.auth import accounts, desks, devices, rights, sessions
from hub.auth.doors import Door
from hub.meeting.people import Role
from hub.web.asking import Ask, shown
from hub.web.visit import roles_held

WAY = "/sign-in/desk"


def leads(ask: Ask, person: str) -> bool:
    """Say whether somebody has a place at the hall's desk or at a group's."""
    roles = ask.site.roles_of(person) | accounts.standing_roles(ask.site.doors, person)
    return bool(roles & rights.LEADING)


def is_desk(ask: Ask) -> bool:
    """Say whether the page is asked for from a desk's machine."""
    return ask.here.visit.device in desks.every(ask.site.doors)


def own_page(ask: Ask) -> str:
    """Return where somebody who is signed in works; a group's desk has an address of its own."""
    if not ask.here.roles and roles_held(ask.site, ask.session.person) & rights.STAFF:
        return "/sign-in/staff"  # they came in at a seat, and have none
    if not ask.here.roles and ask.here.posts():
        return "/office"
    usual = rights.landing(ask.here.roles)
    standing_only = not ask.site.roles_of(ask.session.person)
    if usual == "/desk" and standing_only and ask.site.sessions.current() is None:
        return "/office"  # a desk without a session shows nothing
    if usual == "/tablet" and Role.GROUP_SECRETARY in ask.here.roles:
        for room in ask.site.at_hand().rooms.values():
            if not room.aside and ask.session.person in (room.presiding, room.secretary):
                return f"/desk?{urlencode({'room': room.id})}"
    return usual


def seeks_desk(ask: Ask) -> bool:
    """Say whether somebody who leads came in at a seat and has no desk open, or has no seat."""
    mine = ask.session
    if mine.door is not Door.SEAT or not leads(ask, mine.person):
        return False
    theirs = sessions.of_person(ask.site.doors, mine.person, ask.now)
    return not ask.here.roles or all(one.door is not Door.DESK for one in theirs)


def way(ask: Ask) -> Response:
    """Tell how the desk is reached from a device that is none."""
    if is_desk(ask):
        return ask.go("/sign-in")
    devices.arrive(ask.site.doors, ask.here.visit, ask.now)
    mark = devices.mark(ask.here.visit.device)
    return ask.show("desk_way.html", mark=mark, any_desk=bool(desks.every(ask.site.doors)))


ROUTES = [Route(WAY, shown(way), methods=["GET"])]
