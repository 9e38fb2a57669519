"""The way to the desk with card and PIN: told to whoever leads, and set up by the technician."""

from urllib.parse import urlencode

from starlette.responses import Response
from starlette.routing import Route

from hub.auth import accounts, desks, devices, rights, sessions
from hub.auth.doors import Door
from hub.meeting.base import Refused
from hub.meeting.people import Role
from hub.web.asking import Ask, posted, shown
from hub.web.visit import roles_held

WAY, PAGE = "/sign-in/desk", "/office/desks"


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


def every(ask: Ask, refusal: Refused | None = None) -> Response:
    """Show the desks' machines, and how another becomes one."""
    return ask.show(
        "desks.html",
        400 if refusal else 200,
        refusal=refusal,
        desks={id: devices.mark(id) for id in desks.every(ask.site.doors)},
        mark=devices.mark(ask.here.visit.device),
        typed=ask.form.get("mark", ""),
    )


def make(ask: Ask) -> Response:
    """Make the machine with a mark a desk, or this one, which then waits for the chair."""
    doors, own = ask.site.doors, ask.here.visit
    devices.arrive(doors, own, ask.now)
    try:
        id = desks.marked(doors, ask.form["mark"]) if "mark" in ask.form else own.device
    except Refused as refusal:
        return every(ask, refusal)
    desks.appoint(doors, id, ask.by, ask.now, desk=True)
    return ask.go("/sign-in" if id == own.device else PAGE)


def end(ask: Ask) -> Response:
    """Let a machine be a desk no longer."""
    desks.appoint(ask.site.doors, ask.form.get("device", ""), ask.by, ask.now, desk=False)
    return ask.go(PAGE)


ROUTES = [
    Route(WAY, shown(way), methods=["GET"]),
    Route(PAGE, shown(every), methods=["GET"]),
    Route(f"{PAGE}/make", posted(make), methods=["POST"]),
    Route(f"{PAGE}/end", posted(end), methods=["POST"]),
]
