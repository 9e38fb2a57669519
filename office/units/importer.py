"""The import of units, which also takes each one's e-mail address."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import msgspec
from sqlalchemy import func

from office.kit.imports.importer import Importer
from office.units.tables import contacts

if TYPE_CHECKING:
    from sqlalchemy import Select

    from office.kit.rights import Actor


class UnitImporter(Importer):
    def select_existing(self, actor: Actor) -> Select[Any]:
        query = super().select_existing(actor)
        query = query.add_columns(func.coalesce(contacts.c.address, "").label("email"))
        return query.outerjoin(contacts, contacts.c.name == self.table.c.name)

    def decode(self, values: str) -> dict[str, Any]:
        return super().decode(values) | {"email": msgspec.json.decode(values).get("email")}
