"""Decides which stored session an import updates, and what it must take from stored ones."""

import re
from collections.abc import Mapping
from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.sitting.bodies import council_sessions
from hub.meeting.sitting.names import fold
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import first_day
from hub.meeting.sitting.session import Plan
from hub.meeting.sitting.session_changes import DAY
from hub.meeting.state.meeting import Session
from office.kit.tabular.review import Decisions
from office.sessions.session.membership.plans import session_day
from office.sessions.session.reading import Problem, Reading, Source, read_sources, with_first_day
from office.sessions.session.reading.commands import plan_of

SEPARATE = 0  # wanted in place of a session's number: a session of its own
ROSTER = -1  # in place of the number of the session that gives its people


class RosterDays(Struct, frozen=True):
    """The ranges of days that have a roster. An undated session counts as held `today`."""

    spans: list[tuple[date, date]] = []
    today: date = date.min


NO_ROSTER = RosterDays()


class Placement(Struct, frozen=True):
    """A session read from files, and the stored sessions related to it. The number 0 is none.

    `supplied` names the tables that the files lack and that come from a stored session or the
    roster.
    """

    reading: Reading
    plan: Plan
    target: int = 0  # is updated
    begun: int = 0  # is the same session, but can't be updated any more
    lender: int = 0  # gives its people
    supplied: tuple[str, ...] = ()
    roster_day: date | None = None  # the session's day, if that has a roster
    from_roster: bool = False  # then the lender gives only guests, staff, rooms and seats

    @property
    def birth_years(self) -> dict[str, str]:
        rows = self.reading.plan.delegates
        return {row.id: str(row.birth_year) for row in rows if row.birth_year}

    @property
    def people_from(self) -> int:
        """The number of the session whose people are taken, or ROSTER."""
        return ROSTER if self.from_roster else self.lender


def find_placement(
    sources: tuple[Source, ...],
    decisions: Decisions,
    stored: Mapping[int, Outline],
    wanted: int | None,
    people_from: int = 0,
    rosters: RosterDays = NO_ROSTER,
) -> Placement:
    """Read the files, and decide which session they update and where its people come from.

    Unless another session is `wanted`, they update the unopened session that they describe.
    """
    reading = read_sources(sources, decisions)
    plan = plan_of(reading.plan)
    same = [number for number, outline in stored.items() if is_same(outline.session, plan.session)]
    waiting = max((number for number in same if not stored[number].begun), default=0)
    target = waiting if wanted is None else wanted
    begun = max(same, default=0) if wanted is None and not target else 0
    undated = any(problem.key == "office.import.no_day" for problem in reading.problems)
    # If the programme names no day, read it again with the updated session's first day.
    if undated and target in stored and (stored_day := first_day(stored[target])):
        decisions = with_first_day(decisions, stored_day)
        reading = read_sources(sources, decisions)
        opening = min((sitting.starts for sitting in stored[target].timetable), default="")
        plan = with_opening_hour(plan_of(reading.plan), opening)
        ends = max(plan.session.ends, stored[target].session.ends)
        plan = replace(plan, session=replace(plan.session, ends=ends))
    day = session_day(plan.session, plan.sittings, rosters.today)
    roster_day = day if any(first <= day <= last for first, last in rosters.spans) else None
    lender = 0
    from_roster = False
    # A programme without delegates takes them from a session, or else from the roster.
    if plan.items and not reading.plan.delegates:
        offered = lists_offered(stored, plan.session.starts)
        lender = next((value for value in (people_from, target, *offered) if value in offered), 0)
        named = people_from != ROSTER and (people_from in offered or target in offered)
        from_roster = roster_day is not None and not named
    supplied = _lacking(reading, stored.get(target))
    if lender or from_roster:
        supplied += ("delegates",)
    if supplied:
        reading = read_sources(sources, decisions, frozenset(supplied))
    if any(delegate.committee for delegate in reading.plan.delegates):
        note = Problem(key="office.import.committees_not_kept")
        reading = replace(reading, problems=(*reading.problems, note))
    return Placement(reading, plan, target, begun, lender, supplied, roster_day, from_roster)


def with_opening_hour(plan: Plan, opening: str) -> Plan:
    """Give the first sitting this time (ISO), if it is on that day and has no hour of its own."""
    if not plan.sittings or plan.sittings[0].starts != opening[:DAY]:
        return plan
    first, *others = plan.sittings
    other_half = "chiều" if opening[DAY:] < "T12:00" else "sáng"
    if other_half in first.title.lower():
        return plan
    return replace(plan, sittings=(replace(first, starts=opening), *others))


def is_same(first: Session, other: Session) -> bool:
    """Return whether two sessions are the same: by council, term and number, or else by name.

    Every term has a third session, so equal names count only if no other detail differs.
    """
    pairs = [
        (_words(getattr(first, key)), _words(getattr(other, key)))
        for key in ("council", "term", "number")
    ]
    if any(ours not in theirs and theirs not in ours for ours, theirs in pairs):
        return False
    numbered = all(ours.strip() and theirs.strip() for ours, theirs in pairs)
    return numbered or (bool(first.name) and _words(first.name) == _words(other.name))


def _words(text: str) -> str:
    """Return a text's normalised words, with a space before and after each.

    A substring test then finds `X` in `X (2021-2026)` but not in `XI`.
    """
    words = re.findall(r"\w+", fold(text).replace("hoi dong nhan dan", "hdnd"))
    return " ".join(("", *(word.lstrip("0") for word in words), ""))


def lists_offered(stored: Mapping[int, Outline], day: str = "") -> list[int]:
    """Return the sessions whose people can be taken. The council's last before `day` is first."""
    plenary = council_sessions(stored)

    def preference(number: int) -> tuple[bool, bool, str, int]:
        starts = first_day(stored[number])
        return number in plenary, not day or starts <= day, starts, number

    return sorted((key for key, outline in stored.items() if outline.delegates), key=preference)[
        ::-1
    ]


def _lacking(reading: Reading, target: Outline | None) -> tuple[str, ...]:
    read = reading.plan
    if target is None:
        return ()
    if read.delegates and not read.agenda:
        return ("agenda", "session")
    return () if read.session.name else ("session",)
