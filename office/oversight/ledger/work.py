"""Loads tasks for the ledger, with their agencies' reports and what voters say of them.

`words` holds each place's feedback, whose `word` is done or not done.
"""

from collections import defaultdict
from collections.abc import Collection
from datetime import date

from sqlalchemy import Connection, Integer, cast, func, select

from office.casework.petitions.rules import Confirmation
from office.casework.tasks import store
from office.casework.tasks.rules import ReportState, Status
from office.casework.tasks.tables import TaskReport, reports, tasks
from office.kit.changes import Change
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all
from office.kit.tabular.words import normalize_text
from office.oversight.ledger.rules import Work
from office.oversight.ledger.tables import TaskFeedback, words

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
    """Return the tasks that were given for these subjects, each with its voters' feedback."""
    chosen = store.COUNTED & tasks.c.subject.in_(subjects)
    feedback: dict[int, list[TaskFeedback]] = defaultdict(list)
    for word in fetch_all(
        connection, TaskFeedback, select(words).join(tasks).where(chosen).order_by(words.c.id)
    ):
        feedback[word.task].append(word)
    query = select(
        *tasks.c[(*_SHOWN, "session", "amount", "amount_done", "amount_of")],
        tasks.c.done_on.label("done"),
        store.HANDED_IN_ON,
        store.TO_EXTEND.label("asks_time"),
        store.TO_JUDGE.label("awaits_acceptance"),
    )
    rows = connection.execute(query.where(chosen).order_by(tasks.c.id)).mappings()
    return [
        Work(**row, path=f"{store.PATH}/{row['id']}", words=feedback[row["id"]]) for row in rows
    ]


def last_reports(connection: Connection, ids: Collection[int]) -> dict[int, TaskReport]:
    sent = select(reports).join(tasks).where(reports.c.state != ReportState.DRAFT)
    query = sent.where(tasks.c.id.in_(ids), reports.c.body == tasks.c.body)
    ordered = fetch_all(connection, TaskReport, query.order_by(reports.c.day, reports.c.id))
    return {report.task: report for report in ordered}


def store_feedback(
    tx: Change, task: int, today: date, *, place: str, word: str, remark: str
) -> None:
    """Store a place's feedback on a task, in place of what it said before."""
    values = {"place": place, "word": word, "remark": remark, "day": today}
    for row in fetch_all(tx.connection, TaskFeedback, select(words).filter_by(task=task)):
        if normalize_text(row.place) == normalize_text(place):
            tx.update(words, row.id, **values)
            return
    tx.insert(words, task=task, **values)
