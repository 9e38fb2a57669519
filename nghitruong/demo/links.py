"""The ways into a demonstration: links for its people and displays, cookies for the rest."""

from collections.abc import Callable, Iterator
from functools import cache, partial

import msgspec
from msgspec import Struct
from sqlalchemy import Connection

from db.engine import write
from hub.addresses import WILDCARD_HOSTS
from hub.auth import accounts, links, pairing, sessions
from hub.auth.audit import ActingUser
from hub.auth.links import Purpose
from hub.auth.service import ClientInfo, Door
from hub.catalogue import text
from hub.meeting.base import HALL, HUB_ACTOR
from hub.meeting.people import Party, Person, Role
from hub.meeting.sitting.home import HOME
from hub.meeting.state.meeting import Meeting
from hub.settings import Settings
from hub.web.users import cookie_name
from nghitruong.app.application import Application
from nghitruong.demo import cast
from nghitruong.demo.office.feedback_messages import link_to_judge
from nghitruong.demo.orders import Actor, Cookies, Feed, Orders

OUR_OWN = ActingUser(HUB_ACTOR, "")
SHOWN_DELEGATES = 3
OFFICIAL = "syt.lam"  # made by `nghitruong.demo.office.units`
COMMUNE = "uuloc.hanh"  # made by `nghitruong.demo.office.petitions_evaluation`
COMMITTEE = "Trưởng Ban Kinh tế - Ngân sách"


class PersonLink(Struct, frozen=True, kw_only=True):
    """One person's sign-in link."""

    name: str
    role: str
    sign_in: str


class DisplayLink(Struct, frozen=True, kw_only=True):
    """One hall display's link."""

    name: str
    url: str


class DemoLinks(Struct, frozen=True, kw_only=True):
    """Everything a script or a visitor needs to enter the demonstration."""

    url: str
    people: list[PersonLink]
    displays: list[DisplayLink]
    portal: str
    reporter: str = ""  # the link of a citizen who has an answer to judge, while there is one


def shown_people(meeting: Meeting) -> list[tuple[str, Purpose, Person]]:
    """Return who gets a link: the office, the chair, delegates near and far, and who looks on."""
    people = list(meeting.people.values())
    plain = [person for person in people if person.roles == (Role.DELEGATE,)]
    here = [person for person in plain if person.room == HALL][:SHOWN_DELEGATES]
    away = [person for person in plain if person.room not in (HALL, HOME)][:1]
    observers = [person for person in people if Role.OBSERVER in person.roles]
    return [
        ("administrator", Purpose.DESK, _first(people, Role.ADMINISTRATOR)),
        ("chair", Purpose.DESK, _chair(meeting)),
        ("secretary", Purpose.DESK, _first(people, Role.SECRETARY)),
        ("clerk", Purpose.DESK, _first(people, Role.CLERK)),
        ("technician", Purpose.DESK, _first(people, Role.TECHNICIAN)),
        *(("delegate", Purpose.SEAT, person) for person in here),
        *(("remote", Purpose.SEAT, person) for person in away),
        ("home", Purpose.SEAT, meeting.people[cast.VISITOR_AT_HOME]),
        *(("operator", Purpose.DESK, person) for person in _operator(meeting, cast.VISITORS_ROOM)),
        *(("observer", Purpose.SEAT, person) for person in observers[:1]),
    ]


def issue_links(app: Application, meeting: Meeting) -> DemoLinks:
    """Issue the links of this start; those of earlier starts stay good."""
    origin, now = app.settings.public_origins[0], app.clock.now()

    def link(person: str, purpose: Purpose) -> str:
        token = links.issue(app.doors, person, purpose, OUR_OWN, now, reusable=True)
        return f"{origin}/in/{token}"

    people = [
        PersonLink(name=person.name, role=role, sign_in=link(person.id, purpose))
        for role, purpose, person in shown_people(meeting)
    ]
    names = accounts.names(app.doors)
    head = next(
        (person.id for person in meeting.people.values() if person.title.startswith(COMMITTEE)), ""
    )
    for role, who in (("official", OFFICIAL), ("committee", head), ("commune", COMMUNE)):
        if who in names:  # not all are in an earlier version's folder
            people.append(PersonLink(name=names[who], role=role, sign_in=link(who, Purpose.DESK)))
    for value in meeting.committee.members[:1] if meeting.committee else ():  # simulated until used
        seat = link(value, Purpose.SEAT)
        people.append(PersonLink(name=meeting.people[value].name, role="counter", sign_in=seat))
    chair = _chair(meeting)
    people.append(
        PersonLink(name=chair.name, role="chair_tablet", sign_in=link(chair.id, Purpose.SEAT))
    )
    wall = _wall(app, link)
    portal, reporter = app.settings.portal_url, link_to_judge(app.site)
    return DemoLinks(url=origin, people=people, displays=[wall], portal=portal, reporter=reporter)


def _wall(app: Application, link: Callable[[str, Purpose], str]) -> DisplayLink:
    displays, name = pairing.displays(app.doors), text(app.settings.language, "demo.display")
    wall = displays[0] if displays else pairing.make_display(app.doors, name, HALL, app.clock.now())
    return DisplayLink(name=wall.name, url=link(wall.id, Purpose.WALL))


def current_links(settings: Settings, ways: DemoLinks) -> DemoLinks:
    """Return the same links, built on the address that the machine has now."""
    origin, portal = settings.public_origins[0], settings.portal_url
    written = msgspec.json.encode(ways).replace(ways.url.encode(), origin.encode())
    moved = msgspec.json.decode(written, type=DemoLinks)
    reporter = ways.reporter.replace(ways.portal, portal)
    return msgspec.structs.replace(moved, portal=portal, reporter=reporter)


def simulation_orders(app: Application, meeting: Meeting) -> Orders:
    """Sign in everybody who is simulated; visitors' seats stay free for them."""
    clerk = _first(list(meeting.people.values())[::-1], Role.CLERK)
    feeds = {} if app.settings.media == "off" else _feeds(meeting)
    with write(app.engine) as connection:
        sign_in = cache(partial(_sign_in, app, connection))  # a second would end the first
        return Orders(
            url=f"ws://{_own_host(app.settings.host)}:{app.settings.port}/live",
            origin=app.settings.public_origins[0],
            session=app.pages.current() or 1,
            actors=list(_actors(meeting, feeds, sign_in)),
            clerk=sign_in(clerk.id, Door.DESK),
            chair=sign_in(_chair(meeting).id, Door.DESK),
            why_unrecorded=text(app.settings.language, "demo.why_unrecorded"),
            going_home=() if HOME in meeting.rooms else cast.AT_HOME,  # an earlier version's folder
        )


def _own_host(bound: str) -> str:
    """Return where this machine reaches a hub that may listen on a single address."""
    if bound in (*WILDCARD_HOSTS, "localhost"):
        return "127.0.0.1"
    if bound == "::1":  # answered by name only
        return "localhost"
    return f"[{bound}]" if ":" in bound else bound


def _actors(
    meeting: Meeting, feeds: dict[str, Feed], sign_in: Callable[[str, Door], Cookies]
) -> Iterator[Actor]:
    visitors = {entry.id for _, purpose, entry in shown_people(meeting) if purpose is Purpose.SEAT}
    # A seat's sign-in outranks a desk's, and would keep the ballot from a visitor with these links.
    staff = {entry.id for _, purpose, entry in shown_people(meeting) if purpose is Purpose.DESK}
    for person in meeting.people.values():
        feed = feeds.get(person.id)
        if (person.mandate or feed) and person.id not in visitors:
            seated = person.mandate and person.id not in staff
            yield Actor(
                person=person.id,
                cookies=sign_in(person.id, Door.SEAT if seated else Door.DESK),
                screen="desk" if feed and feed.scene == "hall" else "tablet",
                delegate=person.mandate,
                feed=feed,
            )


def _chair(meeting: Meeting) -> Person:
    return meeting.people[meeting.rooms[HALL].presiding or ""]


def _feeds(meeting: Meeting) -> dict[str, Feed]:
    """Return the made-up cameras by whose screen they are at."""
    room = Feed(Party(room=cast.FIGURES_ROOM), "room")
    return {
        cast.FIGURE_AT_HOME: Feed(Party(person=cast.FIGURE_AT_HOME), "home"),
        **{person.id: room for person in _operator(meeting, cast.FIGURES_ROOM)},
        _first(list(meeting.people.values()), Role.TECHNICIAN).id: Feed(Party(room=HALL), "hall"),
    }


def _sign_in(app: Application, connection: Connection, person: str, door: Door) -> Cookies:
    visit = ClientInfo(device=f"simulation-{person}", address="127.0.0.1")
    now = app.clock.now()
    # After a restart, a new sign-in would take the seat back from a visitor.
    token = (
        sessions.renew_session(connection, app.settings, visit.device, door, now)
        or sessions.create_session(connection, app.settings, person, door, visit, now).token
    )
    return {cookie_name(app.site, door): token}


def _operator(meeting: Meeting, room: str) -> list[Person]:
    """Return a room's operator, unless a visitor has taken them away."""
    there = (person for person in meeting.people.values() if person.room == room)
    return [person for person in there if Role.ROOM_OPERATOR in person.roles][:1]


def _first(people: list[Person], role: Role) -> Person:
    return next(person for person in people if role in person.roles)
