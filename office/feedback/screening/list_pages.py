"""The centre's list, its export, and setting chosen reports aside as spam."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from office.feedback import records, routing, switches
from office.feedback.records import PATH
from office.feedback.rights import READ, SCREEN
from office.feedback.rules import Reason, State
from office.feedback.screening.conditions import UNSCREENED
from office.feedback.screening.listing import EXPORTER, LISTING, listed, listing_on
from office.feedback.screening.paging import CasePage
from office.feedback.tables import cases, steps
from office.kit.acts import Bulk, act_key, changes_of, done_by, was_sent
from office.kit.changes import change
from office.kit.jobs.telling import recent_jobs
from office.kit.lists import change_views, chosen_ids
from office.kit.rendering import show
from office.kit.rights import actor_of, permitted, require

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.rights import Actor


def visible(ask: Ask) -> ColumnElement[bool]:
    return permitted(actor_of(ask), READ, cases)


def every(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        jobs = recent_jobs(connection, ask, JOBS)
        page = CasePage(connection, ask, listing_on(connection, ask.today), visible(ask))
        done, is_on = done_by(connection, ask, cases), switches.takes_reports(connection)
    page.rows = [listed(row, ask.today, ask.here.language) for row in page.rows]
    values = {"jobs": jobs, "list": page, "done": done, "is_on": is_on}
    return show(ask, "screening/list.html", 200, unfit="unfit" in ask.query, **values)


def save_view(ask: Ask) -> Response:
    return change_views(ask, LISTING)


def export(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        listing = listing_on(connection, ask.today)
    return replace(EXPORTER, listing=listing).start(ask)


def act(ask: Ask) -> Response:
    """Only reports that nobody has screened go as spam, whatever else is ticked."""
    selection = LISTING.selection(ask.form.get("query", ""))
    back = f"{PATH}?{selection.query(page=selection.page)}"
    with change(ask.site.office, ask.by, ask.now) as c:
        if "undo" in ask.form:
            made = changes_of(c.connection, ask.form["undo"], ask.session.person)
            BULK.start(c, ask, "undo", made, size=1)
        elif not was_sent(c.connection, ask):
            fit = permitted(actor_of(ask), SCREEN, cases) & UNSCREENED
            if not (ids := chosen_ids(c.connection, ask, replace(LISTING, today=ask.today), fit)):
                return ask.go(f"{back}&unfit")
            BULK.start(c, ask, "spam", ids)
    return ask.go(f"{back}&done={act_key(ask)}")


def _spam(c: Change, actor: Actor, ids: list[int]) -> None:
    for id in ids:
        if require(actor, SCREEN, records.read(c.connection, id))["state"] == State.RECEIVED:
            routing.reject(c, id, Reason.SPAM, "")


def _undo(c: Change, actor: Actor, changes: list[int]) -> None:
    """A refusal rolls back an act that did more than set reports aside as spam."""
    for done in c.undo(*changes):
        spam = done.table == cases.name and (done.after or {}).get("reason") == Reason.SPAM
        require(actor, SCREEN, done.after if spam or done.table == steps.name else None)


BULK = Bulk("screening.bulk", PATH, {"spam": _spam, "undo": _undo})
JOBS = [EXPORTER.job, BULK.job]
