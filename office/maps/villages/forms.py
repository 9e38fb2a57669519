"""The form of a village, and the reader of a file of villages."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from office.kit.forms import Field, Form, Invalid, TextField
from office.kit.imports.readers import Reader

if TYPE_CHECKING:
    from collections.abc import Callable
    from datetime import date

    from office.kit.tables.rows import Row
    from office.places.rules import Gazetteer


class VillageForm(Form):
    name = TextField("villages.name", required=True, longest=80)
    place = TextField("villages.place", required=True)

    known: tuple[Gazetteer, date] | None = None  # for a file, its reader knows them

    def validate_place(self, field: Field) -> None:
        if self.known:
            places, today = self.known
            if (commune := places.find(field.data, today)) is None:
                raise Invalid(field, "villages.place_unknown")
            field.data = commune.title


class VillageReader(Reader, frozen=True, dict=True):
    places: Any  # a Gazetteer
    today: Any

    def values(
        self, row: Row, is_there: Callable[[dict[str, Any]], bool] = lambda _: False
    ) -> dict[str, Any] | None:
        if (values := super().values(row, is_there)) is None:
            return None
        if (commune := self.places.find(values["place"], self.today)) is None:
            content = text(self.language, "villages.place_unknown").removesuffix(".")
            row.report("office.import.cell_invalid", "place", value=content, suggestion="")
            return None
        row.put("place", commune.title)
        return values | {"place": commune.title}
