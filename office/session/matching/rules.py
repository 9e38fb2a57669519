"""Match the people of a file with those who are known. Their ids may be mere row numbers.

An equal name needs evidence beside it: an equal date of birth, or an unchanged place on the list
of the same term. Without either, somebody is asked.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from difflib import SequenceMatcher, get_close_matches
from itertools import count
from typing import TYPE_CHECKING

from msgspec import Struct
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.people import Person
from hub.meeting.sitting.names import fold
from hub.meeting.sitting.session import Plan
from office.kit.same_person import Evidence, compare_births, format_birth, spelt
from office.roster.rules import is_same_term

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence

    from hub.meeting.people import Group
    from hub.meeting.state.meeting import Meeting

NEW = ""  # the answer "nobody we know"
ALIKE, ALIKE_WITH_ID = 0.88, 0.7  # how much of two names is the same before anybody is asked
NO_YEARS: Mapping[str, str] = {}
_NUMBER = re.compile(r"[0-9]{1,8}$")
_TRAITS: tuple[Callable[[Person], Hashable], ...] = (
    lambda person: (
        person.mandate,
        person.group if person.mandate else (person.title, frozenset(person.roles)),
    ),
    lambda person: (person.mandate, person.group, person.title, frozenset(person.roles)),
)


class Facts(Struct, frozen=True):
    """What a question shows of one person."""

    name: str = ""
    born: str = ""
    title: str = ""
    group: str = ""
    constituency: str = ""
    term: str = ""


class ExistingPerson(Struct, frozen=True):
    """Somebody who is known; of who is not `listed` in a session or the roster, only the name.

    `person.born` may be only a year.
    """

    person: Person
    said: str
    listed: bool
    former: bool = False  # was a delegate, but not in the term that the file is for
    facts: Facts = Facts()


class Doubt(Struct, frozen=True):
    """A row of the file that may be one of these, or somebody new."""

    row: str
    said: str
    among: tuple[ExistingPerson, ...]
    name: str
    likely: str | None = None  # none where a guess could hand somebody another's card
    facts: Facts = Facts()
    born_apart: bool = False  # all of them have another date of birth


class MatchResult(Struct, frozen=True):
    """The plan under the house's ids; while a doubt is `open` it must not be stored."""

    plan: Plan
    doubts: tuple[Doubt, ...]
    open: tuple[Doubt, ...]
    moved: tuple[tuple[Person, str], ...]  # rows that get another id than the file says
    unsure: frozenset[str]  # the ids that the rows of open doubts have meanwhile


def existing_people(
    accounts: Mapping[str, str], recent: Iterable[Meeting], term: str = ""
) -> list[ExistingPerson]:
    """Return who holds each id, for a list of a `term`. A later session overrules an earlier."""
    known = {
        id: _existing(Person(id=id, name=name), (), "", listed=False)
        for id, name in accounts.items()
    }
    serving = set()
    for meeting in recent:
        for person in meeting.people.values():
            if spelt(accounts.get(person.id, person.name)) != spelt(person.name):
                continue
            if is_same_term(meeting.session.term, term):
                serving.add(person.id)
            earlier = known[person.id].person.born if person.id in known else None
            dated = replace(person, born=person.born or earlier)
            entry = _existing(dated, meeting.groups.values(), meeting.session.term, listed=True)
            was_delegate = person.mandate or bool(person.suspended)
            known[person.id] = replace(entry, former=was_delegate and person.id not in serving)
    return list(known.values())


def doubts_about(
    plan: Plan, existing_persons: Sequence[ExistingPerson], years: Mapping[str, str] = NO_YEARS
) -> tuple[Doubt, ...]:
    """Return the rows that may be somebody known; slow where there are many `comparisons`.

    `years` has the rows' years of birth, for which a plan has no place.
    """
    plan = _with_years(plan, years)
    sure = _sure(plan.people, existing_persons)
    taken = set(sure.values())
    free = [known for known in existing_persons if known.person.id not in taken]
    doubts = _doubts(plan, sure, free)
    offered = Counter(
        known
        for doubt in doubts
        for known in doubt.among
        if fold(known.person.name) == fold(doubt.name)
    )
    rows = {person.id: person for person in plan.people}
    return tuple(
        replace(doubt, likely=_likely(rows[doubt.row], doubt.among, offered)) for doubt in doubts
    )


def comparisons(
    plan: Plan, existing_persons: Sequence[ExistingPerson], years: Mapping[str, str] = NO_YEARS
) -> int:
    """Return how many pairs of names have to be compared letter by letter."""
    sure = len(_sure(_with_years(plan, years).people, existing_persons))
    return (len(plan.people) - sure) * (len(existing_persons) - sure)


def match_people(
    plan: Plan,
    existing_persons: Sequence[ExistingPerson],
    answers: Mapping[str, str],
    doubts: tuple[Doubt, ...] | None = None,
    years: Mapping[str, str] = NO_YEARS,
) -> MatchResult:
    """Give everybody the id they had, and newcomers one that nobody ever had."""
    ids = _sure(_with_years(plan, years).people, existing_persons)
    doubts = doubts_about(plan, existing_persons, years) if doubts is None else doubts
    unanswered = []
    for doubt in doubts:
        answer = answers.get(doubt.row)
        if answer and answer in (existing_person.person.id for existing_person in doubt.among):
            if answer in ids.values():
                raise UserError("office.match_twice", id=answer)
            ids[doubt.row] = answer
        elif answer != NEW:
            unanswered.append(doubt)
    ids |= _fresh([person.id for person in plan.people if person.id not in ids], existing_persons)
    asked = {doubt.row for doubt in unanswered}
    moved = (
        (person, ids[person.id])
        for person in plan.people
        if person.id not in {ids[person.id], *asked}
    )
    unsure = frozenset(ids[row] for row in asked)
    return MatchResult(_under(plan, ids), doubts, tuple(unanswered), tuple(moved), unsure)


def _with_years(plan: Plan, years: Mapping[str, str]) -> Plan:
    people = (replace(person, born=person.born or years.get(person.id)) for person in plan.people)
    return replace(plan, people=tuple(people))


def _existing(
    person: Person, groups: Collection[Group], term: str, *, listed: bool
) -> ExistingPerson:
    name = f"{person.name} ({person.id})"
    facts = _facts(name, person, groups, term)
    return ExistingPerson(person, _described(name, person, groups), listed, facts=facts)


def _facts(name: str, person: Person, groups: Iterable[Group], term: str) -> Facts:
    group = next((entry.name for entry in groups if entry.id == person.group), "")
    born = format_birth(person.born)
    return Facts(name, born, person.title, group, person.constituency or "", term)


def _quoted(row: Person, plan: Plan) -> str:
    """Describe a row without id and seat: where the file has none, they are somebody else's."""
    same = [person for person in plan.people if person.name == row.name]
    which = f" ({same.index(row) + 1}/{len(same)})" if len(same) > 1 else ""
    return _described(row.name + which, replace(row, seat=None), plan.groups)


def _described(name: str, person: Person, groups: Iterable[Group]) -> str:
    facts = _facts(name, person, groups, "")
    return " · ".join(filter(None, (name, facts.born, facts.title, facts.group, person.seat)))


def _by(
    key: Callable[[Person], Hashable], people: Iterable[Person]
) -> dict[Hashable, list[Person]]:
    result = defaultdict(list)
    for person in people:
        result[key(person)].append(person)
    return result


def _sure(rows: Iterable[Person], existing_persons: Sequence[ExistingPerson]) -> dict[str, str]:
    """Return the ids of the rows for which there is evidence."""
    by_name: dict[Hashable, list[ExistingPerson]] = defaultdict(list)
    for known in existing_persons:
        by_name[spelt(known.person.name)].append(known)
    ids: dict[str, str] = {}
    for name, namesakes in _by(lambda person: spelt(person.name), rows).items():
        dated = _by_birth(namesakes, [known.person for known in by_name[name]])
        free = [known for known in by_name[name] if known.person.id not in dated.values()]
        listed = [known for known in free if known.listed] or free
        left = [row for row in namesakes if row.id not in dated]
        ids |= dated | _by_place(left, [known.person for known in listed if not known.former])
    return ids


def _by_birth(rows: list[Person], people: list[Person]) -> dict[str, str]:
    """Pair people of one name whose date of birth fits nobody else."""
    pairs = [
        (row.id, person.id)
        for row in rows
        for person in people
        if compare_births(row.born, person.born) is Evidence.SAME
    ]
    of_rows, of_people = Counter(row for row, _ in pairs), Counter(id for _, id in pairs)
    return {row: id for row, id in pairs if of_rows[row] == of_people[id] == 1}


def _by_place(rows: list[Person], people: list[Person]) -> dict[str, str]:
    """Pair people of one name and term whose place on the list leaves no choice."""
    ids: dict[str, str] = {}
    # Where only one of two lists names groups, the post has to tell namesakes apart.
    comparable = any(person.group for person in rows) == any(person.group for person in people)
    for trait in _TRAITS if comparable else (_mandate, _post):
        had = _by(trait, people)
        for value, same in _by(trait, rows).items():
            if len(same) == len(had[value]) == 1 and not _born_apart(same[0], had[value][0]):
                ids[same[0].id] = had[value][0].id
    left = {person for person in rows if person.id not in ids}
    free = {person for person in people if person.id not in ids.values()}
    # The id decides only where nothing at all has changed, or nothing else is known of one person.
    bare = len(rows) == 1 and people == [Person(id=rows[0].id, name=rows[0].name)]
    if left == free or bare:
        ids |= {person.id: person.id for person in left}
    return ids


def _born_apart(row: Person, person: Person) -> bool:
    return compare_births(row.born, person.born) is Evidence.DIFFERENT


def _mandate(person: Person) -> Hashable:
    return person.mandate or _post(person)


def _post(person: Person) -> Hashable:
    return person.mandate, person.title or person.group, frozenset(person.roles)


def _doubts(
    plan: Plan, sure: Mapping[str, str], free: Sequence[ExistingPerson]
) -> tuple[Doubt, ...]:
    plain = [fold(existing_person.person.name) for existing_person in free]
    doubts = []
    for row in (person for person in plan.people if person.id not in sure):
        name = fold(row.name)
        close = get_close_matches(name, set(plain), cutoff=ALIKE)
        among = tuple(
            existing_person
            for existing_person, other in zip(free, plain, strict=True)
            if other in close or (existing_person.person.id == row.id and _resembles(name, other))
        )
        if among:
            facts = _facts(row.name, row, plan.groups, plan.session.term)
            apart = all(_born_apart(row, known.person) for known in among)
            doubts.append(Doubt(row.id, _quoted(row, plan), among, row.name, None, facts, apart))
    return tuple(doubts)


def _likely(
    row: Person, among: Sequence[ExistingPerson], offered: Mapping[ExistingPerson, int]
) -> str | None:
    """Propose an answer only on evidence. An equal name alone gets none."""
    possible = [known for known in among if not _born_apart(row, known.person)]
    dated = [it for it in possible if compare_births(row.born, it.person.born) is Evidence.SAME]
    placed = [it for it in possible if not it.former and _TRAITS[-1](it.person) == _TRAITS[-1](row)]
    named = [known for known in possible if fold(known.person.name) == fold(row.name)]
    if not named:
        return None if dated or placed else NEW
    listed = [known for known in named if known.listed]
    if len(listed) != 1 or offered[listed[0]] > 1:
        return None
    return listed[0].person.id if listed[0] in (*dated, *placed) else None


def _resembles(name: str, other: str) -> bool:
    return SequenceMatcher(None, name, other).ratio() >= ALIKE_WITH_ID


def _fresh(rows: Sequence[str], existing_persons: Sequence[ExistingPerson]) -> dict[str, str]:
    """Return newcomers' ids; one that is made ends in a free number, which its holder types."""
    taken = {existing_person.person.id.casefold() for existing_person in existing_persons}
    used = {int(match[0]) for id in (*taken, *rows) if (match := _NUMBER.search(id))}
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

    people = (
        replace(person, id=ids[person.id], represents=maybe(person.represents))
        for person in plan.people
    )
    led = (
        replace(room, presiding=maybe(room.presiding), secretary=maybe(room.secretary))
        for room in plan.rooms
    )
    holders = (
        replace(holder, person=ids.get(holder.person, holder.person))
        for holder in plan.office_holders
    )
    issues = (replace(group, respondents=each(group.respondents)) for group in plan.issue_groups)
    return replace(
        plan,
        people=tuple(people),
        rooms=tuple(replace(room, members=each(room.members)) for room in led),
        presiding=maybe(plan.presiding),
        office_holders=tuple(holders),
        issue_groups=tuple(issues),
    )
