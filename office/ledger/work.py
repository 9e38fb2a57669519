"""The tasks of a thread: what their bodies report, and what voters say of them."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from sqlalchemy import Integer, cast, func, select

from office.kit.council.workspace_sql import in_workspace
from office.kit.tables.words import normalize_text
from office.ledger.rules import Work
from office.ledger.tables import words
from office.petitions.rules import Confirmation
from office.tasks import store
from office.tasks.rules import ReportState, Status
from office.tasks.tables import reports, tasks

if TYPE_CHECKING:
    from collections.abc import Collection
    from datetime import date

    from sqlalchemy import Connection, Row

    from office.kit.changes import Change

_PETITION = "petition:"
PETITION = cast(func.substr(tasks.c.subject, len(_PETITION) + 1), Integer)
OF_PETITIONS = in_workspace(tasks) & store.COUNTED & tasks.c.subject.startswith(_PETITION)
# As `Work.disputed`.
DISPUTED = (tasks.c.status == Status.DONE) & tasks.c.id.in_(
    select(words.c.task).where(
        words.c.word == Confirmation.NOT_DONE, words.c.day >= tasks.c.done_on
    )
)
_SHOWN = ("id", "subject", "title", "body", "status", "due", "first_due", "source_change")


def work_for(connection: Connection, subjects: Collection[str]) -> list[Work]:
    chosen = store.COUNTED & tasks.c.subject.in_(subjects)
    heard: dict[int, list[Row[Any]]] = defaultdict(list)
    for word in connection.execute(select(words).join(tasks).where(chosen).order_by(words.c.id)):
        heard[word.task].append(word)
    query = select(
        *tasks.c[(*_SHOWN, "session", "amount", "amount_done", "amount_of")],
        tasks.c.done_on.label("done"),
        store.TO_EXTEND.label("asks_time"),
        store.TO_JUDGE.label("awaits_acceptance"),
    )
    rows = connection.execute(query.where(chosen).order_by(tasks.c.id)).mappings()
    return [Work(**row, path=f"{store.PATH}/{row['id']}", words=heard[row["id"]]) for row in rows]


def last_reports(connection: Connection, ids: Collection[int]) -> dict[int, Row[Any]]:
    """Return what each task's lead has sent last."""
    sent = select(reports).join(tasks).where(reports.c.state != ReportState.DRAFT)
    query = sent.where(tasks.c.id.in_(ids), reports.c.body == tasks.c.body)
    return {
        row.task: row for row in connection.execute(query.order_by(reports.c.day, reports.c.id))
    }


def hear(tx: Change, task: int, today: date, *, place: str, word: str, remark: str) -> None:
    """Keep the word of a place, instead of what it said before."""
    said = {"place": place, "word": word, "remark": remark, "day": today}
    for row in tx.connection.execute(select(words).filter_by(task=task)).all():
        if normalize_text(row.place) == normalize_text(place):
            tx.update(words, row.id, **said)
            return
    tx.insert(words, task=task, **said)
