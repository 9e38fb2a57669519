"""Asks bodies for their written reply to the recommendations in a supervision's conclusion.

The reply has its own deadline, however long a body has to carry the recommendations out. Each is
asked for as a task (a `Request`), whose key begins with `reply:<supervision id>:`.
"""

from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.tasks.operations import NewTask
from office.casework.tasks.requests import (
    PREFIX,
    Request,
    load_requests,
    request_origin,
    request_work,
    withdraw_requests,
)
from office.casework.tasks.store import COUNTED, TASKS
from office.casework.tasks.tables import Task, tasks
from office.council.deadlines.calculator import Deadlines
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.forms import DateField, Form
from office.kit.rights import actor_of
from office.kit.rights.bodies import Body
from office.kit.tabular.cells import format_value
from office.oversight.supervision import store
from office.oversight.supervision.permissions import PATH, get_supervision, managed_by
from office.oversight.supervision.rules import Kind, conclusion_subject
from office.papers.paperwork.drafts import say

LIMITS = ("supervision_reply", "supervision_reply_complex")


class Addressee(NamedTuple):
    """A body that leads tasks of the conclusion, and its answer if that was asked for."""

    key: str
    body: Body
    recommendations: list[str]
    request: Request | None


class ReceiptForm(Form):
    received_on = DateField("supervision.received_on", required=True)


def _requests(connection: Connection, id: int) -> dict[str, Request]:
    own = select(tasks.c.subject).where(tasks.c.subject.startswith(f"{PREFIX}reply:{id}:"))
    keys = {subject.removeprefix(PREFIX) for subject in connection.scalars(own)}
    return load_requests(connection, keys)


def addressees(connection: Connection, id: int) -> list[Addressee]:
    asked = {
        request.task.body: (key, request) for key, request in _requests(connection, id).items()
    }
    given = TASKS.filter_by(subject=conclusion_subject(id)).where(COUNTED)
    found: dict[str, Addressee] = {}
    for task in fetch_all(connection, Task, given.order_by(tasks.c.id)):
        # A task can get another lead, so the key names the unit too.
        key, request = asked.get(task.body, (f"reply:{id}:{task.id}:{task.unit or ''}", None))
        found.setdefault(task.body, Addressee(key, Body(task.body, task.unit), [], request))
        found[task.body].recommendations.append(task.quote or task.title)
    return list(found.values())


def ask(request: PageRequest) -> Response:
    """Give each chosen body the task of replying, counted from its receipt of the conclusion."""

    def work(tx: Change) -> int:
        supervision = get_supervision(tx.connection, request, managed_by(actor_of(request)))
        store.check_open(supervision)
        paper = store.papers_of(tx.connection, supervision.id).get(Kind.CONCLUSION)
        if not (paper and paper.day):
            raise UserError("supervision.conclusion_needed")
        received = _received_on(request, paper.day)
        for addressee in addressees(tx.connection, supervision.id):
            if (limit := request.form.get(addressee.key)) in LIMITS:
                _ask_body(tx, paper, addressee, str(limit), received)
        return supervision.id

    return request.redirect(f"{PATH}/{run_idempotent(request, work)}#replies")


def _received_on(request: PageRequest, issued: date) -> date:
    """Return the typed day of receipt, or refuse one before the issue or after today."""
    form = ReceiptForm(request.user.language, request.form)
    if not form.accepted() or not issued <= form.received_on.data <= request.today:
        raise UserError("supervision.received_between", day=format_value(issued))
    return form.received_on.data  # type: ignore[no-any-return]


def _ask_body(
    tx: Change, paper: store.PaperRecord, addressee: Addressee, limit: str, received: date
) -> None:
    """Give one body the task of replying. `limit` names the time limit, counted from `received`."""
    due = Deadlines(tx.connection).due(limit, received)
    origin = request_origin(
        addressee.key,
        say("supervision.of_conclusion", number=paper.notation),
        f"{PATH}/{paper.supervision}",
        "\n".join(addressee.recommendations),
    )
    new = NewTask(
        title=say("supervision.reply_task", number=paper.notation),
        lead=addressee.body,
        due=due.day,
        due_basis=due.rule.basis,
        given_on=received,
    )
    request_work(tx, origin, new, paper=paper.outgoing)


def withdraw(tx: Change, id: int, reason: str) -> None:
    withdraw_requests(tx, _requests(tx.connection, id), reason)
