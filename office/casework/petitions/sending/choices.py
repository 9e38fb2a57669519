"""Keeps which petitions the office has chosen for a letter, from its draft on."""

from collections.abc import Sequence
from datetime import date
from typing import Any

import msgspec
from msgspec import Struct
from msgspec.structs import asdict, replace
from sqlalchemy import Connection, func, select

from office.casework.petitions.rules import LETTER_PAPER, Level
from office.casework.petitions.sending import batches
from office.casework.petitions.sending.batches import Kind
from office.casework.petitions.sending.tables import choices, transfers
from office.casework.petitions.tables import Petition
from office.kit.changes import Change
from office.kit.council.workspace import current_workspace
from office.kit.database.records import fetch_all
from office.papers.outgoing.operations import active_edition
from office.papers.outgoing.series import workspace_of
from office.papers.paperwork.store import last_editions


class LetterChoice(Struct, frozen=True):
    """A letter's body and petitions. The columns of `choices` explain the fields."""

    id: int
    kind: Kind
    body: str
    central: bool
    petitions: tuple[int, ...]
    address: str | None = None

    @property
    def subject(self) -> str:
        return f"{LETTER_PAPER}:{self.id}"


def get_choice(connection: Connection, id: int) -> LetterChoice | None:
    """Return the choice for a letter of the current workspace, or None.

    Release 0.3 stored no choices, so that of an older letter is rebuilt from its last edition.
    """
    query = select(choices).filter_by(id=id, workspace=current_workspace())
    if row := connection.execute(query).mappings().first():
        return msgspec.convert(row, LetterChoice)
    subject = f"{LETTER_PAPER}:{id}"
    edition = last_editions(connection, [subject]).get(subject)
    letter = batches.find_letter(connection, edition.id) if edition else None
    if not (edition and letter) or workspace_of(edition.series) != current_workspace():
        return None
    named = tuple(row.id for row in batches.petitions_in_letter(connection, letter.id))
    return LetterChoice(id, Kind(letter.kind), letter.body, letter.central, named)


def open_choice(connection: Connection, kind: Kind, waiting: Sequence[Petition]) -> LetterChoice:
    """Return the draft that names some of a body's waiting petitions, or else an unsaved one."""
    first, ids = waiting[0], tuple(row.id for row in waiting)
    body, central = first.body, first.level == Level.CENTRAL
    query = select(choices).filter_by(kind=kind, body=body, central=central)
    for row in connection.execute(query.order_by(choices.c.id.desc())).mappings().all():
        choice = msgspec.convert(row, LetterChoice)
        if set(ids) & set(choice.petitions) and not active_edition(connection, choice.subject):
            return choice
    # Release 0.3 numbered its subjects by counting the letters.
    taken = (select(func.count(transfers.c.id)), select(func.max(choices.c.id)))
    return LetterChoice(
        max(connection.scalar(count) or 0 for count in taken) + 1, kind, body, central, ids
    )


def save_choice(tx: Change, choice: LetterChoice, chosen: Sequence[Petition]) -> LetterChoice:
    choice = replace(choice, petitions=tuple(row.id for row in chosen))
    values: dict[str, Any] = asdict(choice) | {"petitions": list(choice.petitions)}
    if tx.connection.scalar(select(choices.c.id).filter_by(id=choice.id)):
        tx.update(choices, values.pop("id"), **values)
    else:
        tx.insert(choices, **values)
    return choice


def waiting_petitions(connection: Connection, choice: LetterChoice, today: date) -> list[Petition]:
    """Return the chosen petitions that still need such a letter to this body."""
    query = batches.waiting_for(choice.kind, choice.body, today, central=choice.central)
    return fetch_all(connection, Petition, query.where(batches.P.id.in_(choice.petitions)))
