"""Correcting the facts of a document, and the item that it is filed under."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from office.documents.dossiers import paths
from office.documents.dossiers.dossier import asked_version
from office.documents.dossiers.folders import folders_of
from office.documents.dossiers.showing import places_in, show_page
from office.documents.rules import Kind
from office.documents.tables import documents
from office.kit.acts import act_once
from office.kit.forms import ChoiceField, DateField, Form, Invalid, TextField
from office.session.visiting import held

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.documents.dossiers.folders import Version
    from office.kit.changes import Change
    from office.session.visiting import Held

KINDS = {kind.value: f"documents.kind_{kind}" for kind in Kind}


class ItemField(TextField):
    """A choice among a session's folders, whose names are no words of the catalogue."""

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


def front(ask: Ask) -> Response:
    found = held(ask)
    with ask.site.office.connect() as connection:
        row, form = _form(connection, ask, found)
    if ask.form:
        form.accepted()
    answer = show_page(ask, "edit", found.roles, held=found, version=row, form=form)
    answer.status_code = 400 if form.errors and "check" not in ask.form else 200
    return answer


def save(ask: Ask) -> Response:
    found = held(ask)

    def work(c: Change) -> str | None:
        row, form = _form(c.connection, ask, found)
        if not form.accepted():
            return None
        item = paths.item_in(form.data["item"])
        c.update(documents, row.document, **form.data | {"item": item})
        return paths.item_path(found.number, item)

    # Leaving a field should not wait for the write lock.
    saved = None if "check" in ask.form else act_once(ask, work)
    return ask.go(paths.after(saved, "saved")) if saved else front(ask)


def _form(connection: Connection, ask: Ask, found: Held) -> tuple[Version, FactsForm]:
    _, row = asked_version(connection, ask, found)
    stored = connection.execute(select(documents).filter_by(id=row.document)).mappings().one()
    language, place = ask.here.language, {"item": row.item or paths.GENERAL}
    form = FactsForm(language, ask.form or None, {**stored, **place})
    form.item.choices = places_in(language, folders_of(connection, ask, found), row.item)
    return row, form
