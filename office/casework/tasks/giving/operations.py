"""Saves proposed tasks, gives those that are ready, and undoes that. The caller checks rights."""

from collections.abc import Iterable

from msgspec import structs

from hub.clock import localtime
from office.casework.petitions.directory import Directory
from office.casework.tasks.giving.sheet import Sheet, SheetRow, State
from office.casework.tasks.giving.tables import drafts
from office.casework.tasks.operations import NewTask, give
from office.casework.tasks.rules import Source
from office.casework.tasks.store import PATH, WORK
from office.casework.tasks.tables import tasks
from office.kit.changes import Change
from office.kit.database.records import get_or_404
from office.kit.notices.withdrawal import delete_notices
from office.kit.rights.bodies import Body
from office.kit.subjects import Subject
from office.papers.incoming import book
from office.papers.incoming import tables as arrivals
from office.papers.incoming.tables import IncomingPaper


def save_row(tx: Change, row: SheetRow, state: State, task: int | None = None) -> None:
    values = structs.asdict(row.draft) | {"piece": row.fragment, "quote": row.quote}
    values |= {"subject": row.passage.origin.subject, "owner": tx.by.actor}
    if row.saved_id:
        tx.update(drafts, row.saved_id, **values, state=state, task=task)
    else:
        tx.insert(drafts, **values, key=row.key, state=state, task=task)


def give_ready(tx: Change, sheet: Sheet) -> int:
    """Give the rows that have a body and a deadline, save the others, and return how many went."""
    going = {row.key for row in sheet.ready}
    for row in sheet.open:
        if row.key in going:
            save_row(tx, row, State.GIVEN, _give(tx, row, sheet.proposer.bodies.directory))
        elif not row.saved_id:
            save_row(tx, row, State.OPEN)
    if going and sheet.passages[0].origin.source == Source.DOCUMENT:
        _note_in_register(tx, sheet)
    return len(going)


def undo(tx: Change, change: int) -> None:
    """Take back a change that gave tasks, and delete their notices."""
    done = tx.undo(change)
    forget_notices(
        tx,
        (
            revision.id
            for revision in done
            if revision.table == tasks.name and revision.before is None
        ),
    )


def forget_notices(tx: Change, gone: Iterable[int]) -> None:
    for task in gone:
        for register in (PATH, WORK):
            delete_notices(tx.connection, f"{register}/{task}")


def bodies_in(raw_value: str) -> list[str]:
    return [name for value in raw_value.split(";") if (name := value.strip())]


def _give(tx: Change, row: SheetRow, directory: Directory) -> int:
    """Give a row as a task, and return the task's id.

    If its deadline has passed, the task is being entered late, and dates from its source.
    """
    values, today = structs.asdict(row.draft), localtime(tx.now).date()
    values["lead"] = Body(**directory.body(row.draft.lead))
    values["helping"] = tuple(Body(**directory.body(body)) for body in bodies_in(row.draft.helping))
    if values["due"] < today:
        values["given_on"] = min(row.passage.day or today, values["due"])
    return give(tx, structs.replace(row.passage.origin, quote=row.quote), NewTask(**values))


def _note_in_register(tx: Change, sheet: Sheet) -> None:
    """Mark an incoming paper that was not yet assigned as assigned to the leads of its tasks."""
    paper_id = Subject.parse(sheet.passages[0].origin.subject).id
    paper = get_or_404(tx.connection, IncomingPaper, paper_id)
    if paper.state == arrivals.State.NEW:
        handler = ", ".join(dict.fromkeys(row.draft.lead for row in sheet.ready))
        due = max(row.draft.due for row in sheet.ready if row.draft.due)
        order = {"handler": handler, "due": due, "passed_on": localtime(tx.now).date()}
        book.amend(tx, paper, state=arrivals.State.ASSIGNED, **order)
