"""Filters a session's list of people, and turns a filled-in form into a person."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from hub.auth.rights import ATTENDING, LEADING
from hub.meeting.conditions import MAX_TITLE_LENGTH
from hub.meeting.people import Person, Role
from hub.meeting.sitting import names
from hub.meeting.sitting.discussion import roles_anywhere
from hub.meeting.sitting.home import HOME
from hub.meeting.sitting.membership import STAFF
from hub.meeting.state.meeting import Meeting, Room
from hub.web.typed_text import within
from office.council.accounts.lookup import find_by_seat

GIVEN = (
    Role.DELEGATE,
    Role.PRESIDIUM,
    Role.SECRETARY,
    Role.CLERK,
    Role.TECHNICIAN,
    Role.INVITEE,
    Role.BEHALF,
    Role.ROOM_OPERATOR,
    Role.OBSERVER,
    Role.ADMINISTRATOR,
)
KINDS = ("everybody", "delegates", "staff", "others")


class RemoteRoom(NamedTuple):
    room: Room
    people: list[Person]

    @property
    def operators(self) -> list[str]:
        return [person.name for person in self.people if Role.ROOM_OPERATOR in person.roles]


def remote_rooms(meeting: Meeting) -> list[RemoteRoom]:
    """Return the remote rooms with their people. Those at home share no room."""
    return [
        RemoteRoom(room, [person for person in meeting.people.values() if person.room == room.id])
        for room in meeting.rooms.values()
        if room.joins and room.id != HOME
    ]


def listed(meeting: Meeting, asked: str, kind: str) -> list[Person]:
    seated = find_by_seat(meeting, asked)
    people = (
        person
        for person in meeting.people.values()
        if is_of(person, kind)
        and (
            person.id in seated
            or names.found(asked, f"{person.name} {person.id} {person.seat or ''}")
        )
    )
    return sorted(people, key=lambda person: names.sort_key(person.name))


def is_of(person: Person, kind: str) -> bool:
    staff = bool(STAFF & set(person.roles)) and not person.mandate
    match kind:
        case "delegates":
            return person.mandate
        case "staff":
            return staff
        case "others":
            return not person.mandate and not staff
    return True


def parse_person_form(
    form: Mapping[str, str], ticked: Sequence[str], person: Person | None
) -> Person:
    """Return the person a form describes; roles the form does not offer stay as they are."""
    offered = {role for role in GIVEN if role in ticked}
    roles = {role for role in person.roles if role not in GIVEN} if person else set()
    return Person(
        id=person.id if person else "".join(form.get("id", "").split()),
        name=within(" ".join(form.get("name", "").split()), MAX_TITLE_LENGTH),
        roles=_ordered(offered | roles, person),
        mandate=form.get("mandate") == "on",
        title=within(" ".join(form.get("title", "").split()), MAX_TITLE_LENGTH),
        group=form.get("group") or None,
        seat=form.get("seat") or None,
        room=form.get("room") or "hall",
        represents=form.get("represents") or None,
        sex=person.sex if person else None,
        constituency=person.constituency if person else None,
        born=person.born if person else None,
    )


def free_seats(meeting: Meeting, person: Person | None) -> list[str]:
    taken = {entry.seat for entry in meeting.people.values() if entry.seat}
    own = person.seat if person else None
    known = [seat.id for seat in meeting.plan.seats if seat.id not in taken or seat.id == own]
    return known if own is None or own in known else [own, *known]


def gets_card(meeting: Meeting, person: Person) -> bool:
    return bool((ATTENDING | LEADING) & roles_anywhere(meeting, person.id))


def _ordered(roles: set[Role], person: Person | None) -> tuple[Role, ...]:
    """Return roles in the order that the person had them, so that an unchanged form is equal."""
    before = [role for role in person.roles if role in roles] if person else []
    return (
        *before,
        *dict.fromkeys(entry for entry in (*GIVEN, *Role) if entry in roles - set(before)),
    )
