"""An import that is being looked over. It stays its clerk's until it is stored or given up."""

from __future__ import annotations

import zlib
from collections import defaultdict
from typing import TYPE_CHECKING

import msgspec
from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.form_marks import mark_of
from office.kit.imports.tables import drafts
from office.kit.lists.page import ids_in
from office.kit.tables.problems import Problem, Severity
from office.kit.tables.review import Decisions, Review, SeenRow
from office.kit.tables.tell import sentence_of

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, RowMapping

    from hub.web.asking import Ask

ROWS = "rows"  # the one table of such an import
TWICE = "twice"
MOST = 10  # of one person for one list
LARGEST = 8 * 2**20


class Record(Struct, frozen=True, array_like=True):
    """A row that can go in, as `database.rows.encode` writes it; `forced` although it is there."""

    values: str
    forced: bool


class Draft(Struct, frozen=True, kw_only=True):
    """`grids` stay packed, since only the child process needs them. Rows go by their ids."""

    name: str
    grids: bytes = b""
    decisions: Decisions = Decisions()
    stale: bool = False  # it has yet to be read with these decisions
    stored: frozenset[str] = frozenset()
    review: Review = Review()
    problems: tuple[Problem, ...] = ()
    records: dict[str, Record] = {}

    @property
    def mark(self) -> str:
        return mark_of(self.records)

    @property
    def faulty(self) -> list[SeenRow]:
        return [it for it in self.review.rows if not it.why and it.id not in self.records]

    @property
    def doubles(self) -> int:
        return sum(it.why.endswith(TWICE) for it in self.review.rows)

    @property
    def unfinished(self) -> bool:
        return any(it.severity is Severity.ERROR for it in self.problems)

    def faults(self, fields: Sequence[str], language: str) -> list[list[str]]:
        """Return the cells of each faulty row, and after them what is wrong."""
        told = defaultdict(list)
        for problem in self.problems:
            told[problem.at].append(f"{problem.column}: {sentence_of(problem, language)}")
        return [
            [*(row.cells.get(it, "") for it in fields), "\n".join(told[row.id])]
            for row in self.faulty
        ]

    def without(self, stored: frozenset[str]) -> Draft:
        """Return the draft without the rows that have gone in."""
        review = replace(
            self.review,
            rows=tuple(it for it in self.review.rows if it.id not in stored),
            questions=tuple(it for it in self.review.questions if it.at not in stored),
        )
        problems = tuple(it for it in self.problems if it.at not in stored)
        records = {id: it for id, it in self.records.items() if id not in stored}
        return replace(self, stored=stored, review=review, problems=problems, records=records)


class Drafts:
    """The visitor's drafts of one kind; the address names one as `{draft}`."""

    def __init__(self, connection: Connection, ask: Ask, kind: str) -> None:
        self._connection, self._whose = connection, {"kind": kind, "owner": ask.session.person}
        self._own = (drafts.c.kind == kind) & (drafts.c.owner == ask.by.actor)
        self._named = self._own & drafts.c.id.in_(ids_in([ask.path.get("draft", "")]))

    def waiting(self) -> Sequence[RowMapping]:
        listed = select(drafts.c.id, drafts.c.name).where(self._own).order_by(drafts.c.id)
        return self._connection.execute(listed).mappings().all()

    def add(self, draft: Draft) -> int:
        """Keep a draft, unless the very same waits already; return its id."""
        packed = _pack(draft)
        same = select(drafts.c.id).where(self._own, drafts.c.packed == packed)
        if found := self._connection.scalar(same):
            return int(found)
        if len(self.waiting()) >= MOST:
            raise Refused("parts.drafts_full", limit=MOST)
        added = drafts.insert().values(**self._whose, name=draft.name, packed=packed)
        return int(self._connection.execute(added.returning(drafts.c.id)).scalar_one())

    def load(self) -> Draft:
        packed = self._connection.scalar(select(drafts.c.packed).where(self._named))
        if packed is None:
            raise Refused("parts.draft_gone")
        return msgspec.msgpack.decode(zlib.decompress(packed), type=Draft)

    def save(self, draft: Draft) -> None:
        self._connection.execute(drafts.update().where(self._named).values(packed=_pack(draft)))

    def delete(self) -> None:
        self._connection.execute(drafts.delete().where(self._named))


def _pack(draft: Draft) -> bytes:
    packed = zlib.compress(msgspec.msgpack.encode(draft), 1)
    if len(packed) > LARGEST:
        raise Refused("office.upload_too_large")
    return packed
