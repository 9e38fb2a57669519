"""Registers the villages, each tied to a commune by its name."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING, Any, cast

from msgspec.structs import astuple, replace

from hub.clock import localtime
from hub.errors import UserError
from office.kit.imports.importer import Importer
from office.kit.register import Register, register_slice
from office.kit.rights.groups import OFFICE_ONLY
from office.kit.slice import Area, Entry
from office.maps.tables import villages
from office.maps.villages.forms import VillageForm, VillageReader
from office.places.queries import gazetteer

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, RowMapping

    from hub.web.requests import PageRequest
    from office.kit.changes import Change
    from office.kit.forms import Form
    from office.kit.imports.readers import FormReader
    from office.kit.rights import Actor


class VillageImporter(Importer):
    def reader(self, request: PageRequest) -> FormReader:
        usual: Any = astuple(super().reader(request))
        with request.site.office.connect() as connection:
            return VillageReader(*(*usual, gazetteer(connection), request.today))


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
    """Return a village's values with the id of the commune that its place names."""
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
