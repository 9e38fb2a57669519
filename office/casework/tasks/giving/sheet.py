"""The sheet on which tasks are given: a source's text, each fragment beside its proposed task.

Rows that people have saved or given take the place of the proposals.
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
from office.casework.tasks.giving.tables import SavedRow, drafts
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
    """One row of a sheet: a task that is proposed, held back, left out or given."""

    key: str
    passage: Passage
    fragment: str  # the key of the words that it stands beside
    quote: str
    draft: TaskDraft
    state: str
    saved_id: int | None = None  # in `drafts`
    task: Task | None = None
    number: int = 0

    @property
    def ready(self) -> bool:
        """Whether the row is open and has a lead and a deadline, so that it can be given."""
        return self.state == State.OPEN and bool(self.draft.lead and self.draft.due)


class Sheet:
    """The rows of some passages.

    `numbered` are all that are not left out, and `beside` has them by fragment. The `open` ones are
    not yet given: `ready` go with the next press, and `held` lack a lead or a deadline.
    """

    def __init__(self, connection: Connection, passages: list[Passage], today: date) -> None:
        self.passages, self.proposer = passages, Proposer(connection, today)
        self.paragraphs: list[tuple[Paragraph, list[SheetRow]]] = []
        self.rows: list[SheetRow] = []
        subjects = [entry.origin.subject for entry in passages]
        kept = _by_subject(
            connection, SavedRow, select(drafts).where(drafts.c.subject.in_(subjects))
        )
        given = _by_subject(connection, Task, TASKS.where(tasks.c.subject.in_(subjects), COUNTED))
        for passage, subject in zip(passages, subjects, strict=True):
            self._add(passage, kept[subject], given[subject])
        self.numbered = [row for row in self.rows if row.state != State.LEFT_OUT]
        self.beside: dict[str, list[SheetRow]] = defaultdict(list)
        for number, row in enumerate(self.numbered, 1):
            row.number = number
            self.beside[row.fragment].append(row)
        self.open = [row for row in self.rows if row.state == State.OPEN]
        self.ready = [row for row in self.open if row.ready][:AT_ONCE]
        self.held = [row for row in self.open if not row.ready]

    @property
    def to_review(self) -> list[Task]:
        """The given tasks whose source has changed."""
        return [row.task for row in self.rows if row.task and row.task.source_change]

    @property
    def fragments(self) -> dict[str, SheetRow]:
        """The proposed row of each fragment of the text, by its key."""
        return {row.key: row for _, rows in self.paragraphs for row in rows}

    @property
    def mark(self) -> str:
        """A fingerprint of the ready rows, so that nobody confirms what they have not seen."""
        return fingerprint_of([(row.key, repr(row.draft)) for row in self.ready])

    def row(self, key: str) -> SheetRow | None:
        """Return the row with this key, unless it is already given."""
        return next((row for row in self.rows if row.key == key and row.state != State.GIVEN), None)

    def _add(self, passage: Passage, saved_rows: list[SavedRow], given: list[Task]) -> None:
        """Add a passage's proposals, saved rows and given tasks, in the order of its text."""
        rows = {row.key: row for row in self._proposed(passage, fresh=not given)}
        places = {key: at for at, key in enumerate(rows)}
        unplaced: dict[int | None, Task] = {task.id: task for task in given}
        for saved in saved_rows:
            row = _stored_row(passage, saved, unplaced.pop(saved.task, None))
            rows[row.key] = row
        for task in unplaced.values():
            row = _given_elsewhere(passage, task, rows.values())
            rows[row.key] = row
        self.rows += sorted(rows.values(), key=lambda row: places.get(row.fragment, len(places)))

    def _proposed(self, passage: Passage, *, fresh: bool) -> list[SheetRow]:
        """Return a row for each fragment of a passage, and record the passage's paragraphs.

        Unless the passage is `fresh`, it has tasks and all rows are left out: a reworded fragment
        would otherwise be given twice.
        """
        seen: Counter[str] = Counter()
        rows: list[SheetRow] = []
        for paragraph, proposals in self.proposer.read(passage):
            self.paragraphs.append((paragraph, of_paragraph := []))
            for quote, draft, is_work in proposals:
                seen[quote] += 1
                key = fingerprint_of((passage.origin.subject, quote, seen[quote]))
                covered = any(quote in words for words in passage.covered)
                state = State.OPEN if fresh and is_work and not covered else State.LEFT_OUT
                of_paragraph.append(
                    SheetRow(
                        key=key,
                        passage=passage,
                        fragment=key,
                        quote=quote,
                        draft=draft,
                        state=state,
                    )
                )
            rows += of_paragraph
        return rows


def _by_subject[OfSubject: (SavedRow, Task)](
    connection: Connection, kind: type[OfSubject], query: Select[Any]
) -> dict[str, list[OfSubject]]:
    by_subject: dict[str, list[OfSubject]] = defaultdict(list)
    for record in fetch_all(connection, kind, query.order_by("id")):
        by_subject[record.subject].append(record)
    return by_subject


def _stored_row(passage: Passage, saved: SavedRow, task: Task | None) -> SheetRow:
    """Return the sheet's row for a saved one. If its task was withdrawn, it may be given again."""
    draft = TaskDraft(
        **{field.name: getattr(saved, field.name) for field in structs.fields(TaskDraft)}
    )
    state = State.LEFT_OUT if saved.task and not task else saved.state
    return SheetRow(
        key=saved.key,
        fragment=saved.piece,
        quote=saved.quote,
        passage=passage,
        draft=draft,
        state=state,
        saved_id=saved.id,
        task=task,
    )


def _given_elsewhere(passage: Passage, task: Task, rows: Iterable[SheetRow]) -> SheetRow:
    """Return a row for a task that has no saved row, beside the words that it quotes."""
    quote = task.quote
    fragment = next(
        (row.fragment for row in rows if quote and (row.quote in quote or quote in row.quote)), ""
    )
    return SheetRow(
        key=f"task{task.id}",
        fragment=fragment,
        quote=quote,
        passage=passage,
        draft=TaskDraft(),
        state=State.GIVEN,
        task=task,
    )
