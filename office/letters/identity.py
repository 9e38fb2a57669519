"""The one way to a writer's or visitor's personal details.

Every writer is sealed, protected or not. Keep only the id that `seal` returns, and pass every
text that a person types about them through `scrub` before it is stored or shown again.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct, json, structs
from sqlalchemy import select

from hub.auth.keys import Key, is_lost, load_key
from hub.meeting.base import Refused
from office.kit.tables.cells import tidy
from office.kit.tables.words import plain
from office.letters.masking import FIELDS, Writer, masked, names_of
from office.letters.rights import has_permit
from office.letters.tables import looks, writers

if TYPE_CHECKING:
    from collections.abc import Iterable

    from sqlalchemy import Connection, Select

    from hub.settings import Settings
    from office.kit.changes import Change

__all__ = ["FIELDS", "Identities", "Shown", "Writer", "masked"]

PURPOSE = "letters"
BLOCK = 512  # bytes; the length of a row must not tell the length of a name
REASON = range(10, 301)


class Shown(Struct, frozen=True):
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
        added = writers.insert().values(self._values(writer, protected)).returning(writers.c.id)
        return int(self._connection.execute(added).scalar_one())

    def correct(self, c: Change, id: int, changes: dict[str, str], reason: str) -> Writer:
        """Replace some fields, and return the writer as they are now."""
        writer = structs.replace(
            self.open(c, id, "corrected", masked(Writer(**changes), reason)), **changes
        )
        self._write(id, self._values(writer, self._row(id).protected))
        return writer

    def protect(self, id: int) -> None:
        """Hide a writer wherever the id is kept. No undo takes this back: only `lift` does."""
        self._write(id, {"protected": True, "marks": ""})

    def lift(self, c: Change, id: int, reason: str) -> None:
        self._write(id, self._values(self.open(c, id, "lifted", reason), False))

    def shown(self, ids: Iterable[int]) -> dict[int, Shown]:
        """Return the writers of a page of rows."""
        rows = self._connection.execute(select(writers).where(writers.c.id.in_(set(ids))))
        return {
            it.id: Shown(it.id, it.protected, None if it.protected else self._unsealed(it))
            for it in rows
        }

    def one(self, id: int) -> Shown:
        return self.shown([self._row(id).id])[id]

    def open(self, c: Change, id: int, field: str, reason: str) -> Writer:
        """Return a writer; a protected one to a permit alone, with the look at `field` recorded.

        Show nothing before the change has committed, and nothing but that field.
        """
        row = self._row(id)
        if row.protected and not has_permit(self._connection, c.by.actor):
            raise Refused("letters.no_permit")
        writer = self._opened(row)
        if row.protected:
            if len(reason := tidy(reason)) not in REASON:
                raise Refused("letters.reason_needed", least=REASON[0], most=REASON[-1])
            _record(c, id, field, masked(writer, reason))
        return writer

    def scrub(self, c: Change, id: int, text: str) -> str:
        """Return a text without a sealed writer's details.

        The mask tells whoever typed a denouncer's name that it was right, so that counts as a look.
        """
        row = self._row(id)
        left = masked(self._opened(row), text)
        if row.protected and left != masked(Writer(), text):
            _record(c, id, "typed", "")
        return left

    def named(self, words: str) -> Select[Any]:
        """Select the ids of ordinary writers by a name or its end, a telephone or an ID number."""
        return select(writers.c.id).where(writers.c.marks.contains(self._mark(words)))

    def _values(self, writer: Writer, protected: bool) -> dict[str, object]:
        line = json.encode(writer)
        sealed = self.key.seal(line + b" " * (-len(line) % BLOCK))
        names = [plain(it).split() for it in names_of(writer)]
        ends = {" ".join(name[at:]) for name in names for at in range(len(name))}
        terms = () if protected else filter(None, {*ends, writer.phone, writer.id_number})
        marks = " ".join(sorted(map(self._mark, terms)))
        return {"sealed": sealed, "protected": protected, "marks": marks}

    def _mark(self, words: str) -> str:
        bare = plain(words).replace(" ", "").lstrip("0")  # the office's search drops leading zeros
        return self.key.digest("mark", bare.encode()).hex()[:16]

    def _row(self, id: int) -> Any:
        row = self._connection.execute(select(writers).filter_by(id=id)).first()
        if row is None:
            raise Refused("doors.no_page")
        return row

    def _write(self, id: int, values: dict[str, object]) -> None:
        self._connection.execute(writers.update().filter_by(id=id).values(values))

    def _unsealed(self, row: Any) -> Writer | None:
        try:
            return json.decode(self.key.unseal(row.sealed), type=Writer)
        except ValueError:
            return None

    def _opened(self, row: Any) -> Writer:
        if (writer := self._unsealed(row)) is None:
            raise Refused("letters.other_key")
        return writer


def key_of(settings: Settings) -> Key:
    if is_lost(settings.keys_dir):  # loading would make another
        raise Refused("letters.other_key")
    return Key(load_key(settings.keys_dir).digest(PURPOSE, b""))


def _record(c: Change, writer: int, field: str, reason: str) -> None:
    look = {"writer": writer, "person": c.by.actor, "at": c.now, "field": field, "reason": reason}
    c.connection.execute(looks.insert().values(look))
