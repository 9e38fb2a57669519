"""The council's page of a task's escalation, and the forms that add to it."""

from collections.abc import Callable, Mapping
from typing import Any

from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.tasks.escalation import explanations as escalation_explanations
from office.casework.tasks.escalation import operations
from office.casework.tasks.escalation.forms import (
    AskForm,
    EnteredForm,
    PaperForm,
    PastForm,
    VerdictForm,
)
from office.casework.tasks.escalation.next_steps import arrangement_pages
from office.casework.tasks.escalation.rules import EXPLAINING_LIMITS, RUNGS, Rung
from office.casework.tasks.escalation.steps import Escalation, load_escalation, path_of
from office.casework.tasks.escalation.tables import explanations, steps
from office.casework.tasks.permissions import GIVE, LEAD, decides, get_readable
from office.council.deadlines.calculator import describe_deadline, load_deadlines
from office.kit.acts import get_action_summary, run_idempotent, submission_key, undo_action
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.forms.views import render_form, save_form
from office.kit.rendering import render
from office.kit.rights import actor_of, may, require

type Save = Callable[[Change, Escalation, Mapping[str, Any]], int]


def get_escalation(connection: Connection, request: PageRequest) -> Escalation:
    task = get_readable(connection, actor_of(request), parse_id(request.path["id"]))
    return load_escalation(connection, task, request.today)


def get_rung(request: PageRequest) -> Rung:
    if request.path["rung"] not in RUNGS:
        raise NotFound
    return Rung(request.path["rung"])


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    actor, form = actor_of(request), VerdictForm(request.user.language, request.form or None)
    escalation = get_escalation(request.db, request)
    may_judge = decides(request.db, actor, escalation.task, request.today)
    done = (
        get_action_summary(request.db, request, steps),
        get_action_summary(request.db, request, explanations),
    )
    rights = {
        "may_give": may(actor, GIVE, escalation.task),
        "may_judge": may_judge,
    }
    values = {"escalation": escalation, "form": form, "done": done, "refusal": refusal}
    values |= {"ways": arrangement_pages(request, escalation)}
    return render(request, "escalation/front.html", **values, **rights)


def act(request: PageRequest) -> Response:
    try:
        if "undo" in request.form:
            undo_action(request, steps, explanations, then=escalation_explanations.follow_undo)
        else:
            run_idempotent(
                request, lambda tx: _act(tx, request, get_escalation(tx.connection, request))
            )
    except UserError as error:
        return index(request, error)
    return _redirect_back(request)


def _act(tx: Change, request: PageRequest, escalation: Escalation) -> int:
    """Judge or withdraw an explanation, or remove an entered step. Return the id of its row."""
    name, seen = request.form.get("act"), parse_id(request.form.get("seen", ""))
    if name not in ("accept", "refuse"):
        require(actor_of(request), GIVE, escalation.task)
    elif not decides(tx.connection, actor_of(request), escalation.task, request.today):
        raise NotFound
    if name in ("accept", "refuse"):
        form = VerdictForm(request.user.language, request.form)
        if not form.accepted():
            raise UserError("escalation.verdict_too_long", most=form.verdict.longest)
        verdict = form.data["verdict"]
        return escalation_explanations.judge(
            tx, escalation, seen, accepted=name == "accept", verdict=verdict
        )
    if name == "withdraw" and escalation.asked and escalation.asked.id == seen:
        return escalation_explanations.withdraw(tx, escalation)
    if name == "remove" and any(step.id == seen and not step.paper for step in escalation.taken):
        tx.delete(steps, seen)
        return seen
    raise UserError("tasks.moved_on")


def _redirect_back(request: PageRequest) -> Response:
    return request.redirect(
        f"{path_of(parse_id(request.path['id']))}?done={submission_key(request)}"
    )


def enter_step(request: PageRequest) -> Response:
    rung = get_rung(request)

    def save(tx: Change, escalation: Escalation, typed: Mapping[str, Any]) -> int:
        return operations.enter(tx, escalation, rung, typed["day"], typed["notation"])

    about = [text(request.user.language, f"escalation.rung_{rung}")]
    return _handle_form(request, EnteredForm, save, "enter", about)


def ask_why(request: PageRequest) -> Response:
    language, today = request.user.language, request.today
    deadlines = load_deadlines(request.db)
    about = [
        f"{text(language, f'escalation.limit_{code}')}: "
        f"{describe_deadline(language, due)} ({due.rule.basis})"
        for code in EXPLAINING_LIMITS
        for due in [deadlines.due(code, today)]
    ]

    def save(tx: Change, escalation: Escalation, typed: Mapping[str, Any]) -> int:
        return escalation_explanations.ask(
            tx, escalation, typed["question"], typed["limit"], typed["day"]
        )

    return _handle_form(request, AskForm, save, "ask", about)


def enter_explanation(request: PageRequest) -> Response:
    def save(tx: Change, escalation: Escalation, typed: Mapping[str, Any]) -> int:
        # If it counted as a paper, the lead's own people could accept what they have written.
        day = None if may(actor_of(request), LEAD, escalation.task) else typed["day"]
        return escalation_explanations.give(
            tx, escalation, typed["explanation"], typed["notation"], day
        )

    return _handle_form(request, PaperForm, save, "copy", [])


def _handle_form(
    request: PageRequest, kind: type[PastForm], save: Save, name: str, about: list[str]
) -> Response:
    """Save a valid form with `save`, or else show it. `name` chooses the page's words."""

    def read(connection: Connection) -> PastForm:
        """Build the form. Its day may lie between the giving of the task and today.

        An explanation on paper may not be dated before it was asked for.
        """
        escalation = get_escalation(connection, request)
        begun = {"day": escalation.today, "question": text("vi", "escalation.usual_question")}
        form = kind(request.user.language, request.form or None, None if request.form else begun)
        owed = escalation.asked if kind is PaperForm else None
        form.first, form.last = (
            owed.asked_on if owed else escalation.task.given_on,
            escalation.today,
        )
        return form

    error = None
    try:
        if save_form(
            request,
            read,
            lambda tx, form: save(tx, get_escalation(tx.connection, request), form.data),
        ):
            return _redirect_back(request)
    except UserError as refused:
        error = refused
    form, escalation = read(request.db), get_escalation(request.db, request)
    values = {"escalation": escalation, "name": name, "about": about, "refusal": error}
    return render_form(request, form, "escalation/form.html", **values)
