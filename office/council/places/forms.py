"""The form of a commune, which also reads the rows of a file."""

from office.council.places.rules import Commune, Gazetteer, split_kind
from office.council.places.tables import KINDS
from office.council.units.forms import DatedForm
from office.kit.forms import ChoiceField, DateField, Field, Invalid, TextField


class CommuneForm(DatedForm):
    name = TextField("places.name", required=True)
    kind = ChoiceField(
        "places.kind", {value: f"places.kind_{value}" for value in KINDS}, {"town": ["TT"]}
    )
    group_name = TextField("places.group")
    district = TextField("places.district")
    first_day = DateField("parts.from_day")
    last_day = DateField("places.last_day")
    successor_name = TextField("places.successor", width=6)

    # None for the rows of a file, where a successor may stand further down.
    known: Gazetteer | None = None
    own_id = 0

    def validate_name(self, field: Field) -> None:
        """Move the kind out of a name such as `Xã Ưu Lộc`, as lists write it in one cell."""
        kind, (text, rest) = self.fields["kind"], split_kind(field.data)
        if text and field.data != field.object_data and kind.data in ("", text):
            kind.data, field.data = text, rest
        if not kind.data and not kind.process_errors:
            raise Invalid(field, "places.kind_missing")

    def validate_successor_name(self, field: Field) -> None:
        """Require a last day, and a changed successor to exist on the day after it."""
        last = self.fields["last_day"].data
        if last is None:
            raise Invalid(field, "places.last_day_missing")
        if self.known and field.data != field.object_data:
            old = Commune(id=self.own_id, kind="", name="", last_day=last)
            if self.known.heir(old, field.data) is None:
                raise Invalid(field, "places.successor_unknown")
