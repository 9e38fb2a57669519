"""The import of petitions, for the office's pages and for the shell."""

from typing import Any

from sqlalchemy import Engine, func, select

from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.petitions.directory import Directory
from office.casework.petitions.importing.duplicates import STORED
from office.casework.petitions.importing.forms import RowForm
from office.casework.petitions.importing.operations import store
from office.casework.petitions.importing.parser import PetitionReader
from office.casework.petitions.importing.schema import schema
from office.casework.petitions.importing.spellings import Spellings
from office.casework.petitions.permissions import KEEP, READ
from office.casework.petitions.store import OWN, PATH
from office.casework.petitions.tables import petitions
from office.kit.changes import Change
from office.kit.imports.importer import Importer
from office.kit.rights import Actor


def reader_of(office: Engine, language: str, now: int) -> PetitionReader:
    query = select(*petitions.c[(*STORED, "result")]).where(OWN).order_by(petitions.c.id)
    with office.connect() as connection:
        stored = [dict(row) for row in connection.execute(query).mappings()]
        directory = Directory(connection)
        fields, bodies = (
            tuple(
                connection.scalars(select(column).group_by(column).order_by(func.count(), column))
            )
            for column in (petitions.c.field, petitions.c.body)
        )
    spellings, today = Spellings(directory, fields, bodies), localtime(now).date()
    return PetitionReader(schema(), RowForm, language, stored, directory.places, today, spellings)


class PetitionImporter(Importer):
    def reader(self, request: PageRequest) -> PetitionReader:
        return reader_of(request.site.office, request.user.language, request.now)

    def add_all(self, tx: Change, actor: Actor, records: list[Any]) -> None:
        """Store a portion of the reader's records, each of which is a petition as JSON."""
        store(tx, [line for line, _ in records])


IMPORTER = PetitionImporter(
    name="petitions", path=PATH, table=petitions, form=RowForm, read=READ, write=KEEP
)
