"""The centre's list, its export, and setting chosen reports aside as spam."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from office.feedback import dispatch, store, switches
from office.feedback.permissions import READ, SCREEN
from office.feedback.rules import Reason, State
from office.feedback.screening.conditions import UNSCREENED
from office.feedback.screening.lists import EXPORTER, LISTING, list_row, listing_on
from office.feedback.screening.pagination import CasePage
from office.feedback.store import PATH
from office.feedback.tables import cases, steps
from office.kit.acts import (
    Bulk,
    get_action_summary,
    is_resubmission,
    submission_key,
    undoable_changes,
)
from office.kit.changes import change
from office.kit.jobs.display import recent_jobs
from office.kit.lists import chosen_ids, update_saved_views
from office.kit.rendering import render
from office.kit.rights import actor_of, permitted, require

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.kit.jobs import JobKind
    from office.kit.rights import Actor


def visible(request: PageRequest) -> ColumnElement[bool]:
    return permitted(actor_of(request), READ, cases)


def every(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        jobs = recent_jobs(connection, request, JOBS)
        page = CasePage(
            connection, request, listing_on(connection, request.today), visible(request)
        )
        done, is_on = (
            get_action_summary(connection, request, cases),
            switches.takes_reports(connection),
        )
    page.rows = [list_row(row, request.today, request.user.language) for row in page.rows]
    values = {"jobs": jobs, "list": page, "done": done, "is_on": is_on}
    return render(request, "screening/list.html", 200, unfit="unfit" in request.query, **values)


def save_view(request: PageRequest) -> Response:
    return update_saved_views(request, LISTING)


def export(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        listing = listing_on(connection, request.today)
    return replace(EXPORTER, listing=listing).start(request)


def act(request: PageRequest) -> Response:
    """Only reports that nobody has screened go as spam, whatever else is ticked."""
    selection = LISTING.selection(request.form.get("query", ""))
    back = f"{PATH}?{selection.query(page=selection.page)}"
    with change(request.site.office, request.acting_user, request.now) as tx:
        if "undo" in request.form:
            result = undoable_changes(tx.connection, request.form["undo"], request.session.person)
            BULK.start(tx, request, "undo", result, size=1)
        elif not is_resubmission(tx.connection, request):
            fit = permitted(actor_of(request), SCREEN, cases) & UNSCREENED
            if not (
                ids := chosen_ids(
                    tx.connection, request, replace(LISTING, today=request.today), fit
                )
            ):
                return request.redirect(f"{back}&unfit")
            BULK.start(tx, request, "spam", ids)
    return request.redirect(f"{back}&done={submission_key(request)}")


def _spam(tx: Change, actor: Actor, ids: list[int]) -> None:
    for id in ids:
        if require(actor, SCREEN, store.read(tx.connection, id))["state"] == State.RECEIVED:
            dispatch.reject(tx, id, Reason.SPAM, "")


def _undo(tx: Change, actor: Actor, changes: list[int]) -> None:
    """A refusal rolls back an act that did more than set reports aside as spam."""
    for done in tx.undo(*changes):
        spam = done.table == cases.name and (done.after or {}).get("reason") == Reason.SPAM
        require(actor, SCREEN, done.after if spam or done.table == steps.name else None)


BULK = Bulk("screening.bulk", PATH, {"spam": _spam, "undo": _undo})
JOBS: list[JobKind] = [EXPORTER.job, BULK.job]
