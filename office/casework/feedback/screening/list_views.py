"""The centre's list, its export, and setting chosen reports aside as spam."""

from dataclasses import replace

from sqlalchemy import ColumnElement
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.casework.feedback import dispatch, notifications, store, switches
from office.casework.feedback.permissions import READ, SCREEN
from office.casework.feedback.rules import Reason, State
from office.casework.feedback.screening.conditions import UNSCREENED
from office.casework.feedback.screening.lists import EXPORTER, LISTING, list_row, listing_on
from office.casework.feedback.screening.pagination import CasePage
from office.casework.feedback.store import PATH
from office.casework.feedback.tables import FeedbackCase, cases, steps
from office.kit.acts import (
    Bulk,
    get_action_summary,
    is_resubmission,
    submission_key,
    undoable_changes,
)
from office.kit.changes import Change, change
from office.kit.jobs import JobKind
from office.kit.jobs.display import recent_jobs
from office.kit.lists import chosen_ids, update_saved_views
from office.kit.rendering import render
from office.kit.rights import Actor, actor_of, permitted, require


def visible(request: PageRequest) -> ColumnElement[bool]:
    return permitted(actor_of(request), READ, cases)


def list_page(request: PageRequest) -> Response:
    jobs = recent_jobs(request.db, request, JOBS)
    page = CasePage(request.db, request, listing_on(request.db, request.today), visible(request))
    done = get_action_summary(request.db, request, cases)
    is_on = switches.takes_reports(request.db)
    listed = map(FeedbackCase.from_mapping, page.rows)
    page.rows = [list_row(case, request.today, request.user.language) for case in listed]
    values = {"jobs": jobs, "list": page, "done": done, "is_on": is_on}
    return render(request, "screening/list.html", 200, unfit="unfit" in request.query, **values)


def save_view(request: PageRequest) -> Response:
    return update_saved_views(request, LISTING)


def export(request: PageRequest) -> Response:
    listing = listing_on(request.db, request.today)
    return replace(EXPORTER, listing=listing).start(request)


def act(request: PageRequest) -> Response:
    """Reject the selected reports as spam, or undo that. Reports that were screened are skipped."""
    selection = LISTING.selection(request.form.get("query", ""))
    back = f"{PATH}?{selection.query(page=selection.page)}"
    with change(request.site.office, request.acting_user, request.now) as tx:
        if "undo" in request.form:
            changes = undoable_changes(tx.connection, request.form["undo"], request.session.person)
            BULK.start(tx, request, "undo", changes, size=1)
        elif not is_resubmission(tx.connection, request):
            eligible = permitted(actor_of(request), SCREEN, cases) & UNSCREENED
            ids = chosen_ids(
                tx.connection, request, replace(LISTING, today=request.today), eligible
            )
            if not ids:
                return request.redirect(f"{back}&unfit")
            BULK.start(tx, request, "spam", ids)
    return request.redirect(f"{back}&done={submission_key(request)}")


def _reject_as_spam(tx: Change, actor: Actor, ids: list[int]) -> None:
    for id in ids:
        case = require(actor, SCREEN, store.get_case(tx.connection, id))
        if case.state == State.RECEIVED:
            dispatch.reject(tx, id, Reason.SPAM, "")


def _undo(tx: Change, actor: Actor, changes: list[int]) -> None:
    """Undo changes that rejected reports as spam. If one did anything else, the undo is refused."""
    undone = tx.undo(*changes)
    is_spam = any((revision.after or {}).get("reason") == Reason.SPAM for revision in undone)
    for revision in undone:  # they include the merged cases that were restored
        is_ours = is_spam and revision.table in (cases.name, steps.name)
        require(actor, SCREEN, revision.after if is_ours else None)
    notifications.correct_after_undo(tx, undone)


BULK = Bulk("screening.bulk", PATH, {"spam": _reject_as_spam, "undo": _undo})
JOBS: list[JobKind] = [EXPORTER.job, BULK.job]
