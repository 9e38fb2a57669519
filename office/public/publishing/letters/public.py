"""What a letter's code shows: its days and steps.

Nothing is read of its writer, its class, its content or the body that handles it.
"""

from datetime import date

from msgspec import Struct
from sqlalchemy import Connection, select

from hub.settings import Settings
from office.casework.letters.codes import letter_in
from office.casework.letters.progress import progress_for_writer
from office.casework.letters.tables import letters


class LetterStatus(Struct, frozen=True):
    received: date
    state: str
    due: date | None
    steps: tuple[tuple[date, str], ...]


def letter(connection: Connection, settings: Settings, digits: str) -> LetterStatus | None:
    id = letter_in(connection, settings, digits)
    query = select(*letters.c["received", "state", "due"]).filter_by(id=id)
    if not (row := connection.execute(query).first()):
        return None
    state, steps = progress_for_writer(connection, id, row.state)
    return LetterStatus(row.received, state, row.due if state == row.state else None, steps)
