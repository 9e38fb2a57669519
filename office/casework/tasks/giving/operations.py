"""Saves proposed tasks, gives those that are ready, and undoes that. The caller checks the rights.
"""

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


def save_line(tx: Change, line: SheetRow, state: State, task: int | None = None) -> None:
    values = structs.asdict(line.draft) | {"piece": line.piece, "quote": line.quote}
    values |= {"subject": line.passage.origin.subject, "owner": tx.by.actor}
    if line.row:
        tx.update(drafts, line.row, **values, state=state, task=task)
    else:
        tx.insert(drafts, **values, key=line.key, state=state, task=task)


def give_ready(tx: Change, sheet: Sheet) -> int:
    """Give the lines that have a body and a deadline, save the others, and return how many went."""
    going = {line.key for line in sheet.ready}
    for line in sheet.open:
        if line.key in going:
            save_line(tx, line, State.GIVEN, _give(tx, line, sheet.proposer.bodies.directory))
        elif not line.row:
            save_line(tx, line, State.OPEN)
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


def _give(tx: Change, line: SheetRow, directory: Directory) -> int:
    """Give a line as a task, and return the task's id.

    If its deadline has passed, the task is being entered late, and dates from its source.
    """
    values, today = structs.asdict(line.draft), localtime(tx.now).date()
    values["lead"] = Body(**directory.body(line.draft.lead))
    values["helping"] = tuple(
        Body(**directory.body(body)) for body in bodies_in(line.draft.helping)
    )
    if values["due"] < today:
        values["given_on"] = min(line.passage.day or today, values["due"])
    return give(tx, structs.replace(line.passage.origin, quote=line.quote), NewTask(**values))


def _note_in_register(tx: Change, sheet: Sheet) -> None:
    """Mark an incoming paper that was not yet assigned as assigned to the leads of its tasks."""
    paper_id = Subject.parse(sheet.passages[0].origin.subject).id
    paper = get_or_404(tx.connection, IncomingPaper, paper_id)
    if paper.state == arrivals.State.NEW:
        handler = ", ".join(dict.fromkeys(line.draft.lead for line in sheet.ready))
        due = max(line.draft.due for line in sheet.ready if line.draft.due)
        order = {"handler": handler, "due": due, "passed_on": localtime(tx.now).date()}
        book.amend(tx, paper, state=arrivals.State.ASSIGNED, **order)
