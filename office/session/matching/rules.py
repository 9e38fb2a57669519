"""People of a file are known by name, group and title; their ids may be mere row numbers."""

from __future__ import annotations

import re
import unicodedata
from collections import Counter, defaultdict
from difflib import SequenceMatcher, get_close_matches
from itertools import count
from typing import TYPE_CHECKING

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.base import Refused
from hub.meeting.people import Person
from hub.meeting.sitting.names import fold
from hub.meeting.sitting.session import Plan

if TYPE_CHECKING:
    from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence

    from hub.meeting.people import Group
    from hub.meeting.state.meeting import Meeting

NEW = ""  # the answer "nobody we know"
ALIKE, ALIKE_WITH_ID = 0.88, 0.7  # how much of two names is the same before anybody is asked
_TONE = re.compile("[\u0300\u0309\u0303\u0301\u0323]")
_NUMBER = re.compile(r"[0-9]{1,8}$")
_TRAITS: tuple[Callable[[Person], Hashable], ...] = (
    lambda one: (one.mandate, one.group if one.mandate else (one.title, frozenset(one.roles))),
    lambda one: (one.mandate, one.group, one.title, frozenset(one.roles)),
)


class Known(Struct, frozen=True):
    """Somebody the house knows; of who is not `listed` in a recent session, only the name."""

    person: Person
    said: str
    listed: bool


class Doubt(Struct, frozen=True):
    """A row of the file that may be one of these, or somebody new."""

    row: str
    said: str
    among: tuple[Known, ...]
    name: str
    likely: str | None = None  # none where a guess could hand somebody another's card


class Matched(Struct, frozen=True):
    """The plan under the house's ids; while a doubt is `open` it must not be stored."""

    plan: Plan
    doubts: tuple[Doubt, ...]
    open: tuple[Doubt, ...]
    moved: tuple[tuple[Person, str], ...]  # rows that get another id than the file says
    unsure: frozenset[str]  # the ids that the rows of open doubts have meanwhile


def known_people(accounts: Mapping[str, str], recent: Iterable[Meeting]) -> list[Known]:
    """Return who holds each id: by the accounts' names, and what recent sessions say of them."""
    bare = (Person(id=id, name=name) for id, name in accounts.items())
    known = {one.id: Known(one, _said(one, ()), False) for one in bare}
    for meeting in recent:
        for one in meeting.people.values():
            if spelt(accounts.get(one.id, one.name)) == spelt(one.name):
                known[one.id] = Known(one, _said(one, meeting.groups.values()), True)
    return list(known.values())


def doubts_about(plan: Plan, known: Sequence[Known]) -> tuple[Doubt, ...]:
    """Return the rows that may be somebody known; slow where there are many `comparisons`."""
    sure = _sure(plan.people, known)
    taken = set(sure.values())
    doubts = _doubts(plan, sure, [one for one in known if one.person.id not in taken])
    offered = Counter(
        one for it in doubts for one in it.among if fold(one.person.name) == fold(it.name)
    )
    rows = {one.id: one for one in plan.people}
    return tuple(replace(it, likely=_likely(rows[it.row], it.among, offered)) for it in doubts)


def comparisons(plan: Plan, known: Sequence[Known]) -> int:
    """Return how many pairs of names have to be compared letter by letter."""
    sure = len(_sure(plan.people, known))
    return (len(plan.people) - sure) * (len(known) - sure)


def matched(
    plan: Plan,
    known: Sequence[Known],
    answers: Mapping[str, str],
    doubts: tuple[Doubt, ...] | None = None,
) -> Matched:
    """Give everybody the id they had, and newcomers one that nobody ever had."""
    ids = _sure(plan.people, known)
    doubts = doubts_about(plan, known) if doubts is None else doubts
    unanswered = []
    for doubt in doubts:
        answer = answers.get(doubt.row)
        if answer and answer in (one.person.id for one in doubt.among):
            if answer in ids.values():
                raise Refused("office.match_twice", id=answer)
            ids[doubt.row] = answer
        elif answer != NEW:
            unanswered.append(doubt)
    ids |= _fresh([one.id for one in plan.people if one.id not in ids], known)
    asked = {doubt.row for doubt in unanswered}
    moved = ((one, ids[one.id]) for one in plan.people if one.id not in {ids[one.id], *asked})
    unsure = frozenset(ids[row] for row in asked)
    return Matched(_under(plan, ids), doubts, tuple(unanswered), tuple(moved), unsure)


def spelt(name: str) -> str:
    """Return a name as it is compared: `Hoà` is `HÒA`, but `Hùng` is not `Hưng`."""
    words = unicodedata.normalize("NFD", name.casefold()).split()
    return " ".join(_TONE.sub("", word) + "".join(_TONE.findall(word)) for word in words)


def _said(person: Person, groups: Iterable[Group]) -> str:
    return _described(f"{person.name} ({person.id})", person, groups)


def _quoted(row: Person, plan: Plan) -> str:
    """Describe a row without id and seat: where the file has none, they are somebody else's."""
    same = [one for one in plan.people if one.name == row.name]
    which = f" ({same.index(row) + 1}/{len(same)})" if len(same) > 1 else ""
    return _described(row.name + which, replace(row, seat=None), plan.groups)


def _described(name: str, person: Person, groups: Iterable[Group]) -> str:
    group = next((one.name for one in groups if one.id == person.group), "")
    return " · ".join(filter(None, (name, person.title, group, person.seat)))


def _by(
    key: Callable[[Person], Hashable], people: Iterable[Person]
) -> dict[Hashable, list[Person]]:
    found = defaultdict(list)
    for one in people:
        found[key(one)].append(one)
    return found


def _sure(rows: Iterable[Person], known: Sequence[Known]) -> dict[str, str]:
    def name(one: Person) -> str:
        return spelt(one.name)

    listed = _by(name, (one.person for one in known if one.listed))
    others = _by(name, (one.person for one in known if not one.listed))
    ids: dict[str, str] = {}
    for called, namesakes in _by(name, rows).items():
        ids |= _told_apart(namesakes, listed[called] or others[called])
    return ids


def _told_apart(rows: list[Person], known: list[Person]) -> dict[str, str]:
    """Pair people of one name where something more than the name leaves no choice."""
    ids: dict[str, str] = {}
    # Where only one of two lists names groups, the post has to tell.
    comparable = any(one.group for one in rows) == any(one.group for one in known)
    for trait in _TRAITS if comparable else (_post,):
        had = _by(trait, known)
        for value, same in _by(trait, rows).items():
            if len(same) == len(had[value]) == 1:
                ids[same[0].id] = had[value][0].id
    left = {one for one in rows if one.id not in ids}
    free = {one for one in known if one.id not in ids.values()}
    # The id decides only where nothing at all has changed, or nothing else is known of one person.
    bare = len(rows) == 1 and known == [Person(id=rows[0].id, name=rows[0].name)]
    if left == free or bare:
        ids |= {one.id: one.id for one in left}
    return ids


def _post(one: Person) -> Hashable:
    return one.mandate, one.title or one.group, frozenset(one.roles)


def _doubts(plan: Plan, sure: Mapping[str, str], free: Sequence[Known]) -> tuple[Doubt, ...]:
    plain = [fold(one.person.name) for one in free]
    doubts = []
    for row in (one for one in plan.people if one.id not in sure):
        name = fold(row.name)
        close = get_close_matches(name, set(plain), cutoff=ALIKE)
        among = tuple(
            one
            for one, other in zip(free, plain, strict=True)
            if other in close or (one.person.id == row.id and _resembles(name, other))
        )
        if among:
            doubts.append(Doubt(row.id, _quoted(row, plan), among, row.name))
    return tuple(doubts)


def _likely(row: Person, among: Sequence[Known], offered: Mapping[Known, int]) -> str | None:
    """Guess the same person only one to one, where the name or all but its marks has stayed."""
    alike = [one for one in among if _TRAITS[-1](one.person) == _TRAITS[-1](row)]
    named = [one for one in among if fold(one.person.name) == fold(row.name)]
    if not named:
        return None if alike else NEW
    listed = [one for one in named if one.listed]
    if len(listed) != 1 or offered[listed[0]] > 1:
        return None
    was = listed[0].person
    return was.id if spelt(was.name) == spelt(row.name) or listed[0] in alike else None


def _resembles(name: str, other: str) -> bool:
    return SequenceMatcher(None, name, other).ratio() >= ALIKE_WITH_ID


def _fresh(rows: Sequence[str], known: Sequence[Known]) -> dict[str, str]:
    """Return newcomers' ids; one that is made ends in a free number, which its holder types."""
    taken = {one.person.id.casefold() for one in known}
    used = {int(found[0]) for id in (*taken, *rows) if (found := _NUMBER.search(id))}
    free = (number for number in count(1) if number not in used)

    def made(id: str) -> str:
        stem = id.rstrip("0123456789")
        return stem + str(next(free)).zfill(len(id) - len(stem))

    return {id: made(id) if id.casefold() in taken else id for id in rows}


def _under(plan: Plan, ids: Mapping[str, str]) -> Plan:
    """Return the plan with every mention of a person under the new id."""

    def maybe(id: str | None) -> str | None:
        return id and ids.get(id, id)

    def each(some: Iterable[str]) -> tuple[str, ...]:
        return tuple(ids.get(id, id) for id in some)

    people = (replace(it, id=ids[it.id], represents=maybe(it.represents)) for it in plan.people)
    led = (
        replace(it, presiding=maybe(it.presiding), secretary=maybe(it.secretary))
        for it in plan.rooms
    )
    holders = (replace(it, person=ids.get(it.person, it.person)) for it in plan.office_holders)
    issues = (replace(it, respondents=each(it.respondents)) for it in plan.issue_groups)
    return replace(
        plan,
        people=tuple(people),
        rooms=tuple(replace(it, members=each(it.members)) for it in led),
        presiding=maybe(plan.presiding),
        office_holders=tuple(holders),
        issue_groups=tuple(issues),
    )
