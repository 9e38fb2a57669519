"""What a plan would change in a stored session."""

from collections.abc import Iterable
from difflib import SequenceMatcher
from operator import attrgetter

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.base import HALL, HUB_ACTOR, Stamp
from hub.meeting.people import Person
from hub.meeting.sitting.session import Plan, SessionPlanned
from hub.meeting.sitting.session_changes import OF_SESSION, OF_SITTING
from hub.meeting.state.meeting import Item, Meeting, Room, Sitting
from office.sessions.session.matching.rules import MatchResult

_CONTENT = attrgetter("title", "kind", "presenter", "minutes", "sitting", "resolution")
_OTHERS = {
    "groups": "office.group",
    "plan": "office.seat_plan",
    "questioning": "office.counted_questioning",
}
UNLISTED = "office.diff_unlisted"  # storing changes something that has no line of its own


class Differences(Struct, frozen=True):
    details: tuple[tuple[str, str, str], ...] = ()  # which, as stored, as in the file
    sittings: tuple[tuple[Sitting, Sitting], ...] = ()
    sittings_added: tuple[str, ...] = ()
    sittings_gone: tuple[str, ...] = ()
    rooms_changed: tuple[str, ...] = ()
    items_added: tuple[str, ...] = ()
    items_gone: tuple[str, ...] = ()
    items_changed: tuple[tuple[Item, Item], ...] = ()
    items_moved: tuple[tuple[str, int, int], ...] = ()  # which, from which place, to which
    people_added: tuple[Person, ...] = ()
    people_gone: tuple[Person, ...] = ()
    people_changed: tuple[Person, ...] = ()
    presiding: tuple[str | None, ...] = ()  # who does from now on, if another
    others: tuple[str, ...] = ()  # the keys of what else differs

    @property
    def count(self) -> int:
        return sum(len(getattr(self, field)) for field in self.__struct_fields__)


def after(before: Meeting, plan: Plan) -> Meeting:
    return SessionPlanned(plan=plan).apply(before, Stamp(before.number, before.at, HUB_ACTOR))


def changes_nothing(before: Meeting, plan: Plan) -> bool:
    """Say whether the plan is what is stored, so that nothing need be written."""
    return after(before, plan) == before


def differences(before: Meeting, plan: Plan) -> Differences:
    new = after(before, plan)
    found = replace(
        _with_items(_of_convening(before, plan), before, new),
        people_added=tuple(person for person in plan.people if person.id not in before.people),
        people_gone=tuple(
            person for person in before.people.values() if person.id not in new.people
        ),
        people_changed=tuple(
            person for person in plan.people if before.people.get(person.id, person) != person
        ),
        presiding=() if before.rooms[HALL].presiding == plan.presiding else (plan.presiding,),
        others=tuple(
            key for value, key in _OTHERS.items() if getattr(before, value) != getattr(new, value)
        ),
    )
    return found if found.count or new == before else replace(found, others=(UNLISTED,))


def resolved_differences(result: Differences, match: MatchResult) -> Differences:
    """Return the differences without the people whose identity is still being asked about."""
    maybe = {existing_person.person.id for doubt in match.open for existing_person in doubt.among}
    return replace(
        result,
        people_added=tuple(
            person for person in result.people_added if person.id not in match.unsure
        ),
        people_gone=tuple(person for person in result.people_gone if person.id not in maybe),
        presiding=tuple(who for who in result.presiding if who not in match.unsure),
    )


def _of_convening(before: Meeting, plan: Plan) -> Differences:
    details = (
        (key, getattr(before.session, key), getattr(plan.session, key)) for key in OF_SESSION
    )
    old, new = before.sittings, {sitting.id: sitting for sitting in plan.sittings}
    details_of = attrgetter(*OF_SITTING)
    pairs = ((old.get(key, sitting), sitting) for key, sitting in new.items())
    return Differences(
        details=tuple((key, was, now) for key, was, now in details if was != now),
        sittings=tuple((was, now) for was, now in pairs if details_of(was) != details_of(now)),
        sittings_added=tuple(sitting.title for key, sitting in new.items() if key not in old),
        sittings_gone=tuple(sitting.title for key, sitting in old.items() if key not in new),
        rooms_changed=tuple(
            sorted({room[0] for room in _rooms(before.rooms.values()) ^ _rooms(plan.rooms)})
        ),
    )


def _rooms(rooms: Iterable[Room]) -> set[tuple[str, object]]:
    return {
        (
            room.name,
            (room.presiding, room.secretary, frozenset(room.groups), frozenset(room.members)),
        )
        for room in rooms
        if room.id != HALL and not room.aside
    }


def _with_items(result: Differences, before: Meeting, then: Meeting) -> Differences:
    old, new = ([meeting.items[key] for key in meeting.agenda] for meeting in (before, then))
    stayed, moved = pair_titles([item.title for item in old], [item.title for item in new])
    pairs = [(old[was], new[now]) for now, was in sorted((stayed | moved).items())]
    ids = {was.id: now.id for was, now in pairs}
    return replace(
        result,
        items_added=tuple(
            item.title for at, item in enumerate(new) if at not in stayed and at not in moved
        ),
        items_gone=tuple(item.title for item in old if item.id not in ids),
        items_changed=tuple(
            (was, now)
            for was, now in pairs
            if _CONTENT(was) != _CONTENT(now) or ids.get(was.parent or "") != now.parent
        ),
        items_moved=tuple((new[now].title, was + 1, now + 1) for now, was in moved.items()),
    )


def pair_titles(old: list[str], new: list[str]) -> tuple[dict[int, int], dict[int, int]]:
    """Pair old and new titles, as two maps from new position to old position.

    The first has the titles that kept their order, and the second those that moved. Items are
    matched by title, because a file's ids are only positions. A title reworded in its place also
    matches.
    """
    steps = SequenceMatcher(None, old, new).get_opcodes()
    gone, come = set(old) - set(new), set(new) - set(old)
    stayed = {
        now: was
        for _, start, end, first, last in steps
        for was, now in zip(range(start, end), range(first, last), strict=False)
        if old[was] == new[now]
        or (old[was] in gone and new[now] in come and _reworded(old[was], new[now]))
    }
    free: dict[str, list[int]] = {}
    for was in sorted(set(range(len(old))) - set(stayed.values())):
        free.setdefault(old[was], []).append(was)
    loose = ((now, free.get(title)) for now, title in enumerate(new) if now not in stayed)
    return stayed, {now: places.pop(0) for now, places in loose if places}


def _reworded(old: str, new: str) -> bool:
    was, now = set(old.casefold().split()), set(new.casefold().split())
    return 2 * len(was & now) >= len(was | now)
