"""The kit's import, with our reader and our way of storing."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

import msgspec
from sqlalchemy import select

from hub.clock import hall_time
from office.feedback import identity, records
from office.feedback.old_cases.naming import Naming
from office.feedback.old_cases.old_case import OldCase
from office.feedback.old_cases.reading import CaseReader
from office.feedback.old_cases.schema import RowForm, schema
from office.feedback.old_cases.storing import store
from office.feedback.old_cases.tables import origins
from office.feedback.rights import SCREEN
from office.feedback.tables import cases
from office.kit.imports.draft import Record
from office.kit.imports.importer import Importer
from office.petitions.directory import Directory

if TYPE_CHECKING:
    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.imports.draft import Draft
    from office.kit.rights import Actor

PATH = f"{records.PATH}/old-cases"


class CaseImporter(Importer):
    def reader(self, ask: Ask) -> CaseReader:
        known = select(origins.c.identity, records.IS_OPEN).join_from(origins, cases)
        with ask.site.office.connect() as connection:
            stored = {it: bool(is_open) for it, is_open in connection.execute(known)}
            naming = Naming(Directory(connection))
        today = hall_time(ask.now).date()
        return CaseReader(schema(), RowForm, ask.here.language, stored, naming, today)

    def to_store(self, ask: Ask, draft: Draft) -> list[Record]:
        """Seal the contacts here: the job that stores them has no key at hand."""
        key, ready = identity.key_of(ask.site.doors.settings), []
        for record in draft.records.values():
            old = msgspec.json.decode(record.values, type=OldCase)
            old.sealed, old.contact = identity.sealed(key, old.contact), identity.Contact()
            old.file = draft.name if old.file in draft.name else f"{draft.name} · {old.file}"
            ready.append(Record(msgspec.json.encode(old).decode(), record.forced))
        return ready

    def add_all(self, c: Change, actor: Actor, records: list[Any]) -> None:
        store(c, [(msgspec.json.decode(it, type=OldCase), forced) for it, forced in records])


IMPORTER = CaseImporter(
    name="old_cases",
    path=PATH,
    table=origins,
    form=RowForm,
    read=SCREEN,
    write=SCREEN,
    also_takes=(".json", ".xml"),
    file_label="old_cases.choose_file",
)
