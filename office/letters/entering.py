"""Types a letter into the register, and changes its class and its other facts."""

from __future__ import annotations

from datetime import date
from functools import partial
from typing import TYPE_CHECKING

from hub.clock import hall_time
from office.letters import records
from office.letters.discretion import hold_back, scrub_form, sent_with_held, show_filled
from office.letters.forms import LetterForm, NewLetterForm
from office.letters.identity import FIELDS, Identities, Writer
from office.letters.records import PATH, NewLetter
from office.letters.rights import KEEP
from office.letters.rules import PROTECTED, State
from office.registers.filling import saved

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


def new(ask: Ask) -> Response:
    if letter := saved(ask, partial(_new_form, ask), partial(_receive, ask)):
        return ask.go(f"{PATH}/{letter}")
    with ask.site.office.connect() as connection:
        form = _new_form(ask, connection)
        if ask.form:
            form.accepted()
    # Until a class is chosen, it may be a denunciation.
    secret = ask.form and form.kind.data in ("", *PROTECTED)
    return show_filled(ask, form, "new", PATH, sealed=hold_back(ask, form) if secret else "")


def _new_form(ask: Ask, connection: Connection) -> NewLetterForm:
    form, today = NewLetterForm(ask.here.language, sent_with_held(ask)), hall_time(ask.now).date()
    form.connection, form.first, form.today = connection, date(today.year - 1, 1, 1), today
    if not ask.form:
        form.received.data = today
    return form


def _receive(ask: Ask, c: Change, form: NewLetterForm) -> int:
    values = form.data | {"earlier": form.earlier_id}
    writer = Writer(**{it: values.pop(it) for it in FIELDS})
    return records.receive(c, ask.site.doors.settings, NewLetter(writer=writer, **values))


def edit(ask: Ask) -> Response:
    if letter := saved(ask, partial(_edit_form, ask), partial(_amend, ask)):
        return ask.go(f"{PATH}/{letter}")
    with ask.site.office.connect() as connection:
        row, form = records.asked(connection, ask, KEEP), _edit_form(ask, connection)
        if ask.form:
            form.accepted()
        elif "earlier" in ask.query:
            form.earlier.data = ask.query["earlier"][:30]
    scrub_form(ask, form, row["writer"], ("summary", "earlier"))
    return show_filled(ask, form, "edit", f"{PATH}/{row['id']}", letter=row)


def _edit_form(ask: Ask, connection: Connection) -> LetterForm:
    row = records.asked(connection, ask, KEEP)
    earlier = records.read(connection, row["earlier"])["code"] if row["earlier"] else ""
    form = LetterForm(ask.here.language, ask.form or None, {**row, "earlier": earlier})
    # Its number belongs to its year.
    form.first = date(row["year"], 1, 1)
    form.today = min(hall_time(ask.now).date(), date(row["year"], 12, 31))
    form.connection, form.own = connection, row["id"]
    return form


def _amend(ask: Ask, c: Change, form: LetterForm) -> int:
    row = records.asked(c.connection, ask, KEEP)
    identities = Identities(c.connection, ask.site.doors.settings)
    values = form.data | {"earlier": form.earlier_id}
    values["summary"] = identities.scrub(c, row["writer"], values["summary"])
    if start := _new_start(row, values["kind"], values["received"]):
        values |= records.limit(c.connection, values["kind"], row["state"], start)
    records.amend(c, row["id"], **values)
    records.protect_alike(c.connection, identities, row["id"])
    return int(row["id"])


def _new_start(row: RowMapping, kind: str, received: date) -> date | None:
    """Return from when the limit is counted again, if the class or its first day has changed."""
    if row["state"] == State.RECEIVED and received != row["received"]:
        return received
    return row["due_from"] if kind != row["kind"] else None
