"""One imported report, parsed and waiting to be stored."""

from datetime import date, datetime

from msgspec import Struct

from office.casework.feedback.identity import Contact
from office.casework.feedback.old_cases.rules import ImportedStatus
from office.council.maps.shapes import Point


class OldCase(Struct, kw_only=True, omit_defaults=True):
    identity: str
    received: datetime
    file: str
    line: int
    reference: str = ""
    faults: list[str] = []
    standing: ImportedStatus = ImportedStatus.NEW
    kind: str = "other"
    due: date | None = None
    closed: datetime | None = None
    commune: int | None = None
    place: str = ""
    at: Point | None = None
    body: str = ""
    unit: int | None = None
    # These three go into the log, so they are masked.
    title: str = ""
    text: str = ""
    answer: str = ""
    # These go to the reporter's row alone.
    said: str = ""
    landmark: str = ""
    contact: Contact = Contact()
    sealed: bytes | None = None
