"""The page on which a unit is merged into another, and on which that is undone."""

import json

from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.council.units import mergers as unit_mergers
from office.council.units.forms import MergerForm
from office.council.units.queries import get_by_id
from office.council.units.tables import mergers
from office.kit.acts import run_idempotent
from office.kit.changes import Change, history
from office.kit.rendering import render
from office.kit.rights.tables import Unit


def page(request: PageRequest) -> Response:
    old = get_by_id(request.db, Unit, request.path["id"])
    form = _form(request.db, request, old)
    merger = unit_mergers.merger_of(request.db, old.id)
    by = history(request.db, mergers, merger.id)[-1].actor if merger else ""
    done = {
        "moved": json.loads(merger.moved) if merger else {},
        "own": by == request.session.person,
    }
    return render(request, "units/merger.html", unit=old, form=form, merger=merger, **done)


def save(request: PageRequest) -> Response:
    def work(tx: Change) -> int | None:
        old = get_by_id(tx.connection, Unit, request.path["id"])
        merger = unit_mergers.merger_of(tx.connection, old.id)
        if "undo" in request.form:
            if merger is None or str(merger.id) != request.form["undo"]:
                raise UserError("data.undone")
            unit_mergers.undo(tx, merger)
            return old.id
        if merger:
            raise UserError("units.merged_already", heir=merger.heir_name)
        form = _form(tx.connection, request, old)
        if form.errors or "use" in request.form:
            return None
        heir, follow = int(form.data["heir"]), form.data["people"] == "follow"
        unit_mergers.merge(tx, old.id, heir, form.data["day"], with_people=follow)
        return old.id

    done = None if "check" in request.form else run_idempotent(request, work)
    return request.redirect(f"/office/units/{done}/merge") if done else page(request)


def _form(connection: Connection, request: PageRequest, old: Unit) -> MergerForm:
    """Return the merger's form. If it was submitted, it has been validated."""
    form = MergerForm(request.user.language, request.form or None)
    form.heir.choices = unit_mergers.heirs_for(connection, old.id, old.kind, request.today)
    if not request.form:
        form.day.data = request.today
    elif form.accepted():
        earliest = unit_mergers.earliest_day(connection, old.id, int(form.heir.data), request.today)
        if form.day.data > request.today:
            form.day.errors = [text(form.language, "units.merger_to_come")]
        elif old.first_day and form.day.data <= old.first_day:
            form.day.errors = [text(form.language, "units.merger_too_early")]
        elif form.day.data < earliest:
            day = f"{earliest:%d/%m/%Y}"
            form.day.errors = [text(form.language, "units.merger_before_posts", day=day)]
    return form
