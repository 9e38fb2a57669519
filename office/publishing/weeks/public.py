"""What the portal may read of the weekly work schedule.

An edition is one stored, unchangeable version of something published on the portal.
"""

from collections.abc import Iterator, Sequence
from datetime import date

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection, select

from office.calendars.tables import choices
from office.publishing.editions import Edition
from office.publishing.reading import PublicKind, Reading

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
    """Yield each week less the lines that were taken back since."""
    in_force = set(reading.connection.scalars(select(choices.c.id)))
    for week in (edition.content for edition in stored):
        yield replace(week, lines=tuple(line for line in week.lines if line.choice in in_force))


_KIND = PublicKind(WEEKS, Week, _check)


def weeks(connection: Connection, now: int) -> list[Week]:
    """Return the published weeks, the latest first."""
    return _KIND.every(connection, now)
