"""Follows a submission or a report through the registers: moved, merged and split."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import RowMapping, select

from office.citizen_inbox.rules import State
from office.citizen_inbox.tables import items
from office.delegate_messages.tables import messages
from office.feedback import store as cases
from office.feedback.public import main_case
from office.feedback.rules import OPEN
from office.feedback.screening.tables import moved, moved_to_petitions
from office.letters import store as letters
from office.letters.rules import State as LetterState
from office.letters.tables import from_petitions
from office.petitions import store as petitions
from office.petitions.rules import State as PetitionState
from office.petitions.tables import petitions as petition_table

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row


class Trail(Struct):
    """The rows that hold a matter now. A petition that was split may be in several."""

    case: RowMapping | None = None
    petitions: list[RowMapping] = []
    letters: list[RowMapping] = []
    shared_letters: set[int] = set()  # reached through a merge, so written by somebody else

    @property
    def own_letters(self) -> list[RowMapping]:
        return [row for row in self.letters if row["id"] not in self.shared_letters]

    @property
    def ended(self) -> bool:
        return (
            (self.case is None or self.case["state"] not in OPEN)
            and all(row["state"] == PetitionState.EVALUATED for row in self.petitions)
            and all(row["state"] == LetterState.CLOSED for row in self.letters)
        )


def follow(connection: Connection, item: Row[Any]) -> Trail:
    if item.feedback:
        return follow_case(connection, item.feedback)
    trail = Trail()
    if item.petition:
        _add_petition(connection, trail, item.petition)
    if item.letter:
        trail.letters.append(letters.read(connection, item.letter))
    return trail


def follow_submission(connection: Connection, submission: int) -> Trail:
    """Return where a submission is now. The trail is empty while no register has it."""
    entered = select(items).filter_by(id=submission, state=State.ENTERED)
    if item := connection.execute(entered).first():
        return follow(connection, item)
    petition = connection.scalar(select(messages.c.petition).filter_by(id=submission))
    return follow_petition(connection, petition) if petition else Trail()


def follow_petition(connection: Connection, petition: int) -> Trail:
    trail = Trail()
    _add_petition(connection, trail, petition)
    return trail


def follow_case(connection: Connection, case: int) -> Trail:
    trail = Trail()
    main = main_case(connection, cases.read(connection, case))
    merged = main["id"] != case
    if petition := petition_of_case(connection, main["id"]):
        _add_petition(connection, trail, petition, merged=merged)
    elif letter := connection.scalar(select(moved.c.letter).filter_by(feedback=main["id"])):
        _add_letter(connection, trail, letter, merged=merged)
    else:
        trail.case = main
    return trail


def petition_of_case(connection: Connection, case: int) -> int | None:
    return connection.scalar(select(moved_to_petitions.c.petition).filter_by(feedback=case))


def _add_petition(connection: Connection, trail: Trail, id: int, *, merged: bool = False) -> None:
    row = petitions.read(connection, id)
    if row["state"] == PetitionState.MERGED:
        _add_petition(connection, trail, row["merged_into"], merged=True)
    elif row["state"] == PetitionState.SPLIT:
        parts = select(petition_table.c.id).filter_by(parent=id).order_by(petition_table.c.id)
        for part in connection.scalars(parts).all():
            _add_petition(connection, trail, part, merged=merged)
    elif letter := connection.scalar(select(from_petitions.c.letter).filter_by(petition=id)):
        _add_letter(connection, trail, letter, merged=merged)
    elif row not in trail.petitions:
        trail.petitions.append(row)


def _add_letter(connection: Connection, trail: Trail, id: int, *, merged: bool) -> None:
    """Two parts of a split petition may reach the same letter."""
    if all(row["id"] != id for row in trail.letters):
        trail.letters.append(letters.read(connection, id))
        trail.shared_letters.add(id)
    if not merged:
        trail.shared_letters.discard(id)
