"""The one way to a writer's or visitor's personal details.

Every writer is sealed, protected or not. Keep only the id that `seal` returns, and pass every
text that a person types about them through `scrub` before it is stored or shown again.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct, json, structs
from sqlalchemy import exists, or_, select

from hub.auth.keys import Key, is_lost, load_key
from hub.errors import UserError
from office.kit.database.migrate import load_metadata
from office.kit.shortcuts import or_404
from office.kit.tables.cells import tidy
from office.kit.tables.words import normalize_text
from office.letters.permissions import has_permit
from office.letters.tables import letters, looks, statements, to_seal, writers
from office.privacy.redaction import FIELDS, Writer, mask_writer, names_of

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Mapping

    from sqlalchemy import Connection, Row, Select

    from hub.settings import Settings
    from office.kit.changes import Change

__all__ = ["FIELDS", "Identities", "Writer", "WriterView", "mask_writer"]

PURPOSE = "letters"
BLOCK = 512  # bytes; the length of a row must not tell the length of a name
TEXTS = ("summary", "subject", "said", "papers", "text", "reason")  # of letters, steps and visits
REASON = range(10, 301)
UNMASKED = select(writers.c.id).filter_by(protected=True, texts_masked=False)


class WriterView(Struct, frozen=True):
    """What any reader of the register gets, for the macros of `letters/identity.html`.

    `writer` is None if it is `protected`, or if this installation's key does not open it.
    """

    id: int
    protected: bool
    writer: Writer | None


class Identities:
    """The sealed writers, under a key that is derived from the installation's."""

    def __init__(self, connection: Connection, settings: Settings) -> None:
        self._connection, self.key = connection, key_of(settings)

    def seal(self, writer: Writer, *, protected: bool) -> int:
        """Add a writer, inside a change, and return the id to keep."""
        values = self._values(writer, protected) | {"texts_masked": protected}
        added = writers.insert().values(values).returning(writers.c.id)
        return int(self._connection.execute(added).scalar_one())

    def correct(self, tx: Change, id: int, changes: dict[str, str], reason: str) -> Writer:
        """Replace some fields, and return the writer as they are now."""
        reason = mask_writer(Writer(**changes), reason, protected=True)
        writer = structs.replace(self.open(tx, id, "corrected", reason), **changes)
        self._write(id, self._values(writer, self._row(id).protected))
        return writer

    def fill(self, id: int, writer: Writer) -> None:
        """Complete a writer who was sealed empty, only so that looks could be logged."""
        self._write(id, self._values(writer, self._row(id).protected))

    def complete(self, id: int, more: Writer) -> None:
        """Fill a writer's empty fields. Changing the others is for `correct`."""
        known = structs.asdict(self._opened(self._row(id)))
        merged = {name: value or getattr(more, name) for name, value in known.items()}
        if merged != known:
            self.fill(id, Writer(**merged))

    def absorb(self, id: int, copy: Writer) -> bool:
        """Complete a writer from a copy. Return whether the copy now says nothing of its own."""
        self.complete(id, copy)
        known = self.contact(id)
        return all(
            value in ("", getattr(known, name)) for name, value in structs.asdict(copy).items()
        )

    def contact(self, id: int) -> Writer:
        """Return a writer to send them a message, or to a caller that has logged the look."""
        return self._opened(self._row(id))

    def erase(self, id: int) -> None:
        """Forget a writer's details. The looks at them stay."""
        self._write(id, self._values(Writer(), self._row(id).protected) | {"originals": None})

    def has_name(self, id: int) -> bool:
        writer = self._unsealed(self._row(id))
        return bool(writer and writer.name)

    def has_email(self, id: int) -> bool:
        writer = self._unsealed(self._row(id))
        return bool(writer and writer.email)

    def compare(self, id: int, agreeing: Callable[[Writer], list[str]]) -> list[str]:
        """Return the fields that agree with a search. Showing a match needs `open` first."""
        writer = self._unsealed(self._row(id))
        return agreeing(writer) if writer else []

    def protect(self, id: int) -> None:
        """Hide a writer wherever the id is kept. No undo takes this back: only `lift` does."""
        if not self._row(id).protected:
            theirs = select(letters.c.id).filter_by(writer=id)
            unqueued = theirs.where(letters.c.id.not_in(select(to_seal.c.id)))
            for letter in self._connection.scalars(unqueued).all():
                self._connection.execute(to_seal.insert().values(id=letter))
        self._write(id, {"protected": True, "marks": ""})

    def lift(self, tx: Change, id: int, reason: str) -> None:
        self._write(id, self._values(self.open(tx, id, "lifted", reason), False))

    def shown(self, ids: Iterable[int]) -> dict[int, WriterView]:
        """Return the writers of a page of rows."""
        rows = self._connection.execute(select(writers).where(writers.c.id.in_(set(ids))))
        return {
            row.id: WriterView(
                row.id, row.protected, None if row.protected else self._unsealed(row)
            )
            for row in rows
        }

    def one(self, id: int) -> WriterView:
        return self.shown([self._row(id).id])[id]

    def open(self, tx: Change, id: int, field: str, reason: str) -> Writer:
        """Return a writer; a protected one to a permit alone, with the look at `field` recorded.

        Show nothing before the change has committed, and nothing but that field.
        """
        row = self._row(id)
        if row.protected and not has_permit(self._connection, tx.by.actor):
            raise UserError("letters.no_permit")
        writer = self._opened(row)
        if row.protected:
            if len(reason := tidy(reason)) not in REASON:
                raise UserError("letters.reason_needed", least=REASON[0], most=REASON[-1])
            _record(tx, id, field, mask_writer(writer, reason, protected=True))
        return writer

    def scrub(self, tx: Change, id: int, text: str) -> str:
        """Return a text without a sealed writer's details.

        The mask tells whoever typed a denouncer's name that it was right, so that counts as a look.
        """
        row = self._row(id)
        left = mask_writer(self._opened(row), text, protected=row.protected)
        if row.protected and left != mask_writer(Writer(), text):
            _record(tx, id, "typed", "")
        if row.doubts_listed:
            self._write(id, {"doubts_listed": False})
        return left

    def masked(self, rows: Iterable[Mapping[Any, Any]]) -> list[dict[str, Any]]:
        """Return rows without their protected `writer` in the texts.

        This covers the time until the job `MASK_NAMES` has rewritten the stored texts.
        """
        result = [dict(row) for row in rows]
        ids = {row["writer"] for row in result}
        query = select(writers).where(writers.c.protected, writers.c.id.in_(ids))
        hidden = {row.id: self._unsealed(row) for row in self._connection.execute(query)}
        for row in result:
            if writer := hidden.get(row["writer"]):
                names = filter(row.get, TEXTS)
                row.update({name: mask_writer(writer, row[name], protected=True) for name in names})
        return result

    def begin_masking(self, id: int) -> Writer | None:
        """Return a writer in `UNMASKED`, whose stored texts this transaction must then mask."""
        row = self._row(id)
        writer = self._unsealed(row) if row.protected and not row.texts_masked else None
        if writer:
            self._write(id, {"texts_masked": True, "doubts_listed": False})
        return writer

    def note_doubts_listed(self, id: int) -> None:
        self._write(id, {"doubts_listed": True})

    def keep_originals(self, id: int, texts: Iterable[str]) -> None:
        """Seal texts that were masked or replaced by a neutral summary."""
        self._opened(self._row(id))  # refuses under another key
        if originals := sorted({*self._kept_texts(id), *filter(None, texts)}):
            self._write(id, {"originals": self.key.seal(json.encode(originals))})

    def keep_statement(self, letter: int, reporter: int, sender: int | None, words: str) -> None:
        row = {"letter": letter, "reporter": reporter, "sender": sender}
        sealed = self.key.seal(words.encode())
        self._connection.execute(statements.insert().values(**row, sealed=sealed))

    def originals(self, id: int) -> list[str]:
        """Return the sealed texts. For a protected writer, `open` must come first."""
        said = map(self._statement_text, self._statements(id))
        return list(dict.fromkeys([*said, *self._kept_texts(id)]))

    def has_originals(self, id: int) -> bool:
        return self._row(id).originals is not None or bool(self._statements(id))

    def _kept_texts(self, id: int) -> list[str]:
        sealed = self._row(id).originals
        return json.decode(self.key.unseal(sealed), type=list[str]) if sealed else []

    def _statements(self, id: int) -> list[Row[Any]]:
        query = select(statements).join(letters).where(letters.c.writer == id)
        return list(self._connection.execute(query.order_by(statements.c.id)))

    def _statement_text(self, statement: Row[Any]) -> str:
        sender = self.contact(statement.sender) if statement.sender else Writer()
        words = self.key.unseal(statement.sealed).decode()
        return "\n".join(filter(None, (sender.name, sender.phone, sender.email, words)))

    def named(self, words: str) -> Select[Any]:
        """Select the ids of ordinary writers by a name or its end, a telephone or an ID number."""
        terms = {words, *names_of(Writer(name=words))[:1]}  # names are marked without "ông"
        marked = (
            writers.c.marks.contains(self._mark(term, key))
            for term in terms
            for key in self.key.with_fallbacks
        )
        return select(writers.c.id).where(or_(*marked))

    def _values(self, writer: Writer, protected: bool) -> dict[str, object]:
        line = json.encode(writer)
        sealed = self.key.seal(line + b" " * (-len(line) % BLOCK))
        names = [normalize_text(name).split() for name in names_of(writer)]
        ends = {" ".join(name[at:]) for name in names for at in range(len(name))}
        terms = () if protected else filter(None, {*ends, writer.phone, writer.id_number})
        marks = " ".join(sorted(self._mark(term, self.key) for term in terms))
        return {"sealed": sealed, "protected": protected, "marks": marks, "texts_masked": False}

    def _mark(self, words: str, key: Key) -> str:
        bare = (
            normalize_text(words).replace(" ", "").lstrip("0")
        )  # the office's search drops leading zeros
        return key.digest("mark", bare.encode()).hex()[:16]

    def _row(self, id: int) -> Any:
        return or_404(self._connection.execute(select(writers).filter_by(id=id)).first())

    def _write(self, id: int, values: dict[str, object]) -> None:
        self._connection.execute(writers.update().filter_by(id=id).values(values))

    def _unsealed(self, row: Any) -> Writer | None:
        try:
            return json.decode(self.key.unseal(row.sealed), type=Writer) if row.sealed else Writer()
        except ValueError:
            return None

    def _opened(self, row: Any) -> Writer:
        if (writer := self._unsealed(row)) is None:
            raise UserError("letters.other_key")
        return writer


def mask_again(connection: Connection, id: int) -> None:
    connection.execute(writers.update().filter_by(id=id).values(texts_masked=False))


def release_writers(connection: Connection, ids: Iterable[int | None]) -> None:
    """Erase those of these writers to whom nothing refers any more. It needs no key."""
    if not (candidates := set(filter(None, ids))):
        return
    unused = [
        ~exists().where(key.parent == writers.c.id)
        for table in load_metadata().tables.values()
        for key in table.foreign_keys
        if key.references(writers) and table is not looks
    ]
    released = writers.update().where(writers.c.id.in_(candidates), *unused)
    connection.execute(released.values(sealed=b"", marks="", originals=None))


def key_of(settings: Settings) -> Key:
    if is_lost(settings.keys_dir):  # loading would make another
        raise UserError("letters.other_key")
    return load_key(settings.keys_dir).derive(PURPOSE)


def _record(tx: Change, writer: int, field: str, reason: str) -> None:
    look = {"writer": writer, "person": tx.by.actor, "at": tx.now, "field": field, "reason": reason}
    tx.connection.execute(looks.insert().values(look))
