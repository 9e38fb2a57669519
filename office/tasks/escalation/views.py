"""A task's ladder and explanations for those inside the council, and the forms that add to them."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.errors import NotFound, UserError
from office.deadlines.calculator import Deadlines, describe_deadline
from office.kit.acts import get_action_summary, run_idempotent, submission_key, undo_action
from office.kit.formats import parse_id
from office.kit.forms.views import render_form, save_form
from office.kit.rendering import render
from office.kit.rights import actor_of, may, require
from office.tasks.escalation import explanations as escalation_explanations
from office.tasks.escalation import operations
from office.tasks.escalation.forms import AskForm, EnteredForm, PaperForm, PastForm, VerdictForm
from office.tasks.escalation.next_steps import ways_on
from office.tasks.escalation.rules import EXPLAINING_LIMITS, RUNGS, Rung
from office.tasks.escalation.steps import Ladder, ladder_of, path_of
from office.tasks.escalation.tables import explanations, steps
from office.tasks.permissions import GIVE, LEAD, decides, get_readable

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

    Save = Callable[[Change, Ladder, Mapping[str, Any]], int]


def get_ladder(connection: Connection, request: PageRequest) -> Ladder:
    task = get_readable(connection, actor_of(request), parse_id(request.path["id"]))
    return ladder_of(connection, task, request.today)


def get_rung(request: PageRequest) -> Rung:
    if request.path["rung"] not in RUNGS:
        raise NotFound
    return Rung(request.path["rung"])


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    actor, form = actor_of(request), VerdictForm(request.user.language, request.form or None)
    with request.site.office.connect() as connection:
        ladder = get_ladder(connection, request)
        may_judge = decides(connection, actor, ladder.task, request.today)
        done = (
            get_action_summary(connection, request, steps),
            get_action_summary(connection, request, explanations),
        )
    rights = {
        "may_give": may(actor, GIVE, ladder.task),
        "may_judge": may_judge,
    }
    values = {"ladder": ladder, "form": form, "done": done, "refusal": refusal}
    values |= {"ways": ways_on(request, ladder)}
    return render(request, "escalation/front.html", **values, **rights)


def act(request: PageRequest) -> Response:
    try:
        if "undo" in request.form:
            undo_action(request, steps, explanations)
        else:
            run_idempotent(
                request, lambda tx: _act(tx, request, get_ladder(tx.connection, request))
            )
    except UserError as error:
        return index(request, error)
    return _back(request)


def _act(tx: Change, request: PageRequest, ladder: Ladder) -> int:
    name, seen = request.form.get("act"), parse_id(request.form.get("seen", ""))
    if name not in ("accept", "refuse"):
        require(actor_of(request), GIVE, ladder.task)
    elif not decides(tx.connection, actor_of(request), ladder.task, request.today):
        raise NotFound
    if name in ("accept", "refuse"):
        form = VerdictForm(request.user.language, request.form)
        if not form.accepted():
            raise UserError("escalation.verdict_too_long", most=form.verdict.longest)
        verdict = form.data["verdict"]
        return escalation_explanations.judge(
            tx, ladder, seen, accepted=name == "accept", verdict=verdict
        )
    if name == "withdraw" and ladder.asked and ladder.asked.id == seen:
        return escalation_explanations.withdraw(tx, ladder)
    if name == "remove" and any(row.id == seen and not row.paper for row in ladder.taken):
        tx.delete(steps, seen)
        return seen
    raise UserError("tasks.moved_on")


def _back(request: PageRequest) -> Response:
    return request.redirect(
        f"{path_of(parse_id(request.path['id']))}?done={submission_key(request)}"
    )


def enter_step(request: PageRequest) -> Response:
    rung = get_rung(request)

    def save(tx: Change, ladder: Ladder, typed: Mapping[str, Any]) -> int:
        return operations.enter(tx, ladder, rung, typed["day"], typed["notation"])

    about = [text(request.user.language, f"escalation.rung_{rung}")]
    return _fill(request, EnteredForm, save, "enter", about)


def ask_why(request: PageRequest) -> Response:
    language, today = request.user.language, request.today
    with request.site.office.connect() as connection:
        deadlines = Deadlines(connection)
    about = [
        f"{text(language, f'escalation.limit_{code}')}: "
        f"{describe_deadline(language, due)} ({due.rule.basis})"
        for code in EXPLAINING_LIMITS
        for due in [deadlines.due(code, today)]
    ]

    def save(tx: Change, ladder: Ladder, typed: Mapping[str, Any]) -> int:
        return escalation_explanations.ask(
            tx, ladder, typed["question"], typed["limit"], typed["day"]
        )

    return _fill(request, AskForm, save, "ask", about)


def enter_explanation(request: PageRequest) -> Response:
    def save(tx: Change, ladder: Ladder, typed: Mapping[str, Any]) -> int:
        # As a paper, the lead's own people could accept what they have written.
        day = None if may(actor_of(request), LEAD, ladder.task) else typed["day"]
        return escalation_explanations.give(
            tx, ladder, typed["explanation"], typed["notation"], day
        )

    return _fill(request, PaperForm, save, "copy", [])


def _fill(
    request: PageRequest, kind: type[PastForm], save: Save, name: str, about: list[str]
) -> Response:
    def read(connection: Connection) -> PastForm:
        ladder = get_ladder(connection, request)
        begun = {"day": ladder.today, "question": text("vi", "escalation.usual_question")}
        form = kind(request.user.language, request.form or None, None if request.form else begun)
        owed = ladder.asked if kind is PaperForm else None
        form.first, form.last = owed.asked_on if owed else ladder.task["given_on"], ladder.today
        return form

    error = None
    try:
        if save_form(
            request, read, lambda tx, form: save(tx, get_ladder(tx.connection, request), form.data)
        ):
            return _back(request)
    except UserError as refused:
        error = refused
    with request.site.office.connect() as connection:
        form, ladder = read(connection), get_ladder(connection, request)
    values = {"ladder": ladder, "name": name, "about": about, "refusal": error}
    return render_form(request, form, "escalation/form.html", **values)
