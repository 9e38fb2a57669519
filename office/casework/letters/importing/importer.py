"""Imports citizens' letters from a spreadsheet.

The rows wait in a draft while the user reviews them, and then in the batches of a background job.
Both are stored, so both are encrypted ("sealed").
"""

from typing import Any

import msgspec
from sqlalchemy import select

from hub.web.requests import PageRequest
from office.casework.letters.identity import key_of, release_writers
from office.casework.letters.importing.forms import RowForm, schema
from office.casework.letters.importing.reader import KnownLetter, LetterReader
from office.casework.letters.importing.records import OldLetter, add_old_letter
from office.casework.letters.permissions import KEEP, READ
from office.casework.letters.store import PATH
from office.casework.letters.tables import letters
from office.casework.petitions.directory import Directory
from office.casework.petitions.importing.spellings import Spellings
from office.kit.changes import Change, Revision
from office.kit.council.workspace_sql import in_workspace
from office.kit.imports.draft import ImportDraft, ImportRecord
from office.kit.imports.importer import Importer
from office.kit.rights import Actor


class LetterImporter(Importer):
    def reader(self, request: PageRequest) -> LetterReader:
        known = select(*letters.c[KnownLetter._fields]).where(in_workspace(letters))
        bodies = select(letters.c.body).where(in_workspace(letters)).distinct()
        stored = [KnownLetter(*row) for row in request.db.execute(known)]
        spellings = Spellings(Directory(request.db), bodies=tuple(request.db.scalars(bodies)))
        secret = key_of(request.site.auth.settings).digest("import", b"")
        language = request.user.language
        return LetterReader(schema(), RowForm, language, stored, request.today, secret, spellings)

    def to_store(self, request: PageRequest, draft: ImportDraft) -> list[ImportRecord]:
        """Return the draft's records sealed, since the job's batches are stored."""
        key = key_of(request.site.auth.settings)
        return [
            ImportRecord(key.seal(record.values.encode()).hex(), record.forced)
            for record in draft.records.values()
        ]

    def add_all(self, tx: Change, actor: Actor, records: list[Any]) -> None:
        """Decrypt and register a batch.

        Skip a letter that is already stored, unless it is `forced`.
        """
        assert tx.settings is not None
        key = key_of(tx.settings)
        for sealed, forced in records:
            old = msgspec.json.decode(key.unseal(bytes.fromhex(sealed)), type=OldLetter)
            same = select(letters.c.id).filter_by(identity=old.identity, reference=old.reference)
            if forced or not tx.connection.scalar(same.where(in_workspace(letters))):
                add_old_letter(tx, tx.settings, old)

    def undone(self, tx: Change, revisions: list[Revision]) -> None:
        rows = (revision.after for revision in revisions if revision.table == letters.name)
        release_writers(tx.connection, (row["writer"] for row in rows if row))


IMPORTER = LetterImporter(
    name="letters",
    path=PATH,
    table=letters,
    form=RowForm,
    read=READ,
    write=KEEP,
    hint="letters.import_about",
    key_of=key_of,
    rows_at_once=25,  # each is sealed and masked
)
