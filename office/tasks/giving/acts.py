"""Keeps a line, gives those that are ready, and takes that back. The caller checks the rights."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import structs
from sqlalchemy import select

from hub.clock import hall_time
from office.incoming import book
from office.incoming import tables as arrivals
from office.kit.notices.tables import notice
from office.tasks.assigning import Body, NewTask, give
from office.tasks.giving.sheet import State
from office.tasks.giving.tables import drafts
from office.tasks.records import PATH, WORK
from office.tasks.rules import Source
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Iterable

    from office.kit.changes import Change
    from office.petitions.directory import Directory
    from office.tasks.giving.sheet import Line, Sheet


def keep(c: Change, line: Line, state: State, task: int | None = None) -> None:
    values = structs.asdict(line.draft) | {"piece": line.piece, "quote": line.quote}
    values |= {"subject": line.passage.origin.subject, "owner": c.by.actor}
    if line.row:
        c.update(drafts, line.row, **values, state=state, task=task)
    else:
        c.insert(drafts, **values, key=line.key, state=state, task=task)


def give_ready(c: Change, sheet: Sheet) -> int:
    """Give the lines that have a body and a day, keep the others, and return how many went."""
    going = {line.key for line in sheet.ready}
    for line in sheet.open:
        if line.key in going:
            keep(c, line, State.GIVEN, _give(c, line, sheet.proposer.bodies.directory))
        elif not line.row:
            keep(c, line, State.OPEN)
    if going and sheet.passages[0].origin.source == Source.DOCUMENT:
        _note_in_register(c, sheet)
    return len(going)


def undo(c: Change, change: int) -> None:
    done = c.undo(change)
    forget_notices(c, (it.id for it in done if it.table == tasks.name and it.before is None))


def forget_notices(c: Change, gone: Iterable[int]) -> None:
    links = [f"{below}/{task}" for task in gone for below in (PATH, WORK)]
    c.connection.execute(notice.delete().where(notice.c.link.in_(links)))


def bodies_in(typed: str) -> list[str]:
    return [name for it in typed.split(";") if (name := it.strip())]


def _give(c: Change, line: Line, directory: Directory) -> int:
    """With a deadline that has passed, the task is entered late and dates from its source."""
    values, today = structs.asdict(line.draft), hall_time(c.now).date()
    values["lead"] = Body(**directory.body(line.draft.lead))
    values["helping"] = tuple(Body(**directory.body(it)) for it in bodies_in(line.draft.helping))
    if values["due"] < today:
        values["given_on"] = min(line.passage.day or today, values["due"])
    return give(c, structs.replace(line.passage.origin, quote=line.quote), NewTask(**values))


def _note_in_register(c: Change, sheet: Sheet) -> None:
    """A paper that nobody had is now with the leads of its tasks."""
    paper = int(sheet.passages[0].origin.subject.partition(":")[2])
    row = c.connection.execute(select(arrivals.incoming).filter_by(id=paper)).mappings().one()
    if row["state"] == arrivals.State.NEW:
        handler = ", ".join(dict.fromkeys(it.draft.lead for it in sheet.ready))
        due = max(it.draft.due for it in sheet.ready if it.draft.due)
        order = {"handler": handler, "due": due, "passed_on": hall_time(c.now).date()}
        book.amend(c, row, state=arrivals.State.ASSIGNED, **order)
