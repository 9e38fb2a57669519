"""The page on which a unit is merged into another, and on which that is undone."""

import json

from sqlalchemy import Connection, RowMapping
from starlette.responses import Response

from hub.catalogue import text
from hub.meeting.base import Refused
from hub.web.asking import Ask
from office.kit.acts import act_once
from office.kit.changes import Change, history, version
from office.kit.rendering import show
from office.kit.rights.tables import unit
from office.units import merging
from office.units.forms import MergerForm
from office.units.queries import row_of
from office.units.tables import mergers


def page(ask: Ask) -> Response:
    """Show the form, or what went over to the heir."""
    with ask.site.office.connect() as connection:
        row = row_of(connection, unit, ask.path["id"])
        form, merger = _form(connection, ask, row), merging.merger_of(connection, row["id"])
        by = history(connection, mergers, merger.id)[-1].actor if merger else ""
    status = 400 if form.errors and "check" not in ask.form else 200
    done = {"moved": json.loads(merger.moved) if merger else {}, "own": by == ask.session.person}
    return show(ask, "units/merger.html", status, unit=row, form=form, merger=merger, **done)


def save(ask: Ask) -> Response:
    def work(c: Change) -> int | None:
        row = row_of(c.connection, unit, ask.path["id"])
        merger = merging.merger_of(c.connection, row["id"])
        if "undo" in ask.form:
            if merger is None or str(merger.id) != ask.form["undo"]:
                raise Refused("data.undone")
            c.undo(version(c.connection, mergers, merger.id))
            merging.tell_heir(c, "units.notice_unmerged", row["name"], merger.heir)
            return int(row["id"])
        if merger:
            raise Refused("units.merged_already", heir=merger.heir_name)
        form = _form(c.connection, ask, row)
        if form.errors or "use" in ask.form:
            return None
        heir, follow = int(form.data["heir"]), form.data["people"] == "follow"
        merging.merge(c, row["id"], heir, form.data["day"], with_people=follow)
        return int(row["id"])

    done = None if "check" in ask.form else act_once(ask, work)
    return ask.go(f"/office/units/{done}/merge") if done else page(ask)


def _form(connection: Connection, ask: Ask, row: RowMapping) -> MergerForm:
    """Return the form; one that was sent has its errors."""
    form = MergerForm(ask.here.language, ask.form or None)
    form.heir.choices = merging.heirs_for(connection, row["id"], row["kind"], ask.today)
    if not ask.form:
        form.day.data = ask.today
    elif form.accepted():
        if form.day.data > ask.today:
            form.day.errors = [text(form.language, "units.merger_to_come")]
        elif row["first_day"] and form.day.data <= row["first_day"]:
            form.day.errors = [text(form.language, "units.merger_too_early")]
    return form
