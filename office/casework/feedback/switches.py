"""The settings of the staff who screen citizens' reports.

The portal accepts no report until `takes_reports` is switched on.
"""

from msgspec import Struct, convert, structs
from sqlalchemy import Connection, select

from office.casework.feedback.tables import switches
from office.kit.changes import Change

_ALL = select(switches)


class Switches(Struct, frozen=True, kw_only=True):
    takes_reports: bool = False
    hotline: str = "1022"  # figures alone, or empty if there is none
    text_number: str = ""  # the same, for text messages
    screening_hours: int = 4  # office hours in which a report should be screened


def read(connection: Connection) -> Switches:
    """Return the settings, or their defaults if none were saved."""
    row = connection.execute(_ALL).mappings().first()
    return convert({str(name): entry for name, entry in (row or {}).items()}, Switches)


def takes_reports(connection: Connection) -> bool:
    return read(connection).takes_reports


def save(tx: Change, new: Switches) -> None:
    tx.update_or_insert(switches, {}, **structs.asdict(new))
