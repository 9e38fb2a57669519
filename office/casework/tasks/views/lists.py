"""What the table of tasks shows and filters by. Board and calendar take the same filters."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Connection, Select, case, func, or_, select

from hub.auth import accounts
from hub.web.requests import PageRequest
from office.casework.petitions.links import NONE
from office.casework.tasks import rules
from office.casework.tasks.links import EXTENDED, timeliness
from office.casework.tasks.permissions import READ, readable
from office.casework.tasks.rules import Source, SourceChange, Status
from office.casework.tasks.store import (
    BACKLOG,
    COUNTED,
    HANDED_IN_ON,
    IS_OPEN,
    PATH,
    overdue,
    status_on,
)
from office.casework.tasks.tables import Task, helpers, tasks
from office.casework.tasks.views.conditions import WAITING, calendar_day, whose
from office.kit.council.cached_sql import cached_sql
from office.kit.jobs import Job
from office.kit.lists import Exporter, ListColumn, Listing
from office.kit.lists.listing import (
    MAX_OPTIONS,
    Selection,
    TitledColumn,
    all_of,
    any_of,
    is_between,
    ordered_rows,
    parse_filter_date,
)
from office.kit.rights import Actor, actor_of

SHAPES = dict(zip(Status, ("late", "todo", "part", "back", "done", "stop", "stop"), strict=True))
_STATUS = ListColumn(
    "status",
    "views.status",
    {status.value: f"tasks.status_{status}" for status in Status},
    {status.value: shape for status, shape in SHAPES.items()},
)
# A cell also tells of a final report that awaits its verdict, for which `waiting` is the filter.
_STATUS_CELL = replace(
    _STATUS,
    choices={
        **_STATUS.choices,
        rules.HANDED_IN: "tasks.status_handed_in",
        rules.HANDED_IN_LATE: "tasks.status_handed_in_late",
    },
    states={**_STATUS.states, rules.HANDED_IN: "wait", rules.HANDED_IN_LATE: "late"},
)
_SOURCE = ListColumn(
    "source", "views.source", {source.value: f"tasks.source_{source}" for source in Source}
)
_BODY, _DUE = ListColumn("body", "views.body"), ListColumn("due", "views.due")
_FIRST_DUE = ListColumn("first_due", "views.first_due")
_GIVEN, _DONE = ListColumn("given_on", "views.given_on"), ListColumn("done_on", "views.done_on")
_ORIGIN = ListColumn("source_title", "views.source_title")
_YES_NO = {value: f"views.answer_{value}" for value in ("yes", "no")}
_EITHER: dict[str, dict[str, ColumnElement[bool]]] = {
    "extended": {"yes": EXTENDED, "no": ~EXTENDED},
    "open": {"yes": IS_OPEN, "no": ~IS_OPEN},
    "backlog": {"yes": BACKLOG, "no": ~BACKLOG},
}
# Filters that are shown only where a link sets them.
_OF_LINKS = (
    TitledColumn("subject", "views.source_title"),
    TitledColumn("subject_begins", "views.source_title"),
    ListColumn("helping", "views.helping"),
    ListColumn("day", "views.day"),
    ListColumn("backlog", "views.backlog", _YES_NO),
)


@dataclass(frozen=True, kw_only=True)
class TaskListing(Listing):
    """The list of one person on one day. Withdrawn tasks appear only when they are asked for."""

    today: date = date.min
    actor: Actor = Actor("")  # noqa: RUF009 (frozen)

    def where(self, selection: Selection) -> ColumnElement[bool]:
        """Return the condition of the chosen filters, without withdrawn tasks unless asked for."""
        asked = Status.WITHDRAWN in selection.filters.get("status", ())
        return super().where(selection) if asked else all_of(super().where(selection), COUNTED)

    def is_dated(self, name: str) -> bool:
        """Return whether a filter takes a range of days. "day" is the day in the calendar."""
        return name == "day" or (name in tasks.c and super().is_dated(name))

    def condition(self, name: str, values: tuple[str, ...]) -> ColumnElement[bool]:
        """Return the condition that a task has one of the values chosen for the filter `name`."""
        if name == "day":
            return is_between(calendar_day(self.today), *map(parse_filter_date, values))
        if name == "subject_begins":
            return _subject_begins(values)
        if name == "helping":
            return _helped_by(values)
        if result := self._conditions_by_value(name):
            return any_of(*(result[value] for value in values if value in result))
        return super().condition(name, tuple("" if value == NONE else value for value in values))

    def _conditions_by_value(self, name: str) -> Mapping[str, ColumnElement[bool]]:
        """Return the condition for each value of a filter that is not a plain column."""
        if name == "status":
            return _statuses(self.today)
        if name == "whose":
            return whose(self.actor, self.today)
        if name == "timely":
            return timeliness(self.today)
        return WAITING if name == "waiting" else _EITHER.get(name, {})

    def options(self, connection: Connection, name: str, visible: ColumnElement[bool]) -> list[str]:
        """Return the values to offer in a filter's menu. Only givers and bodies are looked up."""
        if name == "owner":  # its index answers this
            return list(connection.scalars(_owners(visible)))
        return super().options(connection, name, visible) if name == "body" else []

    def rows(self, selection: Selection) -> Select[Any]:
        """Select the listed tasks. When sorted by status, each status is sorted by deadline."""
        if (selection.sort or self.sort) != "status":
            return _as_tasks(super().rows(selection))
        order = self._key("status"), tasks.c.due, tasks.c.id
        return _as_tasks(ordered_rows(tasks, self.where(selection), *order))

    def _key(self, name: str) -> ColumnElement[Any]:
        if name == "status":
            return _status_order(self.today)
        return tasks.c.number if name == "code" else super()._key(name)


@cached_sql
def _as_tasks(rows: Select[Any]) -> Select[Any]:
    """Add to a query of the table what a `Task` needs besides."""
    return rows.add_columns(HANDED_IN_ON)


@cached_sql
def _subject_begins(values: tuple[str, ...]) -> ColumnElement[bool]:
    return or_(*(tasks.c.subject.startswith(value, autoescape=True) for value in values))


@cached_sql
def _helped_by(bodies: tuple[str, ...]) -> ColumnElement[bool]:
    return tasks.c.id.in_(select(helpers.c.task).where(helpers.c.body.in_(bodies)))


@cached_sql
def _owners(visible: ColumnElement[bool]) -> Select[str]:
    owners = select(tasks.c.owner).where(visible).distinct().order_by(tasks.c.owner)
    return owners.limit(MAX_OPTIONS)


@cached_sql
def has_status(status: Status, today: date) -> ColumnElement[bool]:
    """Return the condition that a task shows this status today.

    It agrees with `status_on`, but can use the index of status and deadline.
    """
    if status is Status.OVERDUE:
        return overdue(today)
    stored = tasks.c.status == status
    return stored & ~overdue(today) if status in rules.OPEN else stored


@cached_sql
def _statuses(today: date) -> Mapping[str, ColumnElement[bool]]:
    return {status: has_status(status, today) for status in Status}


@cached_sql
def _status_order(today: date) -> ColumnElement[int]:
    return case({status.value: at for at, status in enumerate(Status)}, value=status_on(today))


def on_day(row: Mapping[Any, Any], today: date) -> dict[str, Any]:
    """Return a row of the table or its export with the status that it shows today."""
    return {**row, "status": rules.shown_status(Task.from_mapping(row), today)}


class _TaskExporter(Exporter):
    def _prepare(
        self, job: Job, connection: Connection, rows: Sequence[Mapping[Any, Any]]
    ) -> Sequence[Mapping[Any, Any]]:
        """Return the rows with the day on which each was handed in."""
        query = select(tasks.c.id, HANDED_IN_ON).where(tasks.c.id.in_([row["id"] for row in rows]))
        days = dict(connection.execute(query).all())
        return [{**row, "handed_in_on": days.get(row["id"])} for row in rows]


LISTING = TaskListing(
    path=PATH,
    table=tasks,
    columns=(ListColumn("code", "views.task"), _BODY, _ORIGIN, _DUE, _STATUS_CELL),
    filters=(
        *(_STATUS, _BODY, _DUE, _SOURCE),
        ListColumn(
            "whose",
            "views.whose",
            {value: f"views.whose_{value}" for value in ("mine", "followed")},
        ),
        ListColumn(
            "waiting", "views.waiting", {value: f"views.waiting_{value}" for value in WAITING}
        ),
        TitledColumn("owner", "views.owner"),
        ListColumn("open", "views.open", _YES_NO),
        ListColumn("timely", "views.timely", _YES_NO),
        ListColumn("extended", "views.extended", _YES_NO),
        *(_FIRST_DUE, _GIVEN, _DONE, *_OF_LINKS),
    ),
    views={
        "views.whose_mine": "whose=mine",
        "views.whose_followed": "whose=followed",
        "tasks.status_overdue": "status=overdue",
        "views.waiting": "&".join(f"waiting.{at}={value}" for at, value in enumerate(WAITING)),
    },
    sort="status",
)
_EXPORTED = (
    *(ListColumn("code", "views.code"), ListColumn("title", "views.task"), _BODY),
    *(ListColumn("product", "views.product"), _SOURCE, _ORIGIN, _GIVEN, _FIRST_DUE, _DUE),
    _STATUS_CELL,
    *(ListColumn("reported_on", "views.reported_on"), _DONE, ListColumn("remark", "views.remark")),
    ListColumn(
        "source_change",
        "views.waiting_source",
        {change.value: f"tasks.change_{change}" for change in SourceChange},
    ),
)
EXPORTER = _TaskExporter("views.exporting", "views.title", LISTING, _EXPORTED, READ, on_day)


def listing_for(
    connection: Connection, request: PageRequest, query: Mapping[str, str] | str
) -> TaskListing:
    """Return the visitor's list of today, with names in place of the ids in its filters."""
    picked = LISTING.selection(query).filters
    listing = replace(LISTING, today=request.today, actor=actor_of(request))
    titles = {"owner": accounts.names(request.site.auth)}
    for name in {"subject", "subject_begins"} & picked.keys():
        titles[name] = {
            value: _title_of_subject(connection, listing, name, value) for value in picked[name]
        }
    shown = (
        column for column in LISTING.filters if column.name in picked or column not in _OF_LINKS
    )
    columns = (
        TitledColumn(column.name, column.label, titles=titles[column.name])
        if column.name in titles
        else column
        for column in shown
    )
    return replace(listing, filters=tuple(columns))


def _title_of_subject(connection: Connection, listing: TaskListing, name: str, value: str) -> str:
    """Return the title under which a subject's tasks cite it; of several, the first and "…"."""
    ends = select(func.min(tasks.c.source_title), func.max(tasks.c.source_title))
    ends = ends.where(readable(listing.actor))
    first, last = connection.execute(ends.where(listing.condition(name, (value,)))).one()
    return str(first or NONE) if first == last else f"{first}, …"
