"""The hook by which other packages add their work to the reports on supervision."""

from collections.abc import Callable, Iterable
from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection

from office.kit.hooks import Hook, Reach


class SupervisionWork(NamedTuple):
    """A line of the reports on supervision. It is in Vietnamese, and quotes nothing secret."""

    day: date
    title: str
    by: str  # the name of the body or the delegate
    unit: int | None = None
    person: str = ""  # a delegate, who reports through their group


# Called with the first and the last day of a report.
SUPERVISION_WORK: Hook[Callable[[Connection, date, date], Iterable[SupervisionWork]]] = Hook(
    Reach.ACTIVE
)
