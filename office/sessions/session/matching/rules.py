"""Match the people of a file with those who are known. Their ids may be mere row numbers.

An equal name needs evidence beside it: an equal date of birth, or an unchanged group or post in the
same term of office. Without either, the row becomes a `Doubt`: a question that the clerk answers on
the import's preview.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Mapping, Sequence
from difflib import SequenceMatcher, get_close_matches
from itertools import count

from msgspec import Struct
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.people import Group, Person
from hub.meeting.sitting.names import fold
from hub.meeting.sitting.session import Plan
from hub.meeting.state.meeting import Meeting
from office.council.roster.rules import is_same_term
from office.kit.same_person import Evidence, comparable_name, compare_births, format_birth

NEW = ""  # the answer "nobody we know"
ALIKE, ALIKE_WITH_ID = 0.88, 0.7  # how much of two names is the same before anybody is asked
NO_YEARS: Mapping[str, str] = {}
_NUMBER = re.compile(r"[0-9]{1,8}$")
# Keys that tell namesakes apart, the coarser first.
_TRAITS: tuple[Callable[[Person], Hashable], ...] = (
    lambda person: (
        person.mandate,
        person.group if person.mandate else (person.title, frozenset(person.roles)),
    ),
    lambda person: (person.mandate, person.group, person.title, frozenset(person.roles)),
)


class Facts(Struct, frozen=True):
    name: str = ""
    born: str = ""
    title: str = ""
    group: str = ""
    constituency: str = ""
    term: str = ""


class ExistingPerson(Struct, frozen=True):
    """A known person, with `said` as their description in a question.

    Of somebody who is not `listed` in a session or the roster, only the name is known.
    `person.born` may be only a year.
    """

    person: Person
    said: str
    listed: bool
    former: bool = False  # was a delegate, but not in the term that the file is for
    facts: Facts = Facts()


class Doubt(Struct, frozen=True):
    """A row of the file that may be one of the known people in `among`, or somebody new.

    `said` describes the row, and `likely` is the proposed answer.
    """

    row: str
    said: str
    among: tuple[ExistingPerson, ...]
    name: str
    likely: str | None = None  # none where a guess could hand somebody another's card
    facts: Facts = Facts()
    born_apart: bool = False  # all of them have another date of birth


class MatchResult(Struct, frozen=True):
    """The plan with the people's stored ids. It must not be stored while a doubt is `open`."""

    plan: Plan
    doubts: tuple[Doubt, ...]
    open: tuple[Doubt, ...]
    moved: tuple[tuple[Person, str], ...]  # rows that get another id than the file says
    unsure: frozenset[str]  # the ids that the rows of open doubts have meanwhile


def existing_people(
    accounts: Mapping[str, str], recent: Iterable[Meeting], term: str = ""
) -> list[ExistingPerson]:
    """Return the known people, for matching a list of `term`. A later session's facts prevail."""
    known = {
        id: _existing(Person(id=id, name=name), (), "", listed=False)
        for id, name in accounts.items()
    }
    serving = set()
    for meeting in recent:
        for person in meeting.people.values():
            if comparable_name(accounts.get(person.id, person.name)) != comparable_name(
                person.name
            ):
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
    sure = _certain_matches(plan.people, existing_persons)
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
    sure = len(_certain_matches(_with_years(plan, years).people, existing_persons))
    return (len(plan.people) - sure) * (len(existing_persons) - sure)


def match_people(
    plan: Plan,
    existing_persons: Sequence[ExistingPerson],
    answers: Mapping[str, str],
    doubts: tuple[Doubt, ...] | None = None,
    years: Mapping[str, str] = NO_YEARS,
) -> MatchResult:
    """Give everybody the id they had, and newcomers one that nobody ever had."""
    ids = _certain_matches(_with_years(plan, years).people, existing_persons)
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
    ids |= _new_ids([person.id for person in plan.people if person.id not in ids], existing_persons)
    asked = {doubt.row for doubt in unanswered}
    moved = (
        (person, ids[person.id])
        for person in plan.people
        if person.id not in {ids[person.id], *asked}
    )
    unsure = frozenset(ids[row] for row in asked)
    return MatchResult(_with_ids(plan, ids), doubts, tuple(unanswered), tuple(moved), unsure)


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


def _describe_row(row: Person, plan: Plan) -> str:
    same = [person for person in plan.people if person.name == row.name]
    which = f" ({same.index(row) + 1}/{len(same)})" if len(same) > 1 else ""
    return _described(row.name + which, replace(row, seat=None), plan.groups)


def _described(name: str, person: Person, groups: Iterable[Group]) -> str:
    facts = _facts(name, person, groups, "")
    return " · ".join(filter(None, (name, facts.born, facts.title, facts.group, person.seat)))


def _group_by(
    key: Callable[[Person], Hashable], people: Iterable[Person]
) -> dict[Hashable, list[Person]]:
    result = defaultdict(list)
    for person in people:
        result[key(person)].append(person)
    return result


def _certain_matches(
    rows: Iterable[Person], existing_persons: Sequence[ExistingPerson]
) -> dict[str, str]:
    by_name: dict[Hashable, list[ExistingPerson]] = defaultdict(list)
    for known in existing_persons:
        by_name[comparable_name(known.person.name)].append(known)
    ids: dict[str, str] = {}
    for name, namesakes in _group_by(lambda person: comparable_name(person.name), rows).items():
        dated = _by_birth(namesakes, [known.person for known in by_name[name]])
        free = [known for known in by_name[name] if known.person.id not in dated.values()]
        listed = [known for known in free if known.listed] or free
        left = [row for row in namesakes if row.id not in dated]
        ids |= dated | _by_place(left, [known.person for known in listed if not known.former])
    return ids


def _by_birth(rows: list[Person], people: list[Person]) -> dict[str, str]:
    """Pair rows and people of one name whose equal date of birth fits nobody else."""
    pairs = [
        (row, person)
        for row in rows
        for person in people
        if compare_births(row.born, person.born) is Evidence.SAME
    ]
    of_rows, of_people = Counter(row.id for row, _ in pairs), Counter(it.id for _, it in pairs)
    return {
        row.id: person.id
        for row, person in pairs
        if of_rows[row.id] == of_people[person.id] == 1 and not _share_only_a_year(row, person)
    }


def _share_only_a_year(row: Person, person: Person) -> bool:
    """Return whether one of two has a bare year of birth, and both group and title differ."""
    has_bare_year = any((each.born or "").isdecimal() for each in (row, person))
    return has_bare_year and row.group != person.group and fold(row.title) != fold(person.title)


def _by_place(rows: list[Person], people: list[Person]) -> dict[str, str]:
    """Pair rows and people of one name and term whose mandate, group or post leaves no choice."""
    ids: dict[str, str] = {}
    # Where only one of two lists names groups, the post has to tell namesakes apart.
    comparable = any(person.group for person in rows) == any(person.group for person in people)
    for trait in _TRAITS if comparable else (_mandate, _post):
        had = _group_by(trait, people)
        for value, same in _group_by(trait, rows).items():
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
    """Return the key that groups all delegates together, and everybody else by their post."""
    return person.mandate or _post(person)


def _post(person: Person) -> Hashable:
    """Return the key that groups people by mandate, title or group, and roles."""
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
            doubts.append(
                Doubt(row.id, _describe_row(row, plan), among, row.name, None, facts, apart)
            )
    return tuple(doubts)


def _likely(
    row: Person, among: Sequence[ExistingPerson], offered: Mapping[ExistingPerson, int]
) -> str | None:
    """Return the answer to propose for a doubtful row: a known id, NEW, or None for no proposal.

    A known person is proposed only on evidence, never for an equal name alone.

    `offered` counts for each known person the doubtful rows that have their name.
    """
    possible = [known for known in among if not _born_apart(row, known.person)]
    dated = [
        candidate
        for candidate in possible
        if compare_births(row.born, candidate.person.born) is Evidence.SAME
    ]
    placed = [
        candidate
        for candidate in possible
        if not candidate.former and _TRAITS[-1](candidate.person) == _TRAITS[-1](row)
    ]
    named = [known for known in possible if fold(known.person.name) == fold(row.name)]
    if not named:
        return None if dated or placed else NEW
    listed = [known for known in named if known.listed]
    if len(listed) != 1 or offered[listed[0]] > 1:
        return None
    [known] = listed
    has_evidence = known in (*dated, *placed) and not _share_only_a_year(row, known.person)
    return known.person.id if has_evidence else None


def _resembles(name: str, other: str) -> bool:
    return SequenceMatcher(None, name, other).ratio() >= ALIKE_WITH_ID


def _new_ids(rows: Sequence[str], existing_persons: Sequence[ExistingPerson]) -> dict[str, str]:
    """Return an id for each newcomer: the file's own if it is free, or else a generated one.

    A generated id ends in an unused number, which its holder types to sign in.
    """
    taken = {existing_person.person.id.casefold() for existing_person in existing_persons}
    used = {int(match[0]) for id in (*taken, *rows) if (match := _NUMBER.search(id))}
    free = (number for number in count(1) if number not in used)

    def made(id: str) -> str:
        stem = id.rstrip("0123456789")
        return stem + str(next(free)).zfill(len(id) - len(stem))

    return {id: made(id) if id.casefold() in taken else id for id in rows}


def _with_ids(plan: Plan, ids: Mapping[str, str]) -> Plan:
    def optional_id(id: str | None) -> str | None:
        return id and ids.get(id, id)

    def all_ids(people_ids: Iterable[str]) -> tuple[str, ...]:
        return tuple(ids.get(id, id) for id in people_ids)

    people = (
        replace(person, id=ids[person.id], represents=optional_id(person.represents))
        for person in plan.people
    )
    led = (
        replace(room, presiding=optional_id(room.presiding), secretary=optional_id(room.secretary))
        for room in plan.rooms
    )
    holders = (
        replace(holder, person=ids.get(holder.person, holder.person))
        for holder in plan.office_holders
    )
    issues = (replace(group, respondents=all_ids(group.respondents)) for group in plan.issue_groups)
    return replace(
        plan,
        people=tuple(people),
        rooms=tuple(replace(room, members=all_ids(room.members)) for room in led),
        presiding=optional_id(plan.presiding),
        office_holders=tuple(holders),
        issue_groups=tuple(issues),
    )
