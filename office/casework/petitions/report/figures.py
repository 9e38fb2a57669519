"""Counts petitions for the report.

A figure is one count. It is defined by filters of the list of petitions, so that it can link to
exactly its rows. A dimension is a column to count by.
"""

from collections import Counter
from collections.abc import Callable, Sequence
from datetime import date
from typing import Any, NamedTuple

from msgspec import Struct, field
from sqlalchemy import Connection, func, select

from hub.catalogue import text
from office.casework.petitions.links import PARTS, timeliness
from office.casework.petitions.rules import (
    HAS_ANSWER,
    WITH_BODY,
    Confirmation,
    Level,
    Result,
    State,
)
from office.casework.petitions.store import COUNTED, OWN
from office.casework.petitions.tables import petitions
from office.council.places.queries import gazetteer
from office.kit.tabular.words import normalize_text
from office.kit.text import capfirst

Filters = dict[str, tuple[str, ...]]

DIMENSIONS = ("field", "level", "body", "place", "committee", "round")
RESULTS = (*Result, "")  # with those that have none, so that a row adds up
UNSENT = (State.RECEIVED, State.CLASSIFIED)
# What each figure of the summary counts. None is ever added to another: they overlap.
_ANSWERED: Filters = {"state": HAS_ANSWER}
_RESOLVED: Filters = {"result": (Result.RESOLVED,)}
STANDING: dict[str, Filters] = {
    "total": {},
    "answered": _ANSWERED,
    "on_time": _ANSWERED | {"timely": ("yes",)},
    "late": _ANSWERED | {"timely": ("no",)},
    "owed": {"state": WITH_BODY},
    "overdue": {"timely": ("overdue",)},
    "unsent": {"state": UNSENT},
    "resolved": _RESOLVED,
    "confirmed": _RESOLVED | {"confirmation": (Confirmation.DONE,)},
    "denied": _RESOLVED | {"confirmation": (Confirmation.NOT_DONE,)},
}
# These take in what is not counted: received - merged - split + parts - moved = total.
INTAKE: dict[str, Filters] = {
    "received": {"part": ("no",)},
    "merged": {"state": (State.MERGED,)},
    "split": {"state": (State.SPLIT,)},
    "parts": {"part": ("yes",)},
    "moved": {"state": (State.MOVED,)},
}


class ReportRow(Struct):
    label: str
    filters: Filters
    counts: Counter[str] = field(default_factory=Counter)

    @property
    def total(self) -> int:
        return sum(self.counts.values())


class Figures:
    """The figures of one round, or of all rounds if `round` is None."""

    def __init__(
        self, connection: Connection, round: str | None, today: date, language: str
    ) -> None:
        self.connection, self.today, self.language = connection, today, language
        self.scope = OWN if round is None else OWN & (petitions.c.round == round)

    def summary(self) -> dict[str, int]:
        """Return each figure of `STANDING` and `INTAKE`.

        The database first groups like petitions, since testing each one for each figure is slow.
        """
        timely = timeliness(self.today)
        marks = {f"timely_{value}": which for value, which in timely.items()}
        marks |= {f"part_{value}": which for value, which in PARTS.items()} | {"counted": COUNTED}
        flags = (which.label(name) for name, which in marks.items())
        each = select(*petitions.c["state", "result", "confirmation"], *flags)
        kinds = each.where(self.scope).subquery()
        rows = self.connection.execute(select(kinds, func.count().label("n")).group_by(*kinds.c))
        groups = [
            _Group(
                {(name, getattr(row, name)) for name in ("state", "result", "confirmation")}
                | {("timely", value) for value in timely if getattr(row, f"timely_{value}")}
                | {("part", value) for value in PARTS if getattr(row, f"part_{value}")},
                bool(row.counted),
                row.n,
            )
            for row in rows
        ]
        counted = [group for group in groups if group.is_counted]
        standing = {name: _count(counted, filters) for name, filters in STANDING.items()}
        return standing | {name: _count(groups, filters) for name, filters in INTAKE.items()}

    def by(self, dimension: str) -> list[ReportRow]:
        """Count the results for each value of a dimension, such as each field.

        The largest row comes first, and the row of unknown values last.
        """
        names = ("commune", "place") if dimension == "place" else (dimension,)
        named = self._places() if dimension == "place" else self._naming(dimension)
        columns, breakdown = petitions.c[(*names, "result")], dict[object, ReportRow]()
        counted = select(*columns, func.count()).where(COUNTED, self.scope).group_by(*columns)
        for *values, result, count in self.connection.execute(counted.order_by(*columns)):
            row = named(*values)
            breakdown.setdefault(tuple(row.filters.items()), row).counts[result] += count
        unknown = self._unknown()
        return sorted(
            breakdown.values(),
            key=lambda report_row: (
                report_row.label == unknown,
                -report_row.total,
                normalize_text(report_row.label),
            ),
        )

    def owing(self) -> Sequence[tuple[str, int, int]]:
        """Return each body that has not answered, how many it owes, and how many are overdue."""
        late = func.count().filter(timeliness(self.today)["overdue"])
        owed = self.scope & petitions.c.state.in_(WITH_BODY)
        counted = select(petitions.c.body, func.count(), late).where(owed)
        rows = self.connection.execute(counted.group_by(petitions.c.body))
        named = [(body or self._unknown(), count, overdue) for body, count, overdue in rows]
        return sorted(named, key=lambda entry: (-entry[2], -entry[1], normalize_text(entry[0])))

    def _unknown(self) -> str:
        return text(self.language, "report.unknown")

    def _naming(self, dimension: str) -> Callable[..., ReportRow]:
        def named(value: str) -> ReportRow:
            worded = dimension == "level" and value in tuple(Level)
            label = text(self.language, f"petitions.level_{value}") if worded else value
            return ReportRow(label or self._unknown(), {dimension: (value,)})

        return named

    def _places(self) -> Callable[..., ReportRow]:
        """Return a function that makes the empty row for a place.

        A commune of today includes those merged into it. An unlisted place keeps its name.
        """
        known, members = gazetteer(self.connection), dict[int, list[str]]()
        for commune in known.by_id.values():
            members.setdefault(known.on(commune, self.today).id, []).append(str(commune.id))

        def named(commune: int | None, place: str) -> ReportRow:
            if commune is None:
                return ReportRow(place or self._unknown(), {"commune": ("",), "place": (place,)})
            now = known.on(known.by_id[commune], self.today)
            return ReportRow(capfirst(now.title), {"commune": tuple(members[now.id])})

        return named


class _Group(NamedTuple):
    """Petitions that pass the same filters. `traits` holds each filter's name and value."""

    traits: set[tuple[str, str]]
    is_counted: bool
    size: int

    def passes(self, filters: Filters) -> bool:
        """Return whether the group has one of the values of every filter."""
        return all(
            any((name, value) in self.traits for value in values)
            for name, values in filters.items()
        )


def _count(groups: Sequence[_Group], filters: Filters) -> int:
    return sum(group.size for group in groups if group.passes(filters))


def sum_of(breakdown: Sequence[ReportRow], language: str) -> ReportRow:
    return ReportRow(
        text(language, "report.sum"), {}, sum((row.counts for row in breakdown), Counter())
    )


def result_label(language: str, result: str) -> str:
    return text(language, f"petitions.result_{result}" if result else "report.no_result")


def rounds(connection: Connection) -> list[str]:
    """Return the rounds, the latest first, and last the petitions that have none."""
    name = petitions.c.round
    latest = (
        select(name)
        .where(OWN)
        .group_by(name)
        .order_by(name == "", func.max(petitions.c.received).desc(), name)
    )
    return list(connection.scalars(latest))


def usual_round(connection: Connection) -> str | None:
    """Return the latest round that has a result to report, or else the latest."""
    query = select(petitions.c.round).where(petitions.c.round != "", OWN)
    latest = query.order_by(petitions.c.result == "", petitions.c.received.desc())
    name: str | None = connection.scalar(latest.limit(1))
    return name


def totals(figures: Figures) -> dict[str, Any]:
    """Return the total, and the counts by field, level, committee, body and result, by label."""
    shared: dict[str, Counter[str]] = {}
    for dimension in ("field", "level", "committee", "body"):
        breakdown, shared[f"by_{dimension}"] = figures.by(dimension), Counter()
        for row in breakdown:
            shared[f"by_{dimension}"][row.label] += row.total
    whole = sum_of(breakdown, figures.language)
    results = {
        result_label(figures.language, result): whole.counts[result]
        for result in RESULTS
        if whole.counts[result]
    }
    return {"total": whole.total, **shared, "by_result": results}
