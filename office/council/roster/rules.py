"""The roster on one day, and how two lists of delegates differ."""

import re
from collections.abc import Collection, Iterable, Mapping
from datetime import date
from functools import cached_property

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.sitting.terms import parse_term as parse_term
from hub.meeting.state.question_state import OfficeHolder
from office.kit.tabular.words import normalize_text, parse_numeral

DETAILS = ("title", "constituency", "secretary", "born")
ROLES = ("delegate", "chair", "vice_chair", "secretary")
STANDING_COMMITTEE = "Thường trực HĐND"
USUAL_TITLES = {  # of a member and of a head
    "standing": ("Ủy viên", "Phó Chủ tịch HĐND"),
    "committee": ("Ủy viên", "Trưởng ban"),
    "group": ("Đại biểu", "Tổ trưởng"),
}
LEADER_TITLES = {"chair": "Chủ tịch HĐND", "vice_chair": "Phó Chủ tịch HĐND"}
_GROUP_NUMBER = re.compile(
    r"(?:to )?(?:dai bieu |db )?(?:hdnd \w+ )?(?:so )?(\d{1,3}|[ivx]+)\b(.*)"
)


class Term(Struct, frozen=True):
    id: int
    name: str
    years: str
    first_day: date
    last_day: date | None = None
    election_day: date | None = None

    @property
    def label(self) -> str:
        """The term as a session states it: `XI (2026-2031)`."""
        return f"{self.name} ({self.years})" if self.name and self.years else self.name + self.years

    def nearest(self, day: date) -> date:
        """Return the day of this term that is nearest to `day`."""
        return clamp(day, self.first_day, self.last_day)


class Position(Struct, frozen=True, order=True):
    """A post in one of the council's bodies. `body` is the name of its unit."""

    kind: str
    body: str
    title: str
    rank: str = "member"


class Delegate(Struct, frozen=True, kw_only=True):
    """A delegate on one day. `title` is the free text that lists and screens show."""

    person: str
    name: str
    sex: str = ""
    born: str = ""  # an ISO day, or only the year
    title: str = ""
    constituency: str = ""
    secretary: str = ""  # "yes" for the usual secretary of sessions
    positions: tuple[Position, ...] = ()

    @property
    def birthday(self) -> str:
        """The ISO day of birth; empty if only the year is known."""
        return self.born if "-" in self.born else ""

    @property
    def group(self) -> str:
        return next((held.body for held in self.positions if held.kind == "group"), "")

    @property
    def committees(self) -> list[str]:
        return [held.body for held in self.positions if held.kind == "committee"]

    @property
    def role(self) -> str:
        """One of `ROLES`. The heads of the Standing Committee are the chair and vice-chairs."""
        titles = [normalize_text(held.title) for held in self.positions if _presides(held)]
        if any(re.match("(quyen )?chu tich", title) for title in titles):
            return "chair"
        if titles:
            return "vice_chair"
        return "secretary" if self.secretary else "delegate"


class Officer(Struct, frozen=True, kw_only=True, dict=True):
    """A post in the People's Committee or one of its departments, with who holds or held it."""

    person: str
    kind: str
    body: str
    title: str
    rank: str
    since: date
    ended: date | None = None  # its last day, once that has passed

    @cached_property
    def wording(self) -> str:
        """The title with the body: `Chủ tịch UBND xã Tân Phú`."""
        holder = OfficeHolder(person=self.person, office=self.title, body=self.body)
        return holder.in_one or f"{self.title} {self.body}"


class Roster(Struct, frozen=True):
    """The delegates in office on a day, in the order in which they were entered.

    Those who are `suspended` are among them. `names` are by person, delegate or not.
    """

    term: Term
    day: date
    delegates: tuple[Delegate, ...]
    suspended: frozenset[str] = frozenset()
    officers: tuple[Officer, ...] = ()
    names: Mapping[str, str] = {}

    @property
    def chair(self) -> Delegate | None:
        """Who presides: the chair, or the first vice-chair while there is none."""
        acting = (delegate for delegate in self.delegates if delegate.person not in self.suspended)
        leaders = (delegate for delegate in acting if delegate.role in LEADER_TITLES)
        return min(leaders, key=lambda delegate: delegate.role != "chair", default=None)


class Differences(Struct, frozen=True):
    new: list[Delegate]
    changed: list[tuple[Delegate, Delegate]]  # before and after
    gone: list[Delegate]


def compare(before: Iterable[Delegate], after: Iterable[Delegate]) -> Differences:
    old = {delegate.person: delegate for delegate in before}
    new = {delegate.person: delegate for delegate in after}
    return Differences(
        new=[new[person] for person in new if person not in old],
        changed=[(old[key], new[key]) for key in new if key in old and old[key] != new[key]],
        gone=[old[person] for person in old if person not in new],
    )


def with_positions(delegate: Delegate, positions: Iterable[Position]) -> Delegate:
    """Return a delegate with exactly these posts, sorted and without repeats."""
    return replace(delegate, positions=tuple(sorted(set(positions))))


def with_position(delegate: Delegate, position: Position) -> Delegate:
    """Add a post in place of any other in its body. A delegate is in only one group."""
    kept = (
        held
        for held in delegate.positions
        if held.body != position.body and not held.kind == position.kind == "group"
    )
    return with_positions(delegate, (*kept, position))


def with_group(delegate: Delegate, group: str) -> Delegate:
    """Move a delegate to a group. A post in the old group does not move along."""
    if group == delegate.group:
        return delegate
    kept = [held for held in delegate.positions if held.kind != "group"]
    added = [Position("group", group, USUAL_TITLES["group"][0])] if group else []
    return with_positions(delegate, kept + added)


def with_role(delegate: Delegate, role: str, bodies: Mapping[str, str]) -> Delegate:
    """Give a delegate one of `ROLES`. `bodies` has the kinds of the existing units by name."""
    if role == delegate.role:
        return delegate
    positions = [held for held in delegate.positions if not _presides(held)]
    if role in LEADER_TITLES:
        positions = [held for held in positions if held.kind != "standing"]
        positions.append(Position("standing", standing_name(bodies), LEADER_TITLES[role], "head"))
    secretary = "yes" if role == "secretary" else ""
    return with_positions(replace(delegate, secretary=secretary), positions)


def standing_name(bodies: Mapping[str, str]) -> str:
    return next((name for name, kind in bodies.items() if kind == "standing"), STANDING_COMMITTEE)


def parse_group(name: str) -> tuple[int | None, str]:
    """Return a group's number, if its name has one, and the rest of the name."""
    words = normalize_text(name)
    match = _GROUP_NUMBER.match(words)
    # `Vị Thanh` is a place, not group VI.
    if match and (words.startswith("to ") or not match[2]) and match[1] in name.lower():
        return parse_numeral(match[1]), match[2].strip()
    return None, re.sub("^to (dai bieu )?", "", words)


def find_group(name: str, known: Iterable[str], *, redrawn: bool = False) -> str:
    """Return the known group that a name means, or else the name itself.

    A group with the same number and place is preferred, then one with the same number. If the
    groups were `redrawn`, the number is not enough when both names state a place.
    """
    number, place = parse_group(name)
    parsed = {other: parse_group(other) for other in known}
    exact = (other for other in parsed if parsed[other] == (number, place))
    numbered = (
        other
        for other, (its_number, its_place) in parsed.items()
        if number and number == its_number and not (redrawn and place and its_place)
    )
    return name if name in parsed else next(exact, None) or next(numbered, name)


def is_same_term(label: str, other: str) -> bool:
    """Return whether two labels may mean the same term, going by what both of them state."""
    name, years = parse_term(label)
    other_name, other_years = parse_term(other)
    if name and other_name:
        return parse_numeral(name) == parse_numeral(other_name)
    return not (years and other_years) or years[:4] == other_years[:4]


def first_term(label: str, today: date) -> Term:
    """Return an unsaved term from its label, such as `XI (2026-2031)`.

    It begins on 1 January of its first year, or of this year if that is earlier or none is stated.
    """
    name, years = parse_term(label)
    return Term(0, name, years, date(min(int(years[:4] or today.year), today.year), 1, 1))


def committee_key(name: str) -> str:
    """Return the key by which the spellings of a committee's name are matched.

    `Ban Kinh tế và Ngân sách HĐND tỉnh` and `Ban Kinh tế - Ngân sách` have the same.
    """
    return re.sub(r" va\b| (cua )?(hdnd|hoi dong nhan dan)\b.*", "", normalize_text(name))


def next_id(taken: Collection[str], like: str) -> str:
    """Return a new person's id in the pattern of `like`, with the lowest unused number."""
    used = {int(match[0]) for id in taken if (match := re.search("[0-9]{1,8}$", id))}
    number = min(set(range(1, len(used) + 2)) - used)
    match = re.fullmatch("([A-Za-z]{1,8})([0-9]{1,8})", like)
    return f"{match[1]}{number:0{len(match[2])}}" if match else f"DB{number:03}"


def clamp(day: date, first: date, last: date | None) -> date:
    return min(max(day, first), last or date.max)


def _presides(position: Position) -> bool:
    return position.kind == "standing" and position.rank == "head"
