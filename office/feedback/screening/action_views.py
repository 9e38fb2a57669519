"""The page of an act on a case, where it leads, and its undo."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.errors import UserError
from office.feedback.permissions import SCREEN
from office.feedback.rules import Reason, State
from office.feedback.screening.actions import ACTS
from office.feedback.screening.queries import Leads, Voices, get_case, steps_of
from office.feedback.store import PATH, WORK
from office.feedback.tables import cases, steps
from office.kit.acts import run_idempotent, submission_key, undoable_changes
from office.kit.changes import revisions
from office.kit.formats import parse_id
from office.kit.forms.views import render_form
from office.kit.lists.page import parse_ids
from office.kit.notices.tables import notice

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change, Revision

PILE = f"{PATH}/screen"
MOST_SKIPPED = 100


def skipped(request: PageRequest) -> list[int]:
    """Return the reports that the clerk has left for later."""
    return parse_ids(request.query.get("skip", "").split("-"))[-MOST_SKIPPED:]


def skipping(*ids: int) -> str:
    return f"skip={'-'.join(map(str, ids))}"


def onwards(request: PageRequest, page: str = PILE) -> str:
    return f"{page}?{skipping(*skipped(request))}&done={submission_key(request)}"


def last_step(connection: Connection, case: RowMapping) -> int:
    """A form carries this, and not the row's version, which changes whenever somebody joins."""
    return max((step.id for step in steps_of(connection, case["id"])), default=0)


def page(name: str, request: PageRequest) -> Response:
    error = None
    if request.form and "check" not in request.form:
        try:
            if leads_to := _do(name, request):
                return request.redirect(leads_to)
        except UserError as refused:
            error = refused
    with request.site.office.connect() as connection:
        case = get_case(connection, request, SCREEN)
        if not ACTS[name].fits(connection, case):
            raise UserError("feedback.moved_on")
        values = {
            "voices": Voices(connection, request, case["id"]),
            "steps": steps_of(connection, case["id"]),
            "units": Leads(connection, request.today).units.values() if name == "pass" else (),
            "seen": last_step(connection, case),
        }
        values |= {"case": case, "name": name, "final": ACTS[name].final, "today": request.today}
        form, way = ACTS[name].form(connection, request, case), skipping(*skipped(request))
        return render_form(request, form, "screening/act.html", refusal=error, way=way, **values)


def _do(name: str, request: PageRequest) -> str | None:
    action = ACTS[name]

    def work(tx: Change) -> str | None:
        case = get_case(tx.connection, request, SCREEN)
        stale = parse_id(request.form.get("seen", "")) != last_step(tx.connection, case)
        if stale or not action.fits(tx.connection, case):
            raise UserError("screening.changed")
        if not (form := action.form(tx.connection, request, case)).accepted():
            return None
        action.do(tx, case, form)
        if action.final:
            return f"{PATH}/{case['id']}"
        own = f"{PATH}/{case['id']}?done={submission_key(request)}"
        return onwards(request) if case["state"] == State.RECEIVED else own

    return run_idempotent(request, work)


def done(connection: Connection, request: PageRequest) -> dict[str, Any] | None:
    """Return what the act named by `?done=` did, for the strip that offers to take it back."""
    action = request.query.get("done", "")
    if not (result := _undoable_revisions(connection, request, action)):
        return None
    step = next((revision.after for revision in result if revision.table == steps.name), None)
    case = next(revision.after for revision in reversed(result) if _is_own(revision, step))
    return {"act": action, "case": case, "step": step and step["step"]}


def _is_own(revision: Revision, step: dict[str, Any] | None) -> bool:
    """A merge changes two cases; its step says which was merged."""
    return revision.table == cases.name and (not step or revision.id == step["feedback"])


def _undoable_revisions(
    connection: Connection, request: PageRequest, action: str
) -> list[Revision]:
    """Return an act of the visitor on a case that still stands and has erased nothing."""
    changes = undoable_changes(connection, action, request.session.person)
    result = revisions(connection, changes[0]) if changes else []
    tables = {revision.table for revision in result}
    erased = any(
        revision.after and revision.after.get("reason") == Reason.SECRET for revision in result
    )
    sound = cases.name in tables and tables <= {cases.name, steps.name}
    return result if sound and not erased and not result[0].undoes else []


def undo(request: PageRequest) -> Response:
    """The notices of the act go with it."""

    def take_back(tx: Change) -> int:
        if not (
            result := _undoable_revisions(tx.connection, request, request.form.get("undo", ""))
        ):
            raise UserError("data.not_yours")
        tx.undo(result[0].change)
        step = next((revision.after for revision in result if revision.table == steps.name), None)
        case = int(next(revision.id for revision in result if _is_own(revision, step)))
        tx.connection.execute(notice.delete().filter_by(link=f"{WORK}/{case}", at=result[0].at))
        return case

    return request.redirect(
        f"{PATH}/{run_idempotent(request, take_back)}/screen?{skipping(*skipped(request))}&undone"
    )
