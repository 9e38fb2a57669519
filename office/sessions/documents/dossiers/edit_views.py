"""Edits a document's title, kind, number, date and author, and its agenda item."""

from collections.abc import Mapping
from typing import Any

from sqlalchemy import Connection
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.database.records import get_or_404
from office.kit.forms import ChoiceField, DateField, Form, Invalid, TextField
from office.sessions.documents.dossiers import paths
from office.sessions.documents.dossiers.context import places_in, render_page
from office.sessions.documents.dossiers.dossier import get_version
from office.sessions.documents.dossiers.folders import DossierVersion, folders_of
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import Document, documents
from office.sessions.session.access import SessionContext, get_session

KINDS = {kind.value: f"documents.kind_{kind}" for kind in Kind}


class ItemField(TextField):
    """A choice among a session's agenda items. Its labels are titles, not translation keys."""

    control = "select"
    choices: Mapping[str, str] = {}

    def format(self, value: Any) -> str:
        return self.choices.get(value, str(value))

    def pre_validate(self, form: object) -> None:
        if self.data not in self.choices:
            raise Invalid(self, "dossiers.item_unknown")


class FactsForm(Form):
    title = TextField("dossiers.summary", required=True, width=6, longest=1000)
    kind = ChoiceField("dossiers.kind", KINDS, default=Kind.OTHER.value, width=2)
    number = TextField("dossiers.number", width=2)
    day = DateField("dossiers.day", width=2)
    body = TextField("dossiers.body", width=6)
    item = ItemField("dossiers.filed_under", default=paths.GENERAL, width=6)


def index(request: PageRequest) -> Response:
    context = get_session(request)
    version, form = _form(request.db, request, context)
    if request.form:
        form.accepted()
    return render_page(request, "edit", context.roles, held=context, version=version, form=form)


def save(request: PageRequest) -> Response:
    """Save a valid form and return to the item's documents, or show the form again.

    A form with `check` is only validated.
    """
    context = get_session(request)

    def work(tx: Change) -> str | None:
        version, form = _form(tx.connection, request, context)
        if not form.accepted():
            return None
        item = paths.item_in(form.data["item"])
        tx.update(documents, version.document, **form.data | {"item": item})
        return paths.item_path(context.number, item)

    # Leaving a field should not wait for the write lock.
    saved = None if "check" in request.form else run_idempotent(request, work)
    return request.redirect(paths.after(saved, "saved")) if saved else index(request)


def _form(
    connection: Connection, request: PageRequest, context: SessionContext
) -> tuple[DossierVersion, FactsForm]:
    _, version = get_version(connection, request, context)
    stored = get_or_404(connection, Document, version.document).as_dict()
    language, place = request.user.language, {"item": version.item or paths.GENERAL}
    form = FactsForm(language, request.form or None, {**stored, **place})
    form.item.choices = places_in(language, folders_of(connection, request, context), version.item)
    return version, form
