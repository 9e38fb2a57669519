"""A source's words beside their tasks: proposals, overlaid by what people have kept and given."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from datetime import date
from enum import StrEnum, auto
from typing import TYPE_CHECKING, Any

from msgspec import Struct, structs
from sqlalchemy import Connection, RowMapping, select

from office.kit.form_marks import mark_of
from office.tasks.giving.passage import Passage
from office.tasks.giving.proposing import Draft, Proposer
from office.tasks.giving.tables import drafts
from office.tasks.records import COUNTED
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from office.tasks.giving.cutting import Paragraph

AT_ONCE = 100  # tasks that one press gives


class State(StrEnum):
    OPEN = auto()
    LEFT_OUT = auto()
    GIVEN = auto()


class Line(Struct, kw_only=True):
    key: str
    passage: Passage
    piece: str  # the key of the words that it stands beside
    quote: str
    draft: Draft
    state: str
    row: int | None = None  # in `drafts`
    task: Mapping[Any, Any] | None = None
    number: int = 0

    @property
    def ready(self) -> bool:
        return self.state == State.OPEN and bool(self.draft.lead and self.draft.due)


class Sheet:
    def __init__(self, connection: Connection, passages: list[Passage], today: date) -> None:
        self.passages, self.proposer = passages, Proposer(connection, today)
        self.paragraphs: list[tuple[Paragraph, list[Line]]] = []
        self.lines: list[Line] = []
        subjects = [it.origin.subject for it in passages]
        kept = _by_subject(connection, select(drafts).where(drafts.c.subject.in_(subjects)))
        given = _by_subject(connection, select(tasks).where(tasks.c.subject.in_(subjects), COUNTED))
        for passage, subject in zip(passages, subjects, strict=True):
            self._add(passage, kept[subject], given[subject])
        self.numbered = [it for it in self.lines if it.state != State.LEFT_OUT]
        self.beside: dict[str, list[Line]] = defaultdict(list)
        for number, line in enumerate(self.numbered, 1):
            line.number = number
            self.beside[line.piece].append(line)
        self.open = [it for it in self.lines if it.state == State.OPEN]
        self.ready = [it for it in self.open if it.ready][:AT_ONCE]
        self.held = [it for it in self.open if not it.ready]

    @property
    def pieces(self) -> dict[str, Line]:
        return {line.key: line for _, lines in self.paragraphs for line in lines}

    @property
    def mark(self) -> str:
        """Names what the gold key would give, so that nobody confirms what they have not seen."""
        return mark_of([(it.key, repr(it.draft)) for it in self.ready])

    def line(self, key: str) -> Line | None:
        return next((it for it in self.lines if it.key == key and it.state != State.GIVEN), None)

    def _add(self, passage: Passage, kept: list[RowMapping], given: list[RowMapping]) -> None:
        lines = {it.key: it for it in self._proposed(passage, fresh=not given)}
        places = {key: at for at, key in enumerate(lines)}
        unplaced = {row["id"]: row for row in given}
        for row in kept:
            line = _kept(passage, row, unplaced.pop(row["task"], None))
            lines[line.key] = line
        for row in unplaced.values():
            line = _given_elsewhere(passage, row, lines.values())
            lines[line.key] = line
        self.lines += sorted(lines.values(), key=lambda it: places.get(it.piece, len(places)))

    def _proposed(self, passage: Passage, *, fresh: bool) -> list[Line]:
        """Once a passage has tasks, no more are proposed: a reworded one would be given twice."""
        seen: Counter[str] = Counter()
        found: list[Line] = []
        for paragraph, proposals in self.proposer.read(passage):
            self.paragraphs.append((paragraph, own := []))
            for quote, draft, is_work in proposals:
                seen[quote] += 1
                key = mark_of((passage.origin.subject, quote, seen[quote]))
                state = State.OPEN if fresh and is_work else State.LEFT_OUT
                own.append(
                    Line(key=key, passage=passage, piece=key, quote=quote, draft=draft, state=state)
                )
            found += own
        return found


def _by_subject(connection: Connection, query: Any) -> dict[str, list[RowMapping]]:
    found = defaultdict(list)
    for row in connection.execute(query.order_by("id")).mappings():
        found[row["subject"]].append(row)
    return found


def _kept(passage: Passage, row: RowMapping, task: RowMapping | None) -> Line:
    """The words of a task that was withdrawn may be given again."""
    draft = Draft(**{it.name: row[it.name] for it in structs.fields(Draft)})
    state = State.LEFT_OUT if row["task"] and not task else row["state"]
    own = {name: row[name] for name in ("key", "piece", "quote")}
    return Line(**own, passage=passage, draft=draft, state=state, row=row["id"], task=task)


def _given_elsewhere(passage: Passage, task: RowMapping, lines: Iterable[Line]) -> Line:
    quote = task["quote"]
    piece = next(
        (it.piece for it in lines if quote and (it.quote in quote or quote in it.quote)), ""
    )
    own = {"key": f"task{task['id']}", "piece": piece, "quote": quote}
    return Line(**own, passage=passage, draft=Draft(), state=State.GIVEN, task=task)
