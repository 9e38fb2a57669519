"""The sheet on which tasks are given: a source's text, each piece beside its proposed task.

Lines that people have saved or given take the place of the proposals.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable
from datetime import date
from enum import StrEnum, auto
from typing import Any

from msgspec import Struct, structs
from sqlalchemy import Connection, Select, select

from office.casework.tasks.giving.splitter import Paragraph
from office.casework.tasks.giving.suggestions import Proposer, TaskDraft
from office.casework.tasks.giving.tables import SavedLine, drafts
from office.casework.tasks.passages import Passage
from office.casework.tasks.store import COUNTED, TASKS
from office.casework.tasks.tables import Task, tasks
from office.kit.database.records import fetch_all
from office.kit.fingerprints import fingerprint_of

AT_ONCE = 100  # tasks that one press gives


class State(StrEnum):
    OPEN = auto()
    LEFT_OUT = auto()
    GIVEN = auto()


class SheetRow(Struct, kw_only=True):
    """One line of a sheet: a task that is proposed, held back, left out or given."""

    key: str
    passage: Passage
    piece: str  # the key of the words that it stands beside
    quote: str
    draft: TaskDraft
    state: str
    row: int | None = None  # in `drafts`
    task: Task | None = None
    number: int = 0

    @property
    def ready(self) -> bool:
        """Whether the line is open and has a lead and a deadline, so that it can be given."""
        return self.state == State.OPEN and bool(self.draft.lead and self.draft.due)


class Sheet:
    """The lines of some passages.

    `numbered` are all that are not left out, and `beside` has them by piece. The `open` ones are
    not yet given: `ready` go with the next press, and `held` lack a lead or a deadline.
    """

    def __init__(self, connection: Connection, passages: list[Passage], today: date) -> None:
        self.passages, self.proposer = passages, Proposer(connection, today)
        self.paragraphs: list[tuple[Paragraph, list[SheetRow]]] = []
        self.lines: list[SheetRow] = []
        subjects = [entry.origin.subject for entry in passages]
        kept = _by_subject(
            connection, SavedLine, select(drafts).where(drafts.c.subject.in_(subjects))
        )
        given = _by_subject(connection, Task, TASKS.where(tasks.c.subject.in_(subjects), COUNTED))
        for passage, subject in zip(passages, subjects, strict=True):
            self._add(passage, kept[subject], given[subject])
        self.numbered = [sheet_row for sheet_row in self.lines if sheet_row.state != State.LEFT_OUT]
        self.beside: dict[str, list[SheetRow]] = defaultdict(list)
        for number, line in enumerate(self.numbered, 1):
            line.number = number
            self.beside[line.piece].append(line)
        self.open = [sheet_row for sheet_row in self.lines if sheet_row.state == State.OPEN]
        self.ready = [sheet_row for sheet_row in self.open if sheet_row.ready][:AT_ONCE]
        self.held = [sheet_row for sheet_row in self.open if not sheet_row.ready]

    @property
    def to_review(self) -> list[Task]:
        """The given tasks whose source has changed."""
        return [line.task for line in self.lines if line.task and line.task.source_change]

    @property
    def pieces(self) -> dict[str, SheetRow]:
        """The proposed line of each piece of the text, by its key."""
        return {line.key: line for _, lines in self.paragraphs for line in lines}

    @property
    def mark(self) -> str:
        """A fingerprint of the ready lines, so that nobody confirms what they have not seen."""
        return fingerprint_of([(sheet_row.key, repr(sheet_row.draft)) for sheet_row in self.ready])

    def line(self, key: str) -> SheetRow | None:
        """Return the line with this key, unless it is already given."""
        return next(
            (line for line in self.lines if line.key == key and line.state != State.GIVEN), None
        )

    def _add(self, passage: Passage, saved_lines: list[SavedLine], given: list[Task]) -> None:
        """Add a passage's proposals, saved lines and given tasks, in the order of its text."""
        lines = {sheet_row.key: sheet_row for sheet_row in self._proposed(passage, fresh=not given)}
        places = {key: at for at, key in enumerate(lines)}
        unplaced: dict[int | None, Task] = {task.id: task for task in given}
        for saved in saved_lines:
            line = _stored_line(passage, saved, unplaced.pop(saved.task, None))
            lines[line.key] = line
        for task in unplaced.values():
            line = _given_elsewhere(passage, task, lines.values())
            lines[line.key] = line
        self.lines += sorted(
            lines.values(), key=lambda sheet_row: places.get(sheet_row.piece, len(places))
        )

    def _proposed(self, passage: Passage, *, fresh: bool) -> list[SheetRow]:
        """Return a line for each piece of a passage, and record the passage's paragraphs.

        Unless the passage is `fresh`, it has tasks and all lines are left out: a reworded piece
        would otherwise be given twice.
        """
        seen: Counter[str] = Counter()
        sheet_rows: list[SheetRow] = []
        for paragraph, proposals in self.proposer.read(passage):
            self.paragraphs.append((paragraph, of_paragraph := []))
            for quote, draft, is_work in proposals:
                seen[quote] += 1
                key = fingerprint_of((passage.origin.subject, quote, seen[quote]))
                covered = any(quote in words for words in passage.covered)
                state = State.OPEN if fresh and is_work and not covered else State.LEFT_OUT
                of_paragraph.append(
                    SheetRow(
                        key=key, passage=passage, piece=key, quote=quote, draft=draft, state=state
                    )
                )
            sheet_rows += of_paragraph
        return sheet_rows


def _by_subject[OfSubject: (SavedLine, Task)](
    connection: Connection, kind: type[OfSubject], query: Select[Any]
) -> dict[str, list[OfSubject]]:
    by_subject: dict[str, list[OfSubject]] = defaultdict(list)
    for record in fetch_all(connection, kind, query.order_by("id")):
        by_subject[record.subject].append(record)
    return by_subject


def _stored_line(passage: Passage, saved: SavedLine, task: Task | None) -> SheetRow:
    """Return the sheet's line for a saved one. If its task was withdrawn, it may be given again."""
    draft = TaskDraft(
        **{field.name: getattr(saved, field.name) for field in structs.fields(TaskDraft)}
    )
    state = State.LEFT_OUT if saved.task and not task else saved.state
    return SheetRow(
        key=saved.key,
        piece=saved.piece,
        quote=saved.quote,
        passage=passage,
        draft=draft,
        state=state,
        row=saved.id,
        task=task,
    )


def _given_elsewhere(passage: Passage, task: Task, lines: Iterable[SheetRow]) -> SheetRow:
    """Return a line for a task that has no saved line, beside the words that it quotes."""
    quote = task.quote
    piece = next(
        (line.piece for line in lines if quote and (line.quote in quote or quote in line.quote)), ""
    )
    return SheetRow(
        key=f"task{task.id}",
        piece=piece,
        quote=quote,
        passage=passage,
        draft=TaskDraft(),
        state=State.GIVEN,
        task=task,
    )
