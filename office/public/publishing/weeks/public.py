"""What the portal may read of the weekly work schedule.

An edition is one stored, unchangeable version of something published on the portal.
"""

from collections.abc import Iterator, Sequence
from datetime import date

from msgspec import UNSET, Struct, UnsetType
from msgspec.structs import replace
from sqlalchemy import Connection

from office.kit.calendar_entries import CalendarEntry
from office.kit.fingerprints import fingerprint_of
from office.planning.calendars.rules import hours_on
from office.public.publishing.editions import Edition
from office.public.publishing.reading import PublicKind, Reading
from office.public.publishing.weeks.plans import Plan, plans

WEEKS = "weeks"


class Line(Struct, frozen=True, kw_only=True):
    """One entry of a week's schedule. Editions store it: a new field needs a default."""

    choice: int  # the row that made it public
    day: date
    hours: str
    title: str
    chair: str
    attendees: str
    place: str
    tentative: bool
    moved: bool | UnsetType = UNSET  # to another time or place since; set on reading


class Week(Struct, frozen=True, kw_only=True):
    first: date
    last: date
    lines: tuple[Line, ...]

    @property
    def key(self) -> str:
        return str(self.first)

    @property
    def path(self) -> str:
        return f"/schedule/{self.key}"


def _check(reading: Reading, stored: Sequence[Edition[Week]]) -> Iterator[Week]:
    """Yield each week without the lines that were taken back, and with the moved ones marked."""
    planned = plans(reading.connection)
    for week in (edition.content for edition in stored):
        shared = (line for line in week.lines if line.choice in planned)
        lines = (_as_planned(line, planned[line.choice]) for line in shared)
        yield replace(week, lines=tuple(filter(None, lines)))


def _as_planned(line: Line, plan: Plan | None) -> Line | None:
    """Return a line, marked if it has moved. Return None if its words were changed."""
    if plan is None:
        return line
    words = (plan.title, line.title), (plan.attendees, line.attendees)
    if any(now and now != fingerprint_of(then) for now, then in words):
        return None
    entry = CalendarEntry(key="", title="", starts=plan.starts, ends=plan.ends)
    is_that_day = plan.starts[:10] <= str(line.day) <= max(plan.starts, plan.ends)[:10]
    is_on_time = is_that_day and hours_on(entry, line.day) == line.hours
    stands = is_on_time and plan.place == fingerprint_of(line.place)
    return line if stands else replace(line, moved=True)


_KIND = PublicKind(WEEKS, Week, _check)


def weeks(connection: Connection, now: int) -> list[Week]:
    """Return the published weeks, the latest first."""
    return _KIND.every(connection, now)
