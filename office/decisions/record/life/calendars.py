"""An act's first and last days, as later acts leave them. It reads no database or clock."""

from collections.abc import Iterable
from datetime import date, timedelta
from typing import NamedTuple

from msgspec.structs import replace

from office.decisions.record.life.matching import Reference
from office.decisions.record.life.relation import Redating, Relation, own_days
from office.decisions.record.life.rules import ENDS, STARTS
from office.decisions.record.resolutions.register import IssuedResolution


class Calendar(NamedTuple):
    """The days of an act, and the `dates` of its parts. `date.max` stands for no end."""

    first: date
    last: date
    period_end: date
    dates: tuple[Relation, ...]

    @classmethod
    def as_issued(cls, act: IssuedResolution, dates: Iterable[Relation]) -> Calendar:
        """Return the calendar that an act gives itself, before any later act changes it."""
        return cls(act.effective, act.expires or date.max, act.period_end or date.max, (*dates,))

    def day_of(self, change: Redating) -> date:
        """Return the first or last day that a redating would replace."""
        usual = self.first if change.kind == STARTS else self.last
        if change.places:
            return own_days(self.dates, change.kind, usual, change.places[0], None)[0]
        same = (
            part_date
            for part_date in self.dates
            if (part_date.kind, part_date.part) == (change.kind, change.part)
        )
        return next((part_date.day or part_date.until or usual for part_date in same), usual)

    def with_day(self, change: Redating, day: date) -> Calendar:
        """Return the calendar with another day. A part with no end of its own has the act's."""
        if not change.part:
            return self._replace(first=day) if change.kind == STARTS else self._replace(last=day)
        dates = [rest for part_date in self.dates if (rest := _without(part_date, change))]
        new_date = Relation(
            0, "", change.kind, Reference(""), part=change.part, places=change.places
        )
        if change.kind == STARTS:
            dates.append(replace(new_date, day=day))
        elif day < date.max:
            dates.append(replace(new_date, until=day))
        return self._replace(dates=tuple(dates))


class Bounds(NamedTuple):
    """The shortest and the longest life that an act can have. They are equal if all is certain."""

    shortest: Calendar
    longest: Calendar

    def after(self, change: Redating, since: date, *, is_certain: bool) -> Bounds:
        """Return the bounds after a change of date that acts from `since`.

        Unless it `is_certain`, the old day stays possible. If the change names no day, any day from
        `since` on is possible.
        """
        short, long = (calendar.day_of(change) for calendar in self)
        eve = max(since, date.min + timedelta(days=1)) - timedelta(days=1)
        if change.kind == STARTS:
            is_past = long < since
            if change.day is None and short < since:
                return self  # it has begun, whatever becomes of the words that said so
            days = [change.day] if change.day else [since, date.max]
        else:
            is_past = short < eve
            days = [change.day] if change.day else [eve, date.max]
        # Whether a day that has passed can still be moved is a question for a lawyer.
        if not (is_certain and change.day and change.is_clear) or (is_past and not change.is_typed):
            days += [short, long]
        is_about_end = change.kind == ENDS and not change.part
        ends_by_period = is_about_end and self.longest.period_end < long
        if set(days) == {short} == {long} and not ends_by_period:
            return self
        ordered = sorted(days, reverse=change.kind == STARTS)
        shortest = self.shortest.with_day(change, ordered[0])
        longest = self.longest.with_day(change, ordered[-1])
        if is_about_end:  # it outlasts its period
            shortest, longest = (
                new._replace(period_end=date.max) if is_extended else new
                for new, is_extended in ((shortest, len(days) == 1), (longest, True))
            )
        return Bounds(shortest, longest)

    def in_doubt(self, change: Redating, since: date) -> Bounds:
        """Return the bounds after a redating whose own provision was later amended.

        The old day, the new day and an unknown day all stay possible.
        """
        unknown = replace(change, day=None)
        return self.after(change, since, is_certain=False).after(unknown, since, is_certain=False)


def _without(own_date: Relation, change: Redating) -> Relation | None:
    """Return what is left of a part's own date when `change` gives some of its places another."""
    if own_date.kind != change.kind:
        return own_date
    if not (own_date.places and change.places):
        return None if own_date.part == change.part else own_date
    places = tuple(place for place in own_date.places if place not in change.places)
    return replace(own_date, places=places) if places else None
