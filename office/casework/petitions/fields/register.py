"""The editable list of fields (policy areas), which ties each to its committee by name."""

from collections.abc import Mapping
from difflib import get_close_matches
from typing import Any, cast

from sqlalchemy import Connection, RowMapping

from hub.web.requests import PageRequest
from office.casework.petitions.permissions import KEEP
from office.casework.petitions.tables import fields
from office.casework.petitions.usual_fields import committees
from office.kit.changes import Change
from office.kit.forms import Field, Form, Invalid, LongTextField, TextField
from office.kit.register import Register
from office.kit.rights import Actor
from office.kit.tabular.words import normalize_text


class FieldForm(Form):
    name = TextField("fields.name", required=True, width=6)
    committee = TextField("fields.committee")
    body = TextField("fields.body")
    keywords = LongTextField("fields.keywords")

    committees: tuple[str, ...] = ()  # if there are none, any name is accepted

    def validate_committee(self, field: Field) -> None:
        """Take a committee's listed spelling. Refuse an unknown name, unless it was stored."""
        known = {normalize_text(committee): committee for committee in self.committees}
        if result := known.get(normalize_text(field.data)):
            field.data = result
        elif known and field.data != field.object_data:
            likely = get_close_matches(normalize_text(field.data), known, 1)
            raise Invalid(field, "fields.committee_unknown", known[likely[0]] if likely else "")


class Fields(Register):
    """The register of fields. It sets `committee_unit` from the committee's name."""

    def filled(self, connection: Connection, request: PageRequest, row: RowMapping | None) -> Form:
        form = cast("FieldForm", super().filled(connection, request, row))
        form.committees = tuple(committees(connection))
        return form

    def add(self, tx: Change, actor: Actor, values: Mapping[str, Any]) -> int:
        return super().add(tx, actor, _with_committee_unit(tx, values))

    def update(self, tx: Change, row: RowMapping, values: Mapping[str, Any]) -> int:
        """Update a field.

        If its committee's name is unchanged, it keeps the unit, even a renamed one.
        """
        same = values["committee"] == row["committee"]
        return super().update(tx, row, values if same else _with_committee_unit(tx, values))


def _with_committee_unit(tx: Change, values: Mapping[str, Any]) -> dict[str, Any]:
    return {**values, "committee_unit": committees(tx.connection).get(values["committee"])}


FIELDS = Fields(
    name="fields",
    table=fields,
    form=FieldForm,
    read=KEEP,
    write=KEEP,
    columns=("name", "committee", "body", "keywords"),
    filters=("committee", "body"),
    headings={"name": ["Lĩnh vực"], "committee": ["Ban"], "body": ["Cơ quan", "Chủ trì"]},
)
