"""The register of units: the committees, departments and other bodies that the office knows."""

from collections.abc import Mapping
from functools import cached_property
from typing import Any

import msgspec
from sqlalchemy import Select, func

from office.council.units.addresses import remember_address
from office.council.units.forms import UnitForm, UnitRowForm
from office.council.units.permissions import KEEP, SEE_UNIT
from office.council.units.tables import contacts
from office.kit.changes import Change
from office.kit.imports.importer import Importer
from office.kit.register import Register
from office.kit.rights import Actor
from office.kit.rights.tables import INSIDE_KINDS, OUTSIDE_KINDS, unit


class UnitImporter(Importer):
    """Imports units, and also takes each one's e-mail address."""

    def select_existing(self, actor: Actor) -> Select[Any]:
        query = super().select_existing(actor)
        query = query.add_columns(func.coalesce(contacts.c.address, "").label("email"))
        return query.outerjoin(contacts, contacts.c.name == self.table.c.name)

    def decode(self, values: str) -> dict[str, Any]:
        """Return a row's values from its JSON, with `email`, which is no column of the table."""
        return super().decode(values) | {"email": msgspec.json.decode(values).get("email")}


class Units(Register):
    @cached_property
    def importer(self) -> Importer:
        options = {**vars(super().importer), "form": UnitRowForm}
        return UnitImporter(**options)

    def add(self, tx: Change, actor: Actor, values: Mapping[str, Any]) -> int:
        row = dict(values)
        address = row.pop("email", "")
        id = super().add(tx, actor, row)
        if address:
            remember_address(tx, row["name"], address)
        return id


def _of_kinds(kinds: tuple[str, ...]) -> str:
    return "&".join(f"kind.{index}={kind}" for index, kind in enumerate(kinds))


UNITS = Units(
    name="units",
    table=unit,
    form=UnitForm,
    read=SEE_UNIT,
    write=KEEP,
    columns=("name", "kind", "first_day", "last_day"),
    filters=("kind",),
    views={
        "units.inside": _of_kinds(INSIDE_KINDS),
        "units.outside": _of_kinds(OUTSIDE_KINDS),
    },
    headings={
        "name": ["Tên đơn vị", "Đơn vị", "Cơ quan", "Tên"],
        "kind": ["Loại đơn vị", "Loại"],
        "email": [
            "Email",
            "Mail",
            "Thư điện tử",
            "Hộp thư",
            "Địa chỉ email",
            "Địa chỉ e-mail",
            "Địa chỉ thư điện tử",
        ],
    },
    also_writes=(contacts,),
)
