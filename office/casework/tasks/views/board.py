"""The board: a column for each of the six statuses, and the next thing to do about them."""

from collections.abc import Sequence
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Connection, Select, select
from starlette.responses import Response

from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.casework.tasks.escalation.rules import ExplanationStatus
from office.casework.tasks.escalation.steps import next_step
from office.casework.tasks.escalation.tables import explanations
from office.casework.tasks.permissions import decidable
from office.casework.tasks.rules import ENDING, OFFICIAL, Status
from office.casework.tasks.store import PATH, TASKS, TO_EXTEND, TO_JUDGE
from office.casework.tasks.tables import Task, tasks
from office.casework.tasks.views.bodies import count_by_body, count_statuses
from office.casework.tasks.views.conditions import WAITING
from office.casework.tasks.views.lists import has_status
from office.casework.tasks.views.scope import Scope
from office.casework.tasks.views.unreported import lately_reminded
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_all, fetch_first
from office.kit.formats import format_weekday
from office.kit.lists.listing import all_of
from office.kit.rendering import render
from office.kit.rights import actor_of

CARDS = 20
ESCALATIONS_READ = 5  # of the longest overdue, read for the gold key
_OWED = select(explanations.c.id).where(
    explanations.c.task == tasks.c.id,
    explanations.c.body == tasks.c.body,
    explanations.c.state == ExplanationStatus.ASKED,
)


class Card(Task, frozen=True):
    """A task on the board, with flags for what waits: a report, more time, or an explanation."""

    to_judge: bool
    to_extend: bool
    unexplained: bool
    nudged: bool  # its lead was lately reminded by hand


class _WaitingTask(Task, frozen=True):
    to_judge: bool  # a report waits; otherwise a request for more time does


class Column(NamedTuple):
    status: Status
    total: int
    cards: Sequence[Card]
    link: str


class NextAction(NamedTuple):
    """What the gold button offers: a task, the key of the label, and the page."""

    task: Task
    label: str
    path: str


def board(request: PageRequest) -> Response:
    scope = Scope(request.db, request, request.query)
    totals = count_statuses(request.db, request.today, scope.where)
    columns = [
        _column(request.db, scope, status, totals[status], request.today) for status in OFFICIAL
    ]
    step = _next_escalation(request, columns[0].cards) or _next_decision(request, scope)
    values = {"scope": scope, "columns": columns, "step": step, "today": request.today}
    values["date"] = format_weekday(request.user.language, request.today, this_year=0)
    if request.query.get("show") == "bodies":  # it reads every task, so only on request
        values |= count_by_body(request)
    return render(request, "views/board.html", 200, **values)


def _column(
    connection: Connection, scope: Scope, status: Status, total: int, today: date
) -> Column:
    """Return the column of one status. Those of ended tasks only show their count."""
    link = scope.link(status=(status,)) if total else ""
    if status in ENDING or not total:
        return Column(status, total, (), link)
    cards = _cards(scope.where, status, today)
    return Column(status, total, fetch_all(connection, Card, cards), link)


@cached_sql
def _cards(where: ColumnElement[bool], status: Status, today: date) -> Select[Any]:
    """Select the first tasks of a status by deadline, each with its marks."""
    order = tasks.c.due, tasks.c.id
    first = select(tasks.c.id).where(where, has_status(status, today)).order_by(*order)
    marks: dict[str, ColumnElement[bool]] = {"to_judge": TO_JUDGE, "to_extend": TO_EXTEND}
    marks |= {"unexplained": _OWED.exists(), "nudged": lately_reminded(today)}
    cards = TASKS.add_columns(
        *(condition.label(name) for name, condition in marks.items())
    ).order_by(*order)
    return cards.where(tasks.c.id.in_(first.limit(CARDS).correlate(None)))


def _next_escalation(request: PageRequest, late: Sequence[Card]) -> NextAction | None:
    """Return the next step for one of the longest overdue tasks that the user decides on.

    A task is passed over while its report or its request for more time awaits a decision.
    """
    query = select(tasks.c.id).where(tasks.c.id.in_([card.id for card in late]))
    decidable_ids = set(
        request.db.scalars(query.where(decidable(actor_of(request), request.today)))
    )
    decidable_cards = (card for card in late if card.id in decidable_ids)
    for task in [card for card in decidable_cards if not (card.to_judge or card.to_extend)][
        :ESCALATIONS_READ
    ]:
        result = next_step(request.db, task, request.today)
        if result and may_see(request.site, request.user, result[1]):
            return NextAction(task, *result)
    return None


@cached_sql
def _first_to_decide(own: ColumnElement[bool]) -> Select[Any]:
    """Select the task due first, among `own`, whose report or request awaits a decision."""
    waiting = TASKS.add_columns(TO_JUDGE.label("to_judge")).where(
        own, TO_JUDGE | WAITING["extension"]
    )
    return waiting.order_by(tasks.c.due, tasks.c.id).limit(1)


def _next_decision(request: PageRequest, scope: Scope) -> NextAction | None:
    """Return the task due first whose report or request awaits the user's decision."""
    own = all_of(scope.where, decidable(actor_of(request), request.today))
    task = fetch_first(request.db, _WaitingTask, _first_to_decide(own))
    if task is None:
        return None
    label = "views.act_report" if task.to_judge else "views.act_extension"
    return NextAction(task, label, f"{PATH}/{task.id}")
