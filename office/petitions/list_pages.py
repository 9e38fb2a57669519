"""The list of petitions, its export, and what is done with chosen rows."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from hub.clock import hall_time
from office.kit.acts import Bulk, act_key, changes_of, done_by
from office.kit.changes import change
from office.kit.jobs.telling import recent_jobs
from office.kit.lists import ListPage, change_views, chosen_ids
from office.kit.rendering import show
from office.kit.rights import actor_of, permitted, require
from office.petitions.importing.importer import IMPORTER
from office.petitions.listing import EXPORTER, LISTING, listed, listing_on
from office.petitions.records import COUNTED, PATH
from office.petitions.rights import KEEP, READ
from office.petitions.rules import State
from office.petitions.tables import answers, petitions
from office.petitions.triage.pile import MOST_CHOSEN, PILE

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.rights import Actor


def visible(ask: Ask) -> ColumnElement[bool]:
    return permitted(actor_of(ask), READ, petitions)


def every(ask: Ask) -> Response:
    today = hall_time(ask.now).date()
    with ask.site.office.connect() as connection:
        # Jobs first: one that ends meanwhile must not be called done above the old rows.
        jobs = recent_jobs(connection, ask, JOBS)
        page = ListPage(connection, ask, listing_on(connection, today, ask.query), visible(ask))
        done, drafts = done_by(connection, ask, petitions), IMPORTER.waiting(connection, ask)
    page.rows = [listed(row, today) for row in page.rows]
    values = {"jobs": jobs, "list": page, "done": done, "drafts": drafts, "importer": IMPORTER}
    return show(ask, "petitions/list.html", 200, **values, unfit=ask.query.get("unfit"))


def save_view(ask: Ask) -> Response:
    return change_views(ask, LISTING)


def export(ask: Ask) -> Response:
    listing = replace(LISTING, today=hall_time(ask.now).date())
    return replace(EXPORTER, listing=listing).start(ask)


def act(ask: Ask) -> Response:
    """Take an import or a correction back, or lead the chosen rows to where they are decided."""
    selection = LISTING.selection(ask.form.get("query", ""))
    back = f"{PATH}?{selection.query(page=selection.page)}"
    if "undo" in ask.form:
        with change(ask.site.office, ask.by, ask.now) as c:
            made = changes_of(c.connection, ask.form["undo"], ask.session.person)
            UNDOING.start(c, ask, "undo", made, size=1)
        return ask.go(f"{back}&done={act_key(ask)}")
    if ask.form.get("act") == "merge":
        ids = _chosen(ask, COUNTED)
        pair = f"{PATH}/{max(ids)}/compare/{min(ids)}" if len(ids) == 2 else ""
        return ask.go(pair or f"{back}&unfit=merge")
    ids = _chosen(ask, petitions.c.state == State.RECEIVED)
    pile = ",".join(map(str, sorted(ids)[:MOST_CHOSEN]))
    return ask.go(f"{PILE}?only={pile}" if ids else f"{back}&unfit=triage")


def _chosen(ask: Ask, fit: ColumnElement[bool]) -> list[int]:
    listing = replace(LISTING, today=hall_time(ask.now).date())
    with ask.site.office.connect() as connection:
        return chosen_ids(connection, ask, listing, permitted(actor_of(ask), KEEP, petitions) & fit)


def _undo(c: Change, actor: Actor, changes: list[int]) -> None:
    """A refusal rolls back an act that reached further than petitions and their answers."""
    for done in c.undo(*changes):
        ours = done.table in (petitions.name, answers.name)
        require(actor, KEEP, (done.after or done.before) if ours else None)


UNDOING = Bulk("petitions.undoing", PATH, {"undo": _undo})
JOBS = [EXPORTER.job, IMPORTER.job, UNDOING.job]
