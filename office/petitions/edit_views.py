"""Corrects what was typed or imported. Steps and results have pages of their own."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from office.kit.acts import run_idempotent, submission_key
from office.kit.forms import ChoiceField, DateField, Form, LongTextField, TextField
from office.kit.rendering import render
from office.petitions import store
from office.petitions.columns import LEVELS
from office.petitions.directory import Directory
from office.petitions.importing.forms import LONGEST
from office.petitions.permissions import KEEP
from office.petitions.rules import HAS_ANSWER, WITH_BODY, Source
from office.petitions.store import get_petition

if TYPE_CHECKING:
    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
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
    due = DateField("petitions.due", deadline=True)


def form_page(request: PageRequest) -> Response:
    """Show the form; one that was sent comes back with its errors."""
    with request.site.office.connect() as connection:
        row = get_petition(connection, request, KEEP)
    form = _form(request, row)
    if request.form:
        form.accepted()
    return render(request, "petitions/form.html", form=form, row=row)


def save(request: PageRequest) -> Response:
    def work(tx: Change) -> int | None:
        row = get_petition(tx.connection, request, KEEP)
        form = _form(request, row)
        if not form.accepted():
            return None
        store.amend(tx, row["id"], **_columns(Directory(tx.connection), row, form.data))
        return int(row["id"])

    # Leaving a field should not wait for the write lock.
    saved = None if "check" in request.form else run_idempotent(request, work)
    return (
        request.redirect(f"{store.PATH}/{saved}?done={submission_key(request)}")
        if saved
        else form_page(request)
    )


def _form(request: PageRequest, row: RowMapping) -> Form:
    elsewhere = row["state"] in (*WITH_BODY, *HAS_ANSWER) and not row["transfer"]
    imported = elsewhere and row["source"] in (Source.FILE, Source.ARCHIVE)
    return (SentElsewhereForm if imported else PetitionForm)(
        request.user.language, request.form or None, row
    )


def _columns(directory: Directory, row: RowMapping, typed: dict[str, Any]) -> dict[str, Any]:
    """Look up only the names that changed: the others may have been chosen by hand."""
    changed = {name: value for name, value in typed.items() if value != row[name]}
    if "place" in changed:
        changed |= directory.place(typed["place"], typed["received"])
    if "field" in changed:
        result = directory.field(typed["field"])
        changed |= result if result["committee"] else {"field": result["field"]}
    if "body" in changed and row["source"] != Source.ARCHIVE:
        changed |= directory.body(typed["body"])
    return changed
