"""Who takes part: people added late, changed, and delegates whose mandate begins or ends."""

from collections.abc import Collection, Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL, HUB_ACTOR, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import MAX_TITLE_LENGTH, has_begun, refuse_closed_session, require_text
from hub.meeting.people import Person, Role
from hub.meeting.shapes import PeoplePart, PersonShape
from hub.meeting.sitting.names import sort_key
from hub.meeting.sitting.namesakes import apart
from hub.meeting.state.host_state import Host
from hub.meeting.state.meeting import Meeting

OFFICE = frozenset({Role.ADMINISTRATOR, Role.CLERK, Role.SECRETARY})
STAFF = frozenset({Role.ADMINISTRATOR, Role.SECRETARY, Role.CLERK, Role.TECHNICIAN})
NEVER_GIVEN = frozenset({Role.PRESIDING, Role.HUB})  # the meeting itself says who these are
LONGEST_ID = 40


class AddPerson(Command, frozen=True):
    """Let somebody take part who was not planned: an invitee, a by-elected delegate, a helper."""

    allowed: ClassVar = OFFICE
    person: Person
    reason: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if self.person.id in meeting.people:
            raise UserError("person_exists")
        nobody = Person(id=self.person.id, name=self.person.name)
        reason = _check_change(meeting, context, nobody, self.person, self.reason)
        return [PersonAdded(person=self.person, reason=reason)]


class ChangePerson(Command, frozen=True):
    """Correct what is known of somebody, or end a mandate: N changes from the next vote on.

    `was` is the person as the asker saw them, so that two correcting at once undo nothing.
    """

    allowed: ClassVar = OFFICE
    was: Person
    person: Person
    reason: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        known = known_person(meeting, self.person.id)
        person = completed(self.person, known)
        if completed(self.was, known) != known:
            raise UserError("changed_meanwhile")
        if person == known:
            raise UserError("nothing_changed")
        presides = meeting.rooms[HALL].presiding == known.id
        if presides and Role.PRESIDIUM in set(known.roles) - set(self.person.roles):
            raise UserError("presides_now")
        reason = _check_change(meeting, context, known, person, self.reason)
        return [PersonChanged(person=person, reason=reason)]


class EndMandate(Command, frozen=True):
    """Record that somebody is a delegate no more; a vote that is open keeps its roll."""

    allowed: ClassVar = OFFICE
    person: str
    reason: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        person = known_person(meeting, self.person)
        refuse_suspended(person)
        if not person.mandate:
            raise UserError("not_a_delegate")
        change = ChangePerson(was=person, person=without_mandate(person), reason=self.reason)
        return change.decide(meeting, context)


def known_person(meeting: Meeting, person: str) -> Person:
    """Return somebody on the list, or raise UserError."""
    known = meeting.people.get(person)
    if known is None:
        raise UserError("unknown_person")
    return known


def completed(person: Person, known: Person) -> Person:
    """Keep what a form or an older client leaves out."""
    constituency = known.constituency if person.constituency is None else person.constituency
    born = known.born if person.born is None else person.born
    sex = person.sex or known.sex
    return replace(person, sex=sex, constituency=constituency, born=born, suspended=known.suspended)


def refuse_suspended(person: Person | None) -> None:
    """Raise UserError if somebody is suspended."""
    if person and person.suspended:
        raise UserError("delegate_suspended")


def without_mandate(person: Person) -> Person:
    """Return a person whose mandate has ended: no vote, no seat, not counted in N any more."""
    ended = {Role.DELEGATE, Role.PRESIDIUM}
    roles = tuple(role for role in person.roles if role not in ended)
    return replace(person, mandate=False, roles=roles, seat=None)


def _check_change(
    meeting: Meeting, context: CommandContext, before: Person, after: Person, reason: str
) -> str:
    """Return the reason of a change of people, or raise UserError.

    Changed rights need a reason once the session is open; nobody changes their own, and only an
    administrator makes or unmakes staff.
    """
    refuse_closed_session(meeting)
    refuse_wrong_person(after, {*meeting.people, after.id}, meeting.groups, meeting.rooms)
    others = (other for other in meeting.people.values() if other.id != after.id)
    if after.seat and any(other.seat == after.seat for other in others):
        raise UserError("seat_taken")
    roles = set(before.roles) ^ set(after.roles)
    rights = bool(roles) or before.mandate is not after.mandate
    if rights or not before.suspended:  # only the roster suspends and reinstates
        refuse_suspended(after)
    if rights and after.id == context.actor:
        raise UserError("own_rights")
    if meeting.host and not meeting.host.instant:
        _check_for_body(meeting.host, before, after)
    if roles & STAFF and Role.ADMINISTRATOR not in context.roles(meeting):
        raise UserError("staff_by_administrator")
    if (rights and has_begun(meeting)) or reason.strip():
        return require_text(reason, "reason_needed")
    return ""


def _check_for_body(host: Host, before: Person, after: Person) -> None:
    """Only a post in the body gives a vote or the right to chair."""
    gained = set(after.roles) - set(before.roles)
    if Role.PRESIDIUM in gained or (Role.DELEGATE in gained and after.id not in host.members):
        raise UserError("members_by_post")
    if not host.allows_substitute(after.represents):
        raise UserError("no_substitutes")


def refuse_wrong_person(
    person: Person,
    people: Collection[str],
    groups: Collection[str],
    rooms: Collection[str],
) -> None:
    """Raise UserError when a person can't be what the entry says."""
    require_text(person.name, "name_needed")
    require_text(person.id, "person_id_needed", most=LONGEST_ID)
    if (
        person.id == HUB_ACTOR
        or NEVER_GIVEN & set(person.roles)
        or len(person.title) > MAX_TITLE_LENGTH
    ):
        raise UserError("wrong_person")
    if person.group is not None and person.group not in groups:
        raise UserError("unknown_group")
    if person.room not in rooms:
        raise UserError("unknown_room")
    if person.mandate and Role.DELEGATE not in person.roles and Role.BEHALF not in person.roles:
        raise UserError("delegate_role_missing")
    behalf = Role.BEHALF in person.roles
    if behalf and (person.mandate or Role.DELEGATE in person.roles):
        raise UserError("behalf_never_votes")
    if behalf is not (person.represents is not None):
        raise UserError("behalf_of_whom")
    if person.represents is not None and person.represents not in people:
        raise UserError("unknown_person")


class PersonAdded(Event, frozen=True):
    """Somebody takes part from now on."""

    person: Person
    reason: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return replace(meeting, people={**meeting.people, self.person.id: self.person})

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return (self.person.id,)


class PersonChanged(Event, frozen=True):
    """What is known of somebody is another from now on; a vote that is open keeps its roll."""

    person: Person
    reason: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        key, leavers = self.person.id, meeting.leavers
        if self.person.mandate or self.person.suspended:
            leavers -= {key}
        elif meeting.people[key].mandate or meeting.people[key].suspended:
            leavers |= {key}
        return replace(meeting, people={**meeting.people, key: self.person}, leavers=leavers)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return (self.person.id,)


def people_part(meeting: Meeting) -> PeoplePart:
    """Return everybody who takes part, sorted by given name."""
    order = sorted(meeting.people.values(), key=lambda person: (sort_key(person.name), person.id))
    return PeoplePart(
        people={person.id: _shape(person) for person in order},
        order=tuple(person.id for person in order),
        groups={group.id: group.name for group in meeting.groups.values()},
        apart=apart(meeting) or None,
    )


def _shape(person: Person) -> PersonShape:
    fields = {name: getattr(person, name) for name in PersonShape.__struct_fields__}
    fields["suspended"] = bool(person.suspended) or None
    return PersonShape(**fields)


COMMANDS = (AddPerson, ChangePerson, EndMandate)
EVENTS = (PersonAdded, PersonChanged)
