"""Connects the reader and the storing of old cases to the kit's importer."""

from typing import Any

import msgspec
from sqlalchemy import select

from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.feedback import identity
from office.casework.feedback import store as feedback_store
from office.casework.feedback.old_cases.lookup import NameLookup
from office.casework.feedback.old_cases.old_case import OldCase
from office.casework.feedback.old_cases.operations import store
from office.casework.feedback.old_cases.parser import CaseReader
from office.casework.feedback.old_cases.schema import RowForm, schema
from office.casework.feedback.old_cases.tables import origins
from office.casework.feedback.permissions import SCREEN
from office.casework.feedback.tables import cases
from office.casework.petitions.directory import Directory
from office.kit.changes import Change
from office.kit.imports.draft import ImportDraft, ImportRecord
from office.kit.imports.importer import Importer
from office.kit.rights import Actor

PATH = f"{feedback_store.PATH}/old-cases"


class CaseImporter(Importer):
    def reader(self, request: PageRequest) -> CaseReader:
        """Return a reader that knows the earlier imports and the office's communes and agencies."""
        query = select(origins.c.identity, feedback_store.IS_OPEN).join_from(origins, cases)
        stored = {entry: bool(is_open) for entry, is_open in request.db.execute(query)}
        naming = NameLookup(Directory(request.db))
        today = localtime(request.now).date()
        return CaseReader(schema(), RowForm, request.user.language, stored, naming, today)

    def to_store(self, request: PageRequest, draft: ImportDraft) -> list[ImportRecord]:
        """Return the draft's records with their contacts encrypted, and with the file's name.

        That is done here because the job that stores them has no key.
        """
        key, ready = identity.key_of(request.site.auth.settings), []
        for record in draft.records.values():
            old = msgspec.json.decode(record.values, type=OldCase)
            old.sealed, old.contact = identity.seal_contact(key, old.contact), identity.Contact()
            old.file = draft.name if old.file in draft.name else f"{draft.name} · {old.file}"
            ready.append(ImportRecord(msgspec.json.encode(old).decode(), record.forced))
        return ready

    def add_all(self, tx: Change, actor: Actor, records: list[Any]) -> None:
        """Store some records. Each is a case as JSON, and whether to add it if a duplicate."""
        store(tx, [(msgspec.json.decode(entry, type=OldCase), forced) for entry, forced in records])


IMPORTER = CaseImporter(
    name="old_cases",
    path=PATH,
    table=origins,
    form=RowForm,
    read=SCREEN,
    write=SCREEN,
    also_takes=(".json", ".xml"),
    file_label="old_cases.choose_file",
    rows_at_once=50,
)
