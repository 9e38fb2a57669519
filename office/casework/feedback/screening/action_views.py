"""Shows the form of an action on a case, carries the action out, and undoes it."""

from typing import Any

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.feedback import additions, notifications, store
from office.casework.feedback.permissions import SCREEN
from office.casework.feedback.rules import Reason, State
from office.casework.feedback.screening.actions import ACTS
from office.casework.feedback.screening.queries import Leads, ReporterTexts, get_permitted_case
from office.casework.feedback.store import PATH
from office.casework.feedback.tables import FeedbackCase, cases, steps
from office.kit.acts import run_idempotent, submission_key, undoable_changes
from office.kit.changes import Change, Revision, revisions
from office.kit.formats import parse_id
from office.kit.forms.views import render_form
from office.kit.lists.page import parse_ids
from office.kit.rights import actor_of, may

QUEUE_PATH = f"{PATH}/screen"
MOST_SKIPPED = 100


def skipped(request: PageRequest) -> list[int]:
    """Return the reports that the clerk has left for later."""
    return parse_ids(request.query.get("skip", "").split("-"))[-MOST_SKIPPED:]


def skip_query(*ids: int) -> str:
    return f"skip={'-'.join(map(str, ids))}"


def next_url(request: PageRequest, page: str = QUEUE_PATH) -> str:
    """Return where to go after an action, keeping the skipped reports and offering undo."""
    return f"{page}?{skip_query(*skipped(request))}&done={submission_key(request)}"


def last_step_id(connection: Connection, case: FeedbackCase) -> int:
    """Return the id of a case's last step, by which a form notices that the case has changed.

    The row's version would not do, since it changes whenever somebody joins.
    """
    return max((step.id for step in store.list_steps(connection, case.id)), default=0)


def page(name: str, request: PageRequest) -> Response:
    error = None
    if request.form and "check" not in request.form:
        try:
            if leads_to := _perform(name, request):
                return request.redirect(leads_to)
        except UserError as refused:
            error = refused
    case = get_permitted_case(request.db, request, SCREEN)
    if not ACTS[name].fits(request.db, case):
        raise UserError("feedback.moved_on")
    values = {
        "voices": ReporterTexts(request.db, request, case.id),
        "steps": store.list_steps(request.db, case.id),
        "units": Leads(request.db, request.today).units.values() if name == "pass" else (),
        "seen": last_step_id(request.db, case),
    }
    values |= {"case": case, "name": name, "final": ACTS[name].final, "today": request.today}
    form, way = ACTS[name].form(request.db, request, case), skip_query(*skipped(request))
    return render_form(request, form, "screening/act.html", refusal=error, way=way, **values)


def _perform(name: str, request: PageRequest) -> str | None:
    """Carry out the named action and return where to go next, or None if its form is invalid."""
    action = ACTS[name]

    def work(tx: Change) -> str | None:
        case = get_permitted_case(tx.connection, request, SCREEN)
        stale = parse_id(request.form.get("seen", "")) != last_step_id(tx.connection, case)
        if stale or not action.fits(tx.connection, case):
            raise UserError("screening.changed")
        if not (form := action.form(tx.connection, request, case)).accepted():
            return None
        action.perform(tx, case, form)
        if action.final:
            return f"{PATH}/{case.id}"
        if name == "merge" and (relay_page := _relay_page(tx.connection, request, case.id)):
            return next_url(request, relay_page)
        case_page = f"{PATH}/{case.id}?done={submission_key(request)}"
        return next_url(request) if case.state == State.RECEIVED else case_page

    return run_idempotent(request, work)


def _relay_page(connection: Connection, request: PageRequest, merged_id: int) -> str | None:
    """Return the page that passes words on to the main case's lead, if any wait for that."""
    main = store.main_case(connection, store.get_case(connection, merged_id))
    waits = connection.scalar(select(cases.c.id).where(cases.c.id == main.id, additions.TO_RELAY))
    return f"{PATH}/{main.id}/relay" if waits and may(actor_of(request), SCREEN, main) else None


def describe_done_action(request: PageRequest) -> dict[str, Any] | None:
    """Return what the act named by `?done=` did, for the strip that offers to take it back."""
    action = request.query.get("done", "")
    if not (changed := _undoable_revisions(request.db, request, action)):
        return None
    step = next((revision.after for revision in changed if revision.table == steps.name), None)
    case = next(revision.after for revision in reversed(changed) if _is_acted_on(revision, step))
    return {"act": action, "case": case, "step": step and step["step"]}


def _is_acted_on(revision: Revision, step: dict[str, Any] | None) -> bool:
    """Return whether a revision is of the case that the action was about.

    An action may change the merged cases too; its first step says which it was about.
    """
    return revision.table == cases.name and (not step or revision.id == step["feedback"])


def _undoable_revisions(
    connection: Connection, request: PageRequest, action: str
) -> list[Revision]:
    """Return the revisions of the visitor's action on a case, or nothing if it cannot be undone.

    It cannot if it erased something, changed other tables, or was itself an undo.
    """
    changes = undoable_changes(connection, action, request.session.person)
    changed = revisions(connection, changes[0]) if changes else []
    tables = {revision.table for revision in changed}
    erased = any(
        revision.after and revision.after.get("reason") == Reason.SECRET for revision in changed
    )
    changes_only_cases = cases.name in tables and tables <= {cases.name, steps.name}
    return changed if changes_only_cases and not erased and not changed[0].undoes else []


def undo(request: PageRequest) -> Response:
    """Undo the visitor's action on a case, and correct the notices that it sent."""

    def take_back(tx: Change) -> int:
        changed = _undoable_revisions(tx.connection, request, request.form.get("undo", ""))
        if not changed:
            raise UserError("data.not_yours")
        tx.undo(changed[0].change)
        step = next((revision.after for revision in changed if revision.table == steps.name), None)
        case = int(next(revision.id for revision in changed if _is_acted_on(revision, step)))
        notifications.correct_after_undo(tx, changed)
        return case

    case_id = run_idempotent(request, take_back)
    return request.redirect(f"{PATH}/{case_id}/screen?{skip_query(*skipped(request))}&undone")
