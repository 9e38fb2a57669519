"""Reads and writes one person's private notes on documents."""

import secrets
from typing import Any

from msgspec import json
from sqlalchemy import ColumnElement, Connection, Select, exists, func, or_, select

from hub.auth.keys import Key
from hub.errors import UserError
from office.sessions.documents.access import SHELF, Reader, not_withheld, once_issued
from office.sessions.documents.notes.rules import outcome
from office.sessions.documents.notes.shapes import Edit, Saved
from office.sessions.documents.notes.tables import notes
from office.sessions.documents.tables import documents, openings, versions

# Of one person in one session; the speeches of all sessions count as one more.
MOST_NOTES = 2000
MOST_BYTES = 4 * 2**20
# Revisions rise by chance, so that their sum shows a tablet any difference, even after a restore.
LEAP = 2**20

WITH_FACTS = notes.outerjoin(SHELF, notes.c.version == versions.c.id)


class Notebook:
    """One person's notes. All access to the table goes through this class, except erasing."""

    def __init__(self, key: Key, reader: Reader) -> None:
        self.reader = reader
        self._key = key.derive("notes", reader.person.encode())
        self._owners = [
            fallback.digest("owner", b"").hex() for fallback in self._key.with_fallbacks
        ]

    def shown(self, *columns: Any) -> Select[*tuple[Any, ...]]:
        allowed = notes.c.version.is_(None) | not_withheld(self.reader)
        return select(*columns).select_from(WITH_FACTS).where(self._own, allowed)

    def unseal(self, sealed: bytes) -> bytes | None:
        """Return a note's JSON, or None if it is damaged: that must not hide the others."""
        try:
            return self._key.unseal(sealed)
        except ValueError:
            return None

    def next_revision(self, connection: Connection) -> int:
        """Return a revision that is higher than all of this person's, by a random step."""
        last = connection.scalar(select(func.max(notes.c.revision)).where(self._own))
        return (last or 0) + 1 + secrets.randbelow(LEAP)

    def save(self, connection: Connection, edit: Edit, revision: int) -> None:
        """Apply an edit, under the write lock. One on an erased or forbidden version is dropped."""
        session = self._session_of(connection, edit.version) if edit.version else None
        if edit.version and session is None:
            return
        query = select(notes.c.sealed).where(notes.c.id.in_(self._row_ids(edit.version, edit.id)))
        old = connection.scalar(query) or b""
        plain = self.unseal(old) if old else None
        written = outcome(json.decode(plain, type=Saved) if plain else None, edit)
        rows = {id: saved and self._key.seal(json.encode(saved)) for id, saved in written.items()}
        new = [sealed for sealed in rows.values() if sealed]
        self._check_room(connection, session, len(new) - bool(old), sum(map(len, new)) - len(old))
        for id, sealed in rows.items():
            ids = self._row_ids(edit.version, id)
            row = {"id": ids[0], "owner": self._owners[0]}
            connection.execute(notes.delete().where(notes.c.id.in_(ids), self._own))
            if sealed:
                content = {"version": edit.version or None, "revision": revision, "sealed": sealed}
                connection.execute(notes.insert().values(**row, **content))

    def lock(self, connection: Connection, mark: str) -> None:
        """Hide all of this person's notes, until `unlock` is called with the same `mark`.

        The mark is a prefix that is put before each row's id and owner, so that no query finds
        them.
        """
        marked = {"id": mark + notes.c.id, "owner": mark + notes.c.owner}
        connection.execute(notes.update().where(self._own).values(marked))

    def unlock(self, connection: Connection, mark: str) -> None:
        self._adopt(connection, self, notes.c.owner.in_([mark + owner for owner in self._owners]))

    def take_over(self, connection: Connection, other: Notebook) -> None:
        self._adopt(connection, other, other._own)

    def _adopt(self, connection: Connection, writer: Notebook, which: ColumnElement[bool]) -> None:
        """Re-encrypt the rows `which`, from the notebook `writer`, as this person's notes.

        A note that is damaged, or whose id this person already uses, is left as it is.
        """
        revision = self.next_revision(connection)
        for row in connection.execute(select(notes).where(which)).all():
            if (plain := writer.unseal(row.sealed)) is None:
                continue
            ids = self._row_ids(row.version or 0, json.decode(plain, type=Saved).id)
            if connection.scalar(select(notes.c.id).where(notes.c.id.in_(ids))) is None:
                values = {"id": ids[0], "owner": self._owners[0], "sealed": self._key.seal(plain)}
                update = notes.update().where(notes.c.id == row.id)
                connection.execute(update.values(**values, revision=revision))

    @property
    def _own(self) -> ColumnElement[bool]:
        return notes.c.owner.in_(self._owners)

    def _row_ids(self, version: int, id: str) -> list[str]:
        """Return a note's row id under the current key, then under each fallback key."""
        name = f"{version}/{id}".encode()
        return [key.digest("note", name).hex() for key in self._key.with_fallbacks]

    def _session_of(self, connection: Connection, version: int) -> int | None:
        """Return a version's session if the person has ever had access to it, or else None.

        An edit may arrive long after they have ceased to be a recipient.
        """
        opened = exists().where(
            openings.c.version == versions.c.id, openings.c.person == self.reader.person
        )
        noted = exists().where(notes.c.version == versions.c.id, self._own)
        allowed = once_issued(self.reader, or_(opened, noted))
        query = select(documents.c.session).select_from(SHELF).where(versions.c.id == version)
        session: int | None = connection.scalar(query.where(allowed))
        return session

    def _check_room(
        self, connection: Connection, session: int | None, added_notes: int, added_bytes: int
    ) -> None:
        if added_notes <= 0 and added_bytes <= 0:
            return
        used = select(func.count(), func.sum(func.length(notes.c.sealed))).select_from(WITH_FACTS)
        count, size = connection.execute(
            used.where(self._own, documents.c.session == session)
        ).one()
        if count + added_notes > MOST_NOTES or (size or 0) + added_bytes > MOST_BYTES:
            raise UserError("notes.full")
