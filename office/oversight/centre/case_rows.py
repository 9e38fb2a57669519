"""Describes a case of any kind for a list: its code, title, latest news and page."""

from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement

from hub.catalogue import text
from office.casework.feedback import store as feedback
from office.casework.feedback.rules import format_code
from office.casework.feedback.tables import cases
from office.casework.letters import store as letters
from office.casework.petitions import store as petitions
from office.casework.tasks import store as tasks
from office.casework.tasks.rules import HANDED_IN
from office.kit.database.records import Record
from office.kit.rights import Actor, may
from office.kit.tabular.cells import format_value
from office.oversight.centre.rules import Work
from office.papers.registers.books import IN
from office.papers.registers.permissions import OVERSEE
from office.sessions.documents.dossiers.paths import item_path
from office.sessions.documents.tables import documents

LONGEST_TITLE = 200
# The columns of `FeedbackRow` and `DocumentRow` beyond those of every `CaseRow`.
MORE: dict[Work, tuple[ColumnElement[Any], ...]] = {
    Work.FEEDBACK: tuple(cases.c["kind", "last_step", "moved_on", "public", "place"]),
    Work.DOCUMENTS: (documents.c.session, documents.c.item),
}


class CaseRow(Record, frozen=True):
    work: str
    id: int
    code: str
    title: str
    body: str
    received_on: date | None
    due: date | None
    owed_by: date | None
    open: bool
    done_on: date | None
    proven: bool | None
    state: str
    extended: bool | None
    stopped_on: date | None
    commune: int | None
    rating: int | None
    category: str  # empty without a deadline
    days_late: int  # after the first deadline
    days_overdue: int
    step: str


class FeedbackRow(CaseRow, frozen=True):
    kind: str
    last_step: str
    moved_on: date
    public: bool
    place: str


class TaskRow(CaseRow, frozen=True):
    restricted: bool  # not everybody in the office may read its source


class DocumentRow(CaseRow, frozen=True):
    session: int
    item: str


ROW_TYPES: dict[Work, type[CaseRow]] = {
    Work.FEEDBACK: FeedbackRow,
    Work.TASKS: TaskRow,
    Work.DOCUMENTS: DocumentRow,
}


class WorkSummary(NamedTuple):
    code: str
    title: str
    news: str
    path: str  # none, if the reader may not open it


def reads_titles(actor: Actor, work: Work) -> bool:
    """Return whether somebody may read the titles of a kind of work.

    Not everybody in the office may read the incoming register.
    """
    return work is not Work.INCOMING or may(actor, OVERSEE, None)


def summarize_publicly(language: str, work: Work, row: CaseRow) -> WorkSummary:
    """Summarize a case for readers outside the office: on the wall and in a report.

    Unpublished feedback is named by its kind and place, and a letter only as a letter.
    """
    summary = summarize_work(language, work, row, titled=False)
    if isinstance(row, FeedbackRow) and not (row.public and row.title):
        kind = text(language, f"feedback.kind_{row.kind}")
        return summary._replace(title=", ".join(filter(None, (kind, row.place))))
    if work is Work.LETTERS:
        return summary._replace(title=text(language, "centre.work_letters"))
    return summary


def summarize_work(language: str, work: Work, row: CaseRow, *, titled: bool) -> WorkSummary:
    """Summarize a case for a list.

    Unless `titled`, an incoming paper has no title or link, and a restricted task no title.
    """
    code, title, state, id = row.code, row.title, row.state, row.id
    title = title if len(title) <= LONGEST_TITLE else f"{title[:LONGEST_TITLE]}…"
    match work:
        case Work.FEEDBACK:
            assert isinstance(row, FeedbackRow)  # see `ROW_TYPES`
            news = text(language, f"feedback.step_{row.last_step}")
            title = title or text(language, f"feedback.kind_{row.kind}")
            path = f"{feedback.PATH}/{id}"
            return WorkSummary(
                format_code(code), title, f"{news}, {format_value(row.moved_on)}", path
            )
        case Work.PETITIONS:
            news, path = f"petitions.state_{state}", f"{petitions.PATH}/{id}"
        case Work.LETTERS:
            title = text(language, f"letters.kind_{title}")
            news, path = f"letters.state_{state}", f"{letters.PATH}/{id}"
        case Work.TASKS:
            assert isinstance(row, TaskRow)  # see `ROW_TYPES`
            is_shown = title and (titled or not row.restricted)
            title = title if is_shown else text(language, "centre.private_task")
            state = HANDED_IN if row.stopped_on else state
            news, path = f"tasks.status_{state}", f"{tasks.PATH}/{id}"
        case Work.INCOMING:
            title = title if titled else text(language, "centre.withheld")
            news, path = f"incoming.state_{state}", f"{IN}/{id}" if titled else ""
        case _:
            assert isinstance(row, DocumentRow)  # see `ROW_TYPES`
            title = text(language, f"documents.kind_{title}")
            news, path = f"centre.state_{state}", item_path(row.session, row.item)
    return WorkSummary(code, title, text(language, news), path)
