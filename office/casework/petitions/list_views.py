"""The list of petitions, its export, and what is done with chosen rows."""

from dataclasses import replace

from sqlalchemy import ColumnElement
from starlette.responses import Response

from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.petitions.importing.importer import IMPORTER
from office.casework.petitions.lists import EXPORTER, LISTING, list_row, listing_on
from office.casework.petitions.permissions import KEEP, READ
from office.casework.petitions.rules import State
from office.casework.petitions.store import COUNTED, PATH
from office.casework.petitions.tables import Petition, answers, petitions
from office.casework.petitions.triage.queue import MOST_CHOSEN, PILE
from office.kit.acts import Bulk, get_action_summary, submission_key, undoable_changes
from office.kit.changes import Change, change
from office.kit.jobs.display import recent_jobs
from office.kit.lists import ListPage, chosen_ids, update_saved_views
from office.kit.rendering import render
from office.kit.rights import Actor, actor_of, permitted, require


def visible(request: PageRequest) -> ColumnElement[bool]:
    return permitted(actor_of(request), READ, petitions)


def list_page(request: PageRequest) -> Response:
    today = localtime(request.now).date()
    # Jobs first: one that ends meanwhile must not be called done above the old rows.
    jobs = recent_jobs(request.db, request, JOBS)
    page = ListPage(
        request.db, request, listing_on(request.db, today, request.query), visible(request)
    )
    done, drafts = (
        get_action_summary(request.db, request, petitions),
        IMPORTER.waiting(request.db, request),
    )
    page.rows = [list_row(Petition.from_mapping(row), today) for row in page.rows]
    values = {"jobs": jobs, "list": page, "done": done, "drafts": drafts, "importer": IMPORTER}
    return render(request, "petitions/list.html", 200, **values, unfit=request.query.get("unfit"))


def save_view(request: PageRequest) -> Response:
    return update_saved_views(request, LISTING)


def export(request: PageRequest) -> Response:
    listing = replace(LISTING, today=localtime(request.now).date())
    return replace(EXPORTER, listing=listing).start(request)


def act(request: PageRequest) -> Response:
    """Undo an import or a correction, or redirect to the merging or triage of the ticked rows."""
    selection = LISTING.selection(request.form.get("query", ""))
    back = f"{PATH}?{selection.query(page=selection.page)}"
    if "undo" in request.form:
        with change(request.site.office, request.acting_user, request.now) as tx:
            result = undoable_changes(tx.connection, request.form["undo"], request.session.person)
            UNDOING.start(tx, request, "undo", result, size=1)
        return request.redirect(f"{back}&done={submission_key(request)}")
    if request.form.get("act") == "merge":
        ids = _ticked_ids(request, COUNTED)
        pair = f"{PATH}/{max(ids)}/compare/{min(ids)}" if len(ids) == 2 else ""
        return request.redirect(pair or f"{back}&unfit=merge")
    ids = _ticked_ids(request, petitions.c.state == State.RECEIVED)
    pile = ",".join(map(str, sorted(ids)[:MOST_CHOSEN]))
    return request.redirect(f"{PILE}?only={pile}" if ids else f"{back}&unfit=triage")


def _ticked_ids(request: PageRequest, fit: ColumnElement[bool]) -> list[int]:
    listing = replace(LISTING, today=localtime(request.now).date())
    return chosen_ids(
        request.db, request, listing, permitted(actor_of(request), KEEP, petitions) & fit
    )


def _undo(tx: Change, actor: Actor, changes: list[int]) -> None:
    """Undo changes. Refuse unless all are to petitions or answers that the actor may edit."""
    for done in tx.undo(*changes):
        ours = done.table in (petitions.name, answers.name)
        require(actor, KEEP, (done.after or done.before) if ours else None)


UNDOING = Bulk("petitions.undoing", PATH, {"undo": _undo})
JOBS = [EXPORTER.job, IMPORTER.job, UNDOING.job]
