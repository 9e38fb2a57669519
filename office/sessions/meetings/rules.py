"""Each kind of body's default rules, and the list of people of a meeting."""

import re
from collections.abc import Collection, Iterable, Mapping
from datetime import datetime

from msgspec import Struct
from msgspec.structs import replace

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.kinds import ItemKind
from hub.meeting.people import Person, Role
from hub.meeting.rules.thresholds import MAJORITY_OF_TOTAL, TWO_THIRDS_OF_TOTAL
from hub.meeting.sitting.names import fold
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.session import Plan
from hub.meeting.sitting.suspensions import suspend
from hub.meeting.state.host_state import (
    COUNCIL_BODIES,
    Body,
    BodyKind,
    BodyRules,
    Host,
    MeetingPurpose,
    Threshold,
)
from hub.meeting.state.meeting import Item, Meeting, Room
from hub.meeting.state.vote_state import Rule

DEFAULT_RULES = {
    BodyKind.STANDING: BodyRules(
        quorum=Threshold.TWO_THIRDS, casting_vote=True, guests_first=False
    ),
    BodyKind.COMMITTEE: BodyRules(guests_first=False, always_votes=True),
    BodyKind.GROUP: BodyRules(quorum=Threshold.NONE, guests_first=False),
    BodyKind.TEAM: BodyRules(quorum=Threshold.NONE),
    BodyKind.OFFICE: BodyRules(quorum=Threshold.NONE, guests_first=False, any_member_chairs=True),
    BodyKind.DELEGATION: BodyRules(),
}
EXECUTIVE = re.compile("ubnd|uy ban nhan dan")
FRONT = re.compile(r"mat tran|mttq")
QUESTIONING = re.compile("(tien hanh |phien )?(chat van|nhom van de)")
UNDRAFTED_ROLES = frozenset({Role.OBSERVER, Role.ROOM_OPERATOR})
GUEST_ROLES = frozenset({Role.INVITEE, Role.BEHALF})


class Guest(Struct, frozen=True, kw_only=True):
    """Somebody who speaks and never votes. Without a `person`, they get a new account."""

    person: str = ""
    name: str = ""
    title: str = ""
    represents: str | None = None  # whose substitute they are


class MeetingDraft(Struct, frozen=True, kw_only=True):
    """What an organizer chooses. `bodies` are keys, the leading body's first; times are local."""

    bodies: tuple[str, ...]
    starts: datetime
    ends: datetime | None = None  # two hours later
    name: str = ""  # made from the bodies and the purpose
    venue: str = ""
    online: bool = False
    instant: bool = False
    purpose: MeetingPurpose = MeetingPurpose.ORDINARY
    agenda: tuple[str | Item, ...] = ()
    guests: tuple[Guest, ...] = ()
    usual_guests: bool = True  # also invite those whom the bodies' rules name
    chair: str = ""  # the leading body's head
    secretary: str = ""  # the body's usual one, else the organizer
    settings: dict[str, bool | int | str] = {}  # changes to the meeting's `Settings`


def without_suspended(body: Body, suspended: Collection[str], *, in_total: bool) -> Body:
    if body.kind not in COUNCIL_BODIES:
        return body
    return replace(
        body,
        members=tuple(member for member in body.members if member not in suspended),
        heads=tuple(head for head in body.heads if head not in suspended),
        suspended=tuple(member for member in body.members if member in suspended),
        suspended_in_total=in_total,
    )


def possible_chairs(host: Host) -> tuple[str, ...]:
    """Return who may chair, the usual chair first. Without a head, any member may."""
    if host.instant:
        return (host.organizer,)
    lead = host.bodies[0]
    return lead.members if lead.rules.any_member_chairs else lead.heads or lead.members


def choose_chair(host: Host, wanted: str) -> str:
    """Return the wanted chair, or the usual one if none is named. Refuse one who may not chair."""
    chairs = possible_chairs(host)
    if not chairs:
        raise UserError("bodies.no_members", body=host.bodies[0].name)
    if wanted and wanted not in chairs:
        raise UserError("bodies.may_not_chair")
    return wanted or chairs[0]


def list_people(
    host: Host,
    chair: str,
    guests: Iterable[Guest],
    clerks: Iterable[str],
    directory: Mapping[str, Person],
) -> tuple[Person, ...]:
    """Return members, guests and staff. `directory` has the name and title of every account."""
    people: dict[str, Person] = {}

    def add(key: str, role: Role, **changes: object) -> None:
        """List a person with one more role. Raise UserError if they have no account."""
        person = people.get(key) or directory.get(key)
        if person is None:
            raise UserError("unknown_person")
        people[key] = replace(person, roles=tuple(dict.fromkeys((*person.roles, role))), **changes)

    suspended = [member for body in host.bodies for member in body.suspended]
    for member in (*(host.members or [chair]), *suspended):
        add(member, Role.DELEGATE, mandate=True)
    for guest in guests:
        if not host.allows_substitute(guest.represents):
            raise UserError("no_substitutes")
        if guest.person not in people:
            people[guest.person] = _guest(guest, directory)
    for key in possible_chairs(host):
        add(key, Role.PRESIDIUM)
    for key in filter(None, (host.secretary, host.organizer, chair)):
        add(key, Role.SECRETARY)
    for key in clerks if host.office_serves else ():
        add(key, Role.CLERK)
    people |= {key: suspend(people[key]) for key in suspended}
    return tuple(person for person in people.values() if person.represents in (None, *people))


def _guest(guest: Guest, directory: Mapping[str, Person]) -> Person:
    known = directory.get(guest.person, Person(id=guest.person, name=guest.name))
    role = Role.BEHALF if guest.represents else Role.INVITEE
    title = guest.title or known.title
    return replace(known, roles=(role,), title=title, represents=guest.represents)


def number_items(agenda: Iterable[str | Item], sitting: str) -> tuple[Item, ...]:
    """Put the items into the sitting. Those without an id get the next numbers."""
    items = [Item(id="", title=entry) if isinstance(entry, str) else entry for entry in agenda]
    last = max((int(item.id) for item in items if item.id.isdecimal()), default=0)
    numbers = iter(range(last + 1, last + 1 + len(items)))
    return tuple(replace(item, id=item.id or str(next(numbers)), sitting=sitting) for item in items)


def with_questioning(agenda: Iterable[str | Item]) -> list[Item]:
    items = [Item(id="", title=entry) if isinstance(entry, str) else entry for entry in agenda]
    items = [
        replace(item, kind=ItemKind.QUESTIONING) if QUESTIONING.match(fold(item.title)) else item
        for item in items
    ]
    if all(item.kind is not ItemKind.QUESTIONING for item in items):
        title = text("vi", "bodies.item_questioning")
        items.append(Item(id="", title=title, kind=ItemKind.QUESTIONING))
    return items


def standing_invitees(kinds: Mapping[str, str]) -> tuple[str, str]:
    executive = (name for name, kind in kinds.items() if kind == "peoples_committee")
    front = (name for name in kinds if FRONT.search(fold(name)))
    return next(executive, "Ủy ban nhân dân"), next(front, "Ủy ban Mặt trận Tổ quốc Việt Nam")


def names_body(title: str, body: str) -> bool:
    title = fold(title)
    body = fold(body)
    return body in title or any(
        pattern.search(body) and pattern.search(title) for pattern in (EXECUTIVE, FRONT)
    )


def represented_bodies(outline: Outline, usual: Mapping[str, Guest]) -> list[str]:
    """Return those of the bodies that are always invited of which somebody is on the list.

    `usual` has each body's usual representative. Any other guest counts by their title.
    """
    titles = "; ".join(outline.guests)
    listed = {name for name, guest in usual.items() if guest.person in outline.roles}
    names = (outline.host or Host()).invited
    return [name for name in names if name in listed or names_body(titles, name)]


def without_substitutes(guests: Iterable[Guest]) -> tuple[Guest, ...]:
    return tuple(guest for guest in guests if not guest.represents)


def voting_rule(host: Host) -> Rule:
    """Return the strictest of the bodies' majorities, as the rule that a vote has by default."""
    rule = MAJORITY_OF_TOTAL
    if any(body.rules.majority is Threshold.TWO_THIRDS for body in host.bodies):
        rule = replace(TWO_THIRDS_OF_TOTAL, id=rule.id, name=text("vi", "bodies.share_two_thirds"))
    elif host.casting_voter:
        rule = replace(rule, name=text("vi", "bodies.rule_casting"))
    return replace(rule, citation=text("vi", "bodies.citation"), effective_from="")


def is_outdated(outline: Outline, bodies: Mapping[str, Body], clerks: Iterable[str]) -> bool:
    """Say whether a meeting differs from the bodies of its day, or from the Office's clerks."""
    host = outline.host or Host()
    listed = {person for person, roles in outline.roles.items() if Role.CLERK in roles}
    changed = any(bodies.get(body.key, body) != body for body in host.bodies)
    return changed or (host.office_serves and listed != set(clerks))


def without_leavers(draft: MeetingDraft, was: Host, now: Host) -> tuple[str, MeetingDraft]:
    """Return the organizer and the draft, less the choices that the bodies no longer allow.

    The chair takes over from an organizer who has left the bodies.
    """
    left = set(was.members) - set(now.members)
    chair = choose_chair(now, draft.chair if draft.chair in possible_chairs(now) else "")
    organizer = chair if was.organizer in left else was.organizer
    return organizer, replace(
        draft,
        chair=chair,
        secretary="" if draft.secretary in left else draft.secretary,
        guests=tuple(guest for guest in draft.guests if now.allows_substitute(guest.represents)),
    )


def keep_arrangements(plan: Plan, meeting: Meeting) -> Plan:
    rooms = {
        key: Room(id=key, name=room.name, kind=room.kind, joins=room.joins)
        for key, room in meeting.rooms.items()
    }
    rooms |= {room.id: room for room in plan.rooms}
    people = {person.id: person for person in plan.people}
    same_place = meeting.host and plan.host and meeting.host.online == plan.host.online
    for key, person in meeting.people.items():
        roles = tuple(role for role in person.roles if role in UNDRAFTED_ROLES)
        if key in people:
            room = person.room if same_place else people[key].room
            people[key] = replace(people[key], room=room, roles=(*people[key].roles, *roles))
        elif roles:
            people[key] = Person(id=key, name=person.name, roles=roles, room=person.room)
    sittings = meeting.sittings | {sitting.id: sitting for sitting in plan.sittings}
    items = (replace(item, sitting=meeting.items.get(item.id, item).sitting) for item in plan.items)
    return replace(
        plan,
        people=tuple(people.values()),
        rooms=tuple(rooms.values()),
        sittings=tuple(sittings.values()),
        items=tuple(items),
    )
