"""Corrects what was typed or imported. Steps and results have pages of their own."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from office.kit.acts import act_key, act_once
from office.kit.forms import ChoiceField, DateField, Form, LongTextField, TextField
from office.kit.rendering import show
from office.petitions import records
from office.petitions.columns import LEVELS
from office.petitions.detail import asked_for
from office.petitions.directory import Directory
from office.petitions.importing.form import LONGEST
from office.petitions.rights import KEEP
from office.petitions.rules import HAS_ANSWER, WITH_BODY, Source

if TYPE_CHECKING:
    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


class PetitionForm(Form):
    text = LongTextField("petitions.text", required=True, longest=LONGEST)
    place = TextField("petitions.place", longest=300)
    received = DateField("petitions.received", required=True)
    round = TextField("petitions.round", longest=300)
    field = TextField("petitions.field", longest=300)


class SentElsewhereForm(PetitionForm):
    """No letter of this office says to whom an imported petition went, or by when."""

    body = TextField("petitions.body", longest=300, width=6)
    level = ChoiceField("petitions.level", LEVELS)
    due = DateField("petitions.due")


def form_page(ask: Ask) -> Response:
    """Show the form; one that was sent comes back with its errors."""
    with ask.site.office.connect() as connection:
        row = asked_for(connection, ask, KEEP)
    form = _form(ask, row)
    if ask.form:
        form.accepted()
    status = 400 if form.errors and "check" not in ask.form else 200
    return show(ask, "petitions/form.html", status, form=form, row=row)


def save(ask: Ask) -> Response:
    def work(c: Change) -> int | None:
        row = asked_for(c.connection, ask, KEEP)
        form = _form(ask, row)
        if not form.accepted():
            return None
        records.amend(c, row["id"], **_columns(Directory(c.connection), row, form.data))
        return int(row["id"])

    # Leaving a field should not wait for the write lock.
    saved = None if "check" in ask.form else act_once(ask, work)
    return ask.go(f"{records.PATH}/{saved}?done={act_key(ask)}") if saved else form_page(ask)


def _form(ask: Ask, row: RowMapping) -> Form:
    elsewhere = row["state"] in (*WITH_BODY, *HAS_ANSWER) and not row["transfer"]
    imported = elsewhere and row["source"] in (Source.FILE, Source.ARCHIVE)
    return (SentElsewhereForm if imported else PetitionForm)(
        ask.here.language, ask.form or None, row
    )


def _columns(directory: Directory, row: RowMapping, typed: dict[str, Any]) -> dict[str, Any]:
    """Look up only the names that changed: the others may have been chosen by hand."""
    changed = {name: value for name, value in typed.items() if value != row[name]}
    if "place" in changed:
        changed |= directory.place(typed["place"], typed["received"])
    if "field" in changed:
        found = directory.field(typed["field"])
        changed |= found if found["committee"] else {"field": found["field"]}
    if "body" in changed and row["source"] != Source.ARCHIVE:
        changed |= directory.body(typed["body"])
    return changed
