"""Withdraws the tasks of a source that turns out to be a state secret, and erases their words."""

from collections.abc import Collection

from sqlalchemy import Connection, Table, select

from office.casework.tasks.erased import erased_title, erased_titles
from office.casework.tasks.giving.operations import forget_notices
from office.casework.tasks.giving.sheet import State
from office.casework.tasks.giving.tables import drafts
from office.casework.tasks.operations import set_status
from office.casework.tasks.rules import Status
from office.casework.tasks.tables import extensions, reports, tasks
from office.decisions.record.resolutions.tables import resolutions, texts
from office.kit.changes import Change
from office.kit.redaction import redact_rows
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.secrecy import withhold_paper
from office.papers.paperwork.tables import texts as paper_texts
from office.sessions.documents.pipeline.traces import NO_NAME

_WORDS = {"quote": "", "product": "", "amount_of": "", "due_basis": ""}


def forget(tx: Change, subjects: Collection[str]) -> None:
    """Erase the words of these subjects' tasks, drafts and reports, and withdraw the tasks."""

    def ids(table: Table) -> list[int]:
        """Return the ids of a table's rows for these subjects that are not erased yet."""
        query = select(table.c.id).where(
            table.c.subject.in_(subjects), table.c.title.not_in(erased_titles())
        )
        return list(tx.connection.scalars(query))

    if kept := ids(drafts):
        redact_rows(tx, drafts.c.id, kept, **_WORDS, title=NO_NAME, state=State.LEFT_OUT.value)
    if given := ids(tasks):
        redact_rows(
            tx,
            tasks.c.id,
            given,
            **_WORDS,
            title=erased_title(),
            source_title=NO_NAME,
            remark="",
            source_seen="",
            source_kept="",
        )
        redact_rows(tx, reports.c.task, given, text="", verdict="")
        redact_rows(tx, extensions.c.task, given, reason="", verdict="")
        forget_notices(tx, given)
    for task in given:
        set_status(tx, task, Status.WITHDRAWN, "")
        _withhold_letters(tx, task)


def _withhold_letters(tx: Change, task: int) -> None:
    """Withhold the letters about a late task, which quote it, and erase their drafts."""
    for column in (outgoing.c.subject, paper_texts.c.subject):
        own = select(column).where(column.startswith(f"escalation:{task}:"))
        for subject in set(tx.connection.scalars(own)):
            withhold_paper(tx, subject)


def forget_resolutions(tx: Change) -> None:
    """Erase the tasks of every resolution that has no text.

    The resolutions' own slice runs first, and has deleted the text of each that is secret.
    """
    textless = select(resolutions).outerjoin(texts).where(texts.c.id.is_(None))
    for row in tx.connection.execute(textless).all():
        forget(tx, subjects_with_prefix(tx.connection, f"resolution:{row.session}:{row.item}:"))


def on_made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    forget_resolutions(tx)


def subjects_with_prefix(connection: Connection, start: str) -> set[str]:
    columns = (tasks.c.subject, drafts.c.subject)
    queries = (
        select(column).where(column.startswith(start, autoescape=True)) for column in columns
    )
    return {subject for query in queries for subject in connection.scalars(query)}
