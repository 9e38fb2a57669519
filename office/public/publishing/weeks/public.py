"""What the portal may read of the weekly work schedule."""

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


class ScheduleEntry(Struct, frozen=True, kw_only=True):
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
    lines: tuple[ScheduleEntry, ...]

    @property
    def key(self) -> str:
        return str(self.first)

    @property
    def path(self) -> str:
        return f"/schedule/{self.key}"


def _check(reading: Reading, stored: Sequence[Edition[Week]]) -> Iterator[Week]:
    """Yield each week without the entries that were taken back, and with the moved ones marked."""
    planned = plans(reading.connection)
    for week in (edition.content for edition in stored):
        shared = (entry for entry in week.lines if entry.choice in planned)
        entries = (_as_planned(entry, planned[entry.choice]) for entry in shared)
        yield replace(week, lines=tuple(filter(None, entries)))


def _as_planned(entry: ScheduleEntry, plan: Plan | None) -> ScheduleEntry | None:
    """Return an entry, marked if it has moved. Return None if its words were changed."""
    if plan is None:
        return entry
    words = (plan.title, entry.title), (plan.attendees, entry.attendees)
    if any(now and now != fingerprint_of(then) for now, then in words):
        return None
    current = CalendarEntry(key="", title="", starts=plan.starts, ends=plan.ends)
    is_that_day = plan.starts[:10] <= str(entry.day) <= max(plan.starts, plan.ends)[:10]
    is_on_time = is_that_day and hours_on(current, entry.day) == entry.hours
    stands = is_on_time and plan.place == fingerprint_of(entry.place)
    return entry if stands else replace(entry, moved=True)


_KIND = PublicKind(WEEKS, Week, _check)


def weeks(connection: Connection, now: int) -> list[Week]:
    return _KIND.every(connection, now)
