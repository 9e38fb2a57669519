"""The board: a column for each of the six statuses, and the next thing to do about them."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import func, or_, select

from hub.web.rendering import may_see
from office.kit.rendering import show
from office.kit.rights import actor_of, may, permitted
from office.kit.written import weekday
from office.tasks.escalation.rules import Explained
from office.tasks.escalation.steps import next_step
from office.tasks.escalation.tables import explanations
from office.tasks.records import PATH, TO_EXTEND, TO_JUDGE, status_on
from office.tasks.rights import DECIDE
from office.tasks.rules import ENDING, OFFICIAL, Status
from office.tasks.tables import tasks
from office.tasks.views.conditions import WAITING
from office.tasks.views.listing import has_status
from office.tasks.views.nudging import lately_nudged
from office.tasks.views.scope import Scope

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask

CARDS = 20
LADDERS = 5  # of the longest overdue, read for the gold key
_OWED = select(explanations.c.id).where(
    explanations.c.task == tasks.c.id,
    explanations.c.body == tasks.c.body,
    explanations.c.state == Explained.ASKED,
)


class Column(NamedTuple):
    status: Status
    total: int
    cards: Sequence[RowMapping]
    link: str


class Step(NamedTuple):
    task: RowMapping
    label: str
    path: str


def board(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        scope = Scope(connection, ask, ask.query)
        totals = count_statuses(connection, ask.today, scope.where)
        columns = [_column(connection, scope, it, totals[it], ask.today) for it in OFFICIAL]
        step = _urging(connection, ask, columns[0].cards) or _deciding(connection, ask, scope)
    values = {"scope": scope, "columns": columns, "step": step, "today": ask.today}
    values["date"] = weekday(ask.here.language, ask.today, this_year=0)
    return show(ask, "views/board.html", 200, **values)


def count_statuses(
    connection: Connection, today: date, where: ColumnElement[bool]
) -> dict[Status, int]:
    shown = select(status_on(today).label("status")).where(where).subquery()
    found = connection.execute(select(shown.c.status, func.count()).group_by(shown.c.status))
    return dict.fromkeys(OFFICIAL, 0) | {Status(status): total for status, total in found}


def _column(
    connection: Connection, scope: Scope, status: Status, total: int, today: date
) -> Column:
    link = scope.link(status=(status,)) if total else ""
    if status in ENDING or not total:
        return Column(status, total, (), link)
    order = tasks.c.due, tasks.c.id
    first = select(tasks.c.id).where(scope.where, has_status(status, today)).order_by(*order)
    marks: dict[str, ColumnElement[bool]] = {"to_judge": TO_JUDGE, "to_extend": TO_EXTEND}
    marks |= {"unexplained": _OWED.exists(), "nudged": lately_nudged(today)}
    cards = select(tasks, *(it.label(name) for name, it in marks.items())).order_by(*order)
    cards = cards.where(tasks.c.id.in_(first.limit(CARDS).correlate(None)))
    return Column(status, total, connection.execute(cards).mappings().all(), link)


def _urging(connection: Connection, ask: Ask, late: Sequence[RowMapping]) -> Step | None:
    """Nobody is urged while their report or their request waits for us."""
    own = (it for it in late if may(actor_of(ask), DECIDE, it))
    for task in [it for it in own if not (it["to_judge"] or it["to_extend"])][:LADDERS]:
        found = next_step(connection, task, ask.today)
        if found and may_see(ask.site, ask.here, found[1]):
            return Step(task, *found)
    return None


def _deciding(connection: Connection, ask: Ask, scope: Scope) -> Step | None:
    own = scope.where, permitted(actor_of(ask), DECIDE, tasks), or_(TO_JUDGE, WAITING["extension"])
    first = select(tasks, TO_JUDGE.label("to_judge")).where(*own).order_by(tasks.c.due, tasks.c.id)
    task = connection.execute(first.limit(1)).mappings().first()
    if task is None:
        return None
    label = "views.act_report" if task["to_judge"] else "views.act_extension"
    return Step(task, label, f"{PATH}/{task['id']}")
