"""The ways into a demonstration: links for its people and displays, cookies for the rest."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

import msgspec
from msgspec import Struct

from db.engine import write
from hub.addresses import EVERYWHERE
from hub.auth import accounts, links, pairing, sessions
from hub.auth.audit import By
from hub.auth.doors import Door, Visit
from hub.auth.links import Purpose
from hub.catalogue import text
from hub.demo import cast
from hub.demo.orders import Actor, Cookies, Feed, Orders
from hub.meeting.base import HALL, HUB_ACTOR
from hub.meeting.people import Party, Role
from hub.meeting.sitting.home import HOME
from hub.web.visit import cookie_name
from office.feedback.messages.demo import link_to_judge

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

    from sqlalchemy import Connection

    from hub.app.house import House
    from hub.meeting.people import Person
    from hub.meeting.state.meeting import Meeting
    from hub.settings import Settings

OUR_OWN = By(HUB_ACTOR, "")
SHOWN_DELEGATES = 3
OFFICIAL = "syt.lam"  # made by `office.units.demo`
COMMUNE = "uuloc.hanh"  # made by `office.petitions.evaluation.demo`
COMMITTEE = "Trưởng Ban Kinh tế - Ngân sách"


class Way(Struct, frozen=True, kw_only=True):
    """One person's sign-in link."""

    name: str
    role: str
    sign_in: str


class Wall(Struct, frozen=True, kw_only=True):
    """One hall display's link."""

    name: str
    url: str


class Ways(Struct, frozen=True, kw_only=True):
    """Everything a script or a visitor needs to enter the demonstration."""

    url: str
    people: list[Way]
    displays: list[Wall]
    portal: str
    reporter: str = ""  # the link of a citizen who has an answer to judge, while there is one


def shown_people(meeting: Meeting) -> list[tuple[str, Purpose, Person]]:
    """Return who gets a link: the office, the chair, delegates near and far, and who looks on."""
    people = list(meeting.people.values())
    plain = [one for one in people if one.roles == (Role.DELEGATE,)]
    here = [one for one in plain if one.room == HALL][:SHOWN_DELEGATES]
    away = [one for one in plain if one.room not in (HALL, HOME)][:1]
    observers = [one for one in people if Role.OBSERVER in one.roles]
    return [
        ("administrator", Purpose.DESK, _first(people, Role.ADMINISTRATOR)),
        ("chair", Purpose.DESK, _chair(meeting)),
        ("secretary", Purpose.DESK, _first(people, Role.SECRETARY)),
        ("clerk", Purpose.DESK, _first(people, Role.CLERK)),
        ("technician", Purpose.DESK, _first(people, Role.TECHNICIAN)),
        *(("delegate", Purpose.SEAT, one) for one in here),
        *(("remote", Purpose.SEAT, one) for one in away),
        ("home", Purpose.SEAT, meeting.people[cast.VISITOR_AT_HOME]),
        *(("operator", Purpose.DESK, one) for one in _operator(meeting, cast.VISITORS_ROOM)),
        *(("observer", Purpose.SEAT, one) for one in observers[:1]),
    ]


def ways_in(house: House, meeting: Meeting) -> Ways:
    """Issue the links of this start; those of earlier starts stay good."""
    origin, now = house.settings.public_origins[0], house.clock.now()

    def link(person: str, purpose: Purpose) -> str:
        token = links.issue(house.doors, person, purpose, OUR_OWN, now, reusable=True)
        return f"{origin}/in/{token}"

    people = [
        Way(name=person.name, role=role, sign_in=link(person.id, purpose))
        for role, purpose, person in shown_people(meeting)
    ]
    names = accounts.names(house.doors)
    head = next((it.id for it in meeting.people.values() if it.title.startswith(COMMITTEE)), "")
    for role, who in (("official", OFFICIAL), ("committee", head), ("commune", COMMUNE)):
        if who in names:  # not all are in an earlier version's folder
            people.append(Way(name=names[who], role=role, sign_in=link(who, Purpose.DESK)))
    for one in meeting.committee.members[:1] if meeting.committee else ():  # simulated until used
        seat = link(one, Purpose.SEAT)
        people.append(Way(name=meeting.people[one].name, role="counter", sign_in=seat))
    wall = _wall(house, link)
    portal, reporter = house.settings.portal_url, link_to_judge(house.site)
    return Ways(url=origin, people=people, displays=[wall], portal=portal, reporter=reporter)


def _wall(house: House, link: Callable[[str, Purpose], str]) -> Wall:
    known, name = pairing.displays(house.doors), text(house.settings.language, "demo.display")
    wall = known[0] if known else pairing.make_display(house.doors, name, HALL, house.clock.now())
    return Wall(name=wall.name, url=link(wall.id, Purpose.WALL))


def current_ways(settings: Settings, ways: Ways) -> Ways:
    """Return the same links, built on the address that the machine has now."""
    origin, portal = settings.public_origins[0], settings.portal_url
    written = msgspec.json.encode(ways).replace(ways.url.encode(), origin.encode())
    moved = msgspec.json.decode(written, type=Ways)
    reporter = ways.reporter.replace(ways.portal, portal)
    return msgspec.structs.replace(moved, portal=portal, reporter=reporter)


def orders(house: House, meeting: Meeting) -> Orders:
    """Sign in everybody who is simulated; visitors' seats stay free for them."""
    clerk = _first(list(meeting.people.values())[::-1], Role.CLERK)
    feeds = {} if house.settings.media == "off" else _feeds(meeting)
    with write(house.engine) as connection:
        sign_in = partial(_sign_in, house, connection)
        return Orders(
            url=f"ws://{_own_host(house.settings.host)}:{house.settings.port}/live",
            origin=house.settings.public_origins[0],
            session=house.pages.current() or 1,
            actors=list(_actors(meeting, feeds, sign_in)),
            clerk=sign_in(clerk.id, Door.DESK),
            chair=sign_in(_chair(meeting).id, Door.DESK),
            why_unrecorded=text(house.settings.language, "demo.why_unrecorded"),
            going_home=() if HOME in meeting.rooms else cast.AT_HOME,  # an earlier version's folder
        )


def _own_host(bound: str) -> str:
    """Return where this machine reaches a hub that may listen on a single address."""
    if bound in (*EVERYWHERE, "localhost"):
        return "127.0.0.1"
    if bound == "::1":  # answered by name only
        return "localhost"
    return f"[{bound}]" if ":" in bound else bound


def _actors(
    meeting: Meeting, feeds: dict[str, Feed], sign_in: Callable[[str, Door], Cookies]
) -> Iterator[Actor]:
    visitors = {one.id for _, purpose, one in shown_people(meeting) if purpose is Purpose.SEAT}
    for one in meeting.people.values():
        feed = feeds.get(one.id)
        if (one.mandate or feed) and one.id not in visitors:
            yield Actor(
                person=one.id,
                cookies=sign_in(one.id, Door.SEAT if one.mandate else Door.DESK),
                screen="desk" if feed and feed.scene == "hall" else "tablet",
                delegate=one.mandate,
                feed=feed,
            )


def _chair(meeting: Meeting) -> Person:
    return meeting.people[meeting.rooms[HALL].presiding or ""]


def _feeds(meeting: Meeting) -> dict[str, Feed]:
    """Return the made-up cameras by whose screen they are at."""
    room = Feed(Party(room=cast.FIGURES_ROOM), "room")
    return {
        cast.FIGURE_AT_HOME: Feed(Party(person=cast.FIGURE_AT_HOME), "home"),
        **{one.id: room for one in _operator(meeting, cast.FIGURES_ROOM)},
        _first(list(meeting.people.values()), Role.TECHNICIAN).id: Feed(Party(room=HALL), "hall"),
    }


def _sign_in(house: House, connection: Connection, person: str, door: Door) -> Cookies:
    visit = Visit(device=f"simulation-{person}", address="127.0.0.1")
    came = sessions.begin(connection, house.settings, person, door, visit, house.clock.now())
    return {cookie_name(house.site, door): came.token}


def _operator(meeting: Meeting, room: str) -> list[Person]:
    """Return a room's operator, unless a visitor has taken them away."""
    there = (one for one in meeting.people.values() if one.room == room)
    return [one for one in there if Role.ROOM_OPERATOR in one.roles][:1]


def _first(people: list[Person], role: Role) -> Person:
    return next(person for person in people if role in person.roles)
