"""Seals and opens the personal details of writers and visitors. No other module reads them.

Every writer is sealed, protected or not. Keep only the id that `seal` returns, and pass every text
that a person types about them through `scrub` before it is stored or shown again.

Writers who are not protected are ordinary: any reader of the register sees them, and they can be
searched by marks, which are keyed digests of their name and numbers.
"""

from collections.abc import Callable, Iterable
from typing import Any

from msgspec import Struct, json, structs
from sqlalchemy import ColumnElement, Connection, Select, exists, or_, select

from hub.auth.keys import Key, is_lost, load_key
from hub.errors import UserError
from hub.settings import Settings
from office.casework.letters.permissions import has_permit
from office.casework.letters.tables import (
    LetterWriter,
    Statement,
    letters,
    looks,
    statements,
    to_seal,
    writers,
)
from office.kit.changes import Change
from office.kit.database.migrate import load_metadata
from office.kit.database.records import Record, fetch_all, get_or_404
from office.kit.database.rows import Values
from office.kit.tabular.cells import tidy
from office.kit.tabular.words import normalize_text
from office.text.privacy.redaction import FIELDS, Writer, mask_writer, names_of
from office.text.privacy.reporters import writer_in

__all__ = ["FIELDS", "Identities", "Writer", "WriterView", "mask_writer"]

PURPOSE = "letters"
BLOCK = 512  # bytes; the length of a row must not tell the length of a name
TEXTS = ("summary", "subject", "said", "papers", "text", "reason")  # of letters, steps and visits
REASON = range(10, 301)
UNMASKED = select(writers.c.id).filter_by(protected=True, texts_masked=False)


class WriterView(Struct, frozen=True):
    """A writer as any reader of the register may see them, for `letters/identity.html`.

    `writer` is None if it is `protected`, or if this installation's key does not open it.
    """

    id: int
    protected: bool
    writer: Writer | None


class Identities:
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
        self._write(id, self._values(writer, self._get(id).protected))
        return writer

    def fill(self, id: int, writer: Writer) -> None:
        """Store the details of a writer whose row was added empty.

        Such a row is made early so that looks at the person can already be logged against it.
        """
        self._write(id, self._values(writer, self._get(id).protected))

    def complete(self, id: int, more: Writer) -> None:
        """Fill a writer's empty fields. Changing the others is for `correct`."""
        known = structs.asdict(self._opened(self._get(id)))
        merged = {name: value or getattr(more, name) for name, value in known.items()}
        if merged != known:
            self.fill(id, Writer(**merged))

    def complete_from_words(self, id: int, words: str) -> None:
        """Give a writer without a name the one that their words have, with its address."""
        if not self.has_name(id):
            self.complete(id, writer_in(words))

    def absorb(self, id: int, copy: Writer) -> bool:
        """Fill a writer's empty fields from a copy. Return whether the copy then adds nothing."""
        self.complete(id, copy)
        known = self.contact(id)
        return all(
            value in ("", getattr(known, name)) for name, value in structs.asdict(copy).items()
        )

    def contact(self, id: int) -> Writer:
        """Return a writer's details without logging a look.

        Use it only to send them a message, or after the caller has logged the look.
        """
        return self._opened(self._get(id))

    def erase(self, id: int) -> None:
        """Forget a writer's details. The looks at them stay."""
        self._write(id, self._values(Writer(), self._get(id).protected) | {"originals": None})

    def has_name(self, id: int) -> bool:
        writer = self._unsealed(self._get(id))
        return bool(writer and writer.name)

    def has_email(self, id: int) -> bool:
        writer = self._unsealed(self._get(id))
        return bool(writer and writer.email)

    def compare(self, id: int, agreeing: Callable[[Writer], list[str]]) -> list[str]:
        """Return the names of the fields that `agreeing` finds to match, without logging a look.

        Return none if the key does not open the writer. Call `open` before showing a match.
        """
        writer = self._unsealed(self._get(id))
        return agreeing(writer) if writer else []

    def protect(self, id: int) -> None:
        """Hide a writer wherever the id is kept. No undo takes this back: only `lift` does."""
        if not self._get(id).protected:
            theirs = select(letters.c.id).filter_by(writer=id)
            unqueued = theirs.where(letters.c.id.not_in(select(to_seal.c.id)))
            for letter in self._connection.scalars(unqueued).all():
                self._connection.execute(to_seal.insert().values(id=letter))
        self._write(id, {"protected": True, "marks": ""})

    def lift(self, tx: Change, id: int, reason: str) -> None:
        """End a writer's protection. It needs a permit and a reason, and is logged as a look."""
        self._write(id, self._values(self.open(tx, id, "lifted", reason), False))

    def shown(self, ids: Iterable[int]) -> dict[int, WriterView]:
        """Return writers by id as any reader may see them: protected ones without details."""
        rows = self._list(writers.c.id.in_(set(ids)))
        return {
            row.id: WriterView(
                row.id, row.protected, None if row.protected else self._unsealed(row)
            )
            for row in rows
        }

    def one(self, id: int) -> WriterView:
        return self.shown([self._get(id).id])[id]

    def open(self, tx: Change, id: int, field: str, reason: str) -> Writer:
        """Return a writer's details. For a protected one, require a permit and log the look.

        Show nothing before the change has committed, and nothing but `field`.
        """
        row = self._get(id)
        if row.protected and not has_permit(self._connection, tx.by.actor):
            raise UserError("letters.no_permit")
        writer = self._opened(row)
        if row.protected:
            if len(reason := tidy(reason)) not in REASON:
                raise UserError("letters.reason_needed", least=REASON[0], most=REASON[-1])
            _log_look(tx, id, field, mask_writer(writer, reason, protected=True))
        return writer

    def scrub(self, tx: Change, id: int, text: str) -> str:
        """Return a text with a writer's details masked.

        If the text named a protected writer, log a look: the mask tells whoever typed the name that
        they guessed right.
        """
        row = self._get(id)
        masked = mask_writer(self._opened(row), text, protected=row.protected)
        if row.protected and masked != mask_writer(Writer(), text):
            _log_look(tx, id, "typed", "")
        if row.doubts_listed:
            self._write(id, {"doubts_listed": False})
        return masked

    def masked[RecordT: Record](self, records: Iterable[RecordT]) -> list[RecordT]:
        """Return records that have a field `writer`, with protected writers masked in the texts.

        This covers the time until the job `MASK_NAMES` has rewritten the stored texts.
        """
        with_fields = [(record, record.as_dict()) for record in records]
        ids = {fields["writer"] for _, fields in with_fields}
        protected = self._list(writers.c.protected, writers.c.id.in_(ids))
        hidden = {stored.id: self._unsealed(stored) for stored in protected}
        return [
            structs.replace(record, **_masked_texts(fields, hidden.get(fields["writer"])))
            for record, fields in with_fields
        ]

    def begin_masking(self, id: int) -> Writer | None:
        """Mark a protected writer's texts as masked, and return the writer to mask them with.

        The caller must mask them in this transaction. Return None if there is nothing to do, or if
        the key does not open the writer.
        """
        row = self._get(id)
        writer = self._unsealed(row) if row.protected and not row.texts_masked else None
        if writer:
            self._write(id, {"texts_masked": True, "doubts_listed": False})
        return writer

    def note_doubts_listed(self, id: int) -> None:
        """Record that `office.public.rewording` has checked the texts about this writer."""
        self._write(id, {"doubts_listed": True})

    def keep_originals(self, id: int, texts: Iterable[str]) -> None:
        """Seal texts that were masked or replaced by a neutral summary."""
        self._opened(self._get(id))  # refuses under another key
        if originals := sorted({*self._kept_texts(id), *filter(None, texts)}):
            self._write(id, {"originals": self.key.seal(json.encode(originals))})

    def keep_statement(self, letter: int, reporter: int, sender: int | None, words: str) -> None:
        """Seal the words of one reporter whose report became this letter."""
        row = {"letter": letter, "reporter": reporter, "sender": sender}
        sealed = self.key.seal(words.encode())
        self._connection.execute(statements.insert().values(**row, sealed=sealed))

    def originals(self, id: int) -> list[str]:
        """Return, decrypted, the reporters' statements and the texts that `keep_originals` kept.

        For a protected writer, call `open` first, which logs the look.
        """
        reported = map(self._statement_text, self._statements(id))
        return list(dict.fromkeys([*reported, *self._kept_texts(id)]))

    def has_originals(self, id: int) -> bool:
        return self._get(id).originals is not None or bool(self._statements(id))

    def _kept_texts(self, id: int) -> list[str]:
        sealed = self._get(id).originals
        return json.decode(self.key.unseal(sealed), type=list[str]) if sealed else []

    def _statements(self, id: int) -> list[Statement]:
        query = select(statements).join(letters).where(letters.c.writer == id)
        return fetch_all(self._connection, Statement, query.order_by(statements.c.id))

    def _statement_text(self, statement: Statement) -> str:
        """Return a reporter's decrypted words, below their name and contact details if known."""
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
        """Return the columns that store a writer. Only an unprotected one gets search marks."""
        line = json.encode(writer)
        sealed = self.key.seal(line + b" " * (-len(line) % BLOCK))
        names = [normalize_text(name).split() for name in names_of(writer)]
        ends = {" ".join(name[at:]) for name in names for at in range(len(name))}
        terms = () if protected else filter(None, {*ends, writer.phone, writer.id_number})
        marks = " ".join(sorted(self._mark(term, self.key) for term in terms))
        return {"sealed": sealed, "protected": protected, "marks": marks, "texts_masked": False}

    def _mark(self, words: str, key: Key) -> str:
        # The office's search drops leading zeros.
        bare = normalize_text(words).replace(" ", "").lstrip("0")
        return key.digest("mark", bare.encode()).hex()[:16]

    def _get(self, id: int) -> LetterWriter:
        return get_or_404(self._connection, LetterWriter, id)

    def _list(self, *conditions: ColumnElement[bool]) -> list[LetterWriter]:
        return fetch_all(self._connection, LetterWriter, select(writers).where(*conditions))

    def _write(self, id: int, values: dict[str, object]) -> None:
        self._connection.execute(writers.update().filter_by(id=id).values(values))

    def _unsealed(self, row: LetterWriter) -> Writer | None:
        """Return a writer's details, or None if this installation's key does not open them."""
        try:
            return json.decode(self.key.unseal(row.sealed), type=Writer) if row.sealed else Writer()
        except ValueError:
            return None

    def _opened(self, row: LetterWriter) -> Writer:
        if (writer := self._unsealed(row)) is None:
            raise UserError("letters.other_key")
        return writer


def mask_again(connection: Connection, id: int) -> None:
    """Have the job `MASK_NAMES` go through a writer's stored texts once more."""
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
    """Return the key that seals writers. Refuse if the installation's key is lost."""
    if is_lost(settings.keys_dir):  # loading would make another
        raise UserError("letters.other_key")
    return load_key(settings.keys_dir).derive(PURPOSE)


def _masked_texts(fields: Values, writer: Writer | None) -> dict[str, str]:
    """Return the filled text fields with a protected writer masked; none without a writer."""
    if not writer:
        return {}
    filled = filter(fields.get, TEXTS)
    return {name: mask_writer(writer, fields[name], protected=True) for name in filled}


def _log_look(tx: Change, writer: int, field: str, reason: str) -> None:
    look = {"writer": writer, "person": tx.by.actor, "at": tx.now, "field": field, "reason": reason}
    tx.connection.execute(looks.insert().values(look))
