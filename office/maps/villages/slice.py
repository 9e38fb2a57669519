"""Registers the villages, each tied to a commune by its name."""

from __future__ import annotations

from functools import cached_property
from typing import TYPE_CHECKING, Any, cast

from msgspec.structs import astuple, replace

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.imports.importer import Importer
from office.kit.register import Register, register_slice
from office.kit.slice import Area
from office.maps.tables import villages
from office.maps.villages.demo import add_demo_villages
from office.maps.villages.form import VillageForm, VillageReader
from office.petitions.rights import KEEP
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, RowMapping

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.forms import Form
    from office.kit.imports.reading import FormReader
    from office.kit.rights import Actor


class VillageImporter(Importer):
    def reader(self, ask: Ask) -> FormReader:
        usual: Any = astuple(super().reader(ask))
        with ask.site.office.connect() as connection:
            return VillageReader(*(*usual, gazetteer(connection), ask.today))


class Villages(Register):
    @cached_property
    def importer(self) -> Importer:
        return VillageImporter(**vars(super().importer))

    def filled(self, connection: Connection, ask: Ask, row: RowMapping | None) -> Form:
        form = cast("VillageForm", super().filled(connection, ask, row))
        form.known = gazetteer(connection), ask.today
        return form

    def add(self, c: Change, actor: Actor, values: Mapping[str, Any]) -> int:
        return super().add(c, actor, _tied(c, values))

    def update(self, c: Change, row: RowMapping, values: Mapping[str, Any]) -> int:
        return super().update(c, row, _tied(c, values))


def _tied(c: Change, values: Mapping[str, Any]) -> dict[str, Any]:
    commune = gazetteer(c.connection).find(values["place"], hall_time(c.now).date())
    if commune is None:  # renamed since the preview of an import
        raise Refused("villages.place_unknown")
    return {**values, "commune": commune.id}


VILLAGES = Villages(
    name="villages",
    table=villages,
    form=VillageForm,
    read=KEEP,
    write=KEEP,
    columns=("name", "place"),
    filters=("place",),
    headings={
        "name": ["Tên thôn", "Thôn", "Xóm", "Tổ dân phố", "Tên ấp", "Tên bản", "Khu phố"],
        "place": ["Xã", "Phường", "Tên xã", "Thuộc xã", "Đơn vị hành chính"],
    },
)

SLICE = replace(register_slice(VILLAGES, Area.SETTINGS), manual="maps", demo=add_demo_villages)
