"""What a reporter adds while the case is open.

A remark is one more line at the end of the reporter's `said`, so whatever copies, seals or erases
the report does the same to it. Each has a step without text, and the steps tell how many there are.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import exists, func, select

from hub.errors import UserError
from office.feedback import dispatch, store
from office.feedback.cues import is_emergency
from office.feedback.intake import add_photos, clean_input
from office.feedback.rules import OPEN, State, Step
from office.feedback.tables import cases, photos, reporters, steps

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from office.kit.changes import Change

MOST_ADDITIONS, LONGEST_REMARK = 5, 1000
WITH_LEAD = State.HANDLING, State.ASKING, State.REVIEWING
_later = steps.alias()
_IS_UNREAD = (steps.c.step == Step.ADDED) & ~exists().where(
    _later.c.feedback == steps.c.feedback,
    _later.c.id > steps.c.id,
    _later.c.step.in_((Step.RELAYED, Step.WITHHELD)),
)
TO_RELAY = cases.c.state.in_(WITH_LEAD) & exists().where(steps.c.feedback == cases.c.id, _IS_UNREAD)


def add(tx: Change, case: int, words: str, digests: tuple[str, ...] = ()) -> None:
    """Keep the first reporter's remark and photos for the centre. A repeated form adds nothing."""
    connection, remark = tx.connection, " ".join(clean_input(words).split())
    if not (remark or digests):
        raise UserError("feedback.nothing_added")
    if len(remark) > LONGEST_REMARK:
        raise UserError("feedback.long_addition", count=LONGEST_REMARK)
    said = _said(connection, case)
    stored = set(connection.scalars(select(photos.c.file).filter_by(feedback=case)))
    new = tuple(digest for digest in dict.fromkeys(digests) if digest not in stored)
    if remark in split(said, count(connection, case))[1]:
        remark = ""
    if not (remark or new):
        return
    check_room(connection, case)
    if remark:
        first = reporters.update().filter_by(feedback=case, decides=True)
        connection.execute(first.values(said=f"{said}\n{remark}" if said else remark))
    add_photos(tx, case, new)
    store.add_step(tx, case, Step.ADDED if remark else Step.PHOTO_ADDED)
    if is_emergency(remark) and store.read(connection, case)["state"] == State.RECEIVED:
        dispatch.set_urgent(tx, case, urgent=True)


def check_room(connection: Connection, case: int) -> None:
    """Refuse an addition to a case that has ended, or has had its share."""
    if store.read(connection, case)["state"] not in OPEN:
        raise UserError("feedback.closed_to_additions")
    if count(connection, case) + count(connection, case, Step.PHOTO_ADDED) >= MOST_ADDITIONS:
        raise UserError("feedback.many_additions", count=MOST_ADDITIONS)


def count(connection: Connection, case: int, step: Step = Step.ADDED) -> int:
    query = select(func.count(steps.c.id)).filter_by(feedback=case, step=step)
    return connection.execute(query).scalar_one()


def split(said: str, added: int) -> tuple[str, list[str]]:
    """Return the report as it was sent, and the last `added` lines, which came later."""
    lines = said.split("\n") if said else []
    at = max(0, len(lines) - added)
    return "\n".join(lines[:at]), lines[at:]


def waiting(connection: Connection, case: int) -> list[str]:
    """Return the remarks that the centre has neither relayed nor withheld."""
    unread = select(func.count(steps.c.id)).where(steps.c.feedback == case, _IS_UNREAD)
    return split(_said(connection, case), connection.execute(unread).scalar_one())[1]


def _said(connection: Connection, case: int) -> str:
    query = select(reporters.c.said).filter_by(feedback=case, decides=True)
    return connection.scalar(query) or ""
