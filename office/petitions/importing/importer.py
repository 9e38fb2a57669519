"""The import of petitions, for the office's pages and for the shell."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import hall_time
from office.kit.imports.importer import Importer
from office.petitions.importing.doubles import STORED
from office.petitions.importing.form import RowForm
from office.petitions.importing.reading import PetitionReader
from office.petitions.importing.schema import schema
from office.petitions.importing.storing import store
from office.petitions.records import PATH
from office.petitions.rights import KEEP, READ
from office.petitions.tables import petitions
from office.places.reading import gazetteer

if TYPE_CHECKING:
    from sqlalchemy import Engine

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.rights import Actor


def reader_of(office: Engine, language: str, now: int) -> PetitionReader:
    known = select(*petitions.c[(*STORED, "result")]).order_by(petitions.c.id)
    with office.connect() as connection:
        stored = [dict(row) for row in connection.execute(known).mappings()]
        places = gazetteer(connection)
    return PetitionReader(schema(), RowForm, language, stored, places, hall_time(now).date())


class PetitionImporter(Importer):
    def reader(self, ask: Ask) -> PetitionReader:
        return reader_of(ask.site.office, ask.here.language, ask.now)

    def add_all(self, c: Change, actor: Actor, records: list[Any]) -> None:
        store(c, [line for line, _ in records])


IMPORTER = PetitionImporter(
    name="petitions", path=PATH, table=petitions, form=RowForm, read=READ, write=KEEP
)
