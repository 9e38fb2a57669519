"""Registers the villages, each tied to a commune by its name."""

from collections.abc import Callable, Mapping
from datetime import date
from functools import cached_property
from typing import Any, cast

from msgspec.structs import astuple, replace
from sqlalchemy import Connection, RowMapping

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.council.maps.tables import villages
from office.council.places.queries import gazetteer
from office.council.places.rules import Gazetteer
from office.kit.changes import Change
from office.kit.forms import Field, Form, Invalid, TextField
from office.kit.imports.importer import Importer
from office.kit.imports.readers import FormReader, Reader
from office.kit.register import Register, register_slice
from office.kit.rights import Actor
from office.kit.rights.groups import OFFICE_ONLY
from office.kit.slice import Area, Entry
from office.kit.tabular.rows import Row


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
        """Return a row's values with its commune's proper name, or None if the row is invalid.

        A commune that is unknown or ambiguous is reported on the row.
        """
        if (values := super().values(row, is_there)) is None:
            return None
        if (commune := self.places.find(values["place"], self.today)) is None:
            content = text(self.language, "villages.place_unknown").removesuffix(".")
            row.report("office.import.cell_invalid", "place", value=content, suggestion="")
            return None
        row.put("place", commune.title)
        return values | {"place": commune.title}


class VillageImporter(Importer):
    def reader(self, request: PageRequest) -> FormReader:
        usual = astuple(super().reader(request))
        arguments: Any = (*usual, gazetteer(request.db), request.today)
        return VillageReader(*arguments)


class Villages(Register):
    @cached_property
    def importer(self) -> Importer:
        return VillageImporter(**vars(super().importer))

    def filled(self, connection: Connection, request: PageRequest, row: RowMapping | None) -> Form:
        form = cast("VillageForm", super().filled(connection, request, row))
        form.known = gazetteer(connection), request.today
        return form

    def add(self, tx: Change, actor: Actor, values: Mapping[str, Any]) -> int:
        return super().add(tx, actor, _tied(tx, values))

    def update(self, tx: Change, row: RowMapping, values: Mapping[str, Any]) -> int:
        return super().update(tx, row, _tied(tx, values))


def _tied(tx: Change, values: Mapping[str, Any]) -> dict[str, Any]:
    commune = gazetteer(tx.connection).find(values["place"], localtime(tx.now).date())
    if commune is None:  # renamed since the preview of an import
        raise UserError("villages.place_unknown")
    return {**values, "commune": commune.id}


VILLAGES = Villages(
    name="villages",
    table=villages,
    form=VillageForm,
    read=OFFICE_ONLY,
    write=OFFICE_ONLY,
    columns=("name", "place"),
    filters=("place",),
    headings={
        "name": ["Tên thôn", "Thôn", "Xóm", "Tổ dân phố", "Tên ấp", "Tên bản", "Khu phố"],
        "place": ["Xã", "Phường", "Tên xã", "Thuộc xã", "Đơn vị hành chính"],
    },
)

SLICE = replace(
    register_slice(VILLAGES, Area.SETTINGS),
    entries=[Entry(Area.SETTINGS, "villages.title", VILLAGES.path, parent="/office/places")],
    manual="feedback-setup",
)
