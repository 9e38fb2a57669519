"""Builds the links from a report's counts to the list of petitions, and defines "on time"."""

from collections.abc import Sequence
from datetime import date
from urllib.parse import urlencode

from sqlalchemy import ColumnElement

from office.casework.petitions.store import PATH, overdue
from office.casework.petitions.tables import petitions
from office.kit.council.cached_sql import cached_sql

NONE = "–"  # in an address, where an empty value means that the filter is not set
PARTS: dict[str, ColumnElement[bool]] = {
    "yes": petitions.c.parent.is_not(None),
    "no": petitions.c.parent.is_(None),
}


def list_link(**filters: str | Sequence[str]) -> str:
    """Return the URL of the list of counted petitions that match these filters.

    A filter takes one value or several. An empty value means "none". `timely` takes the keys of
    `timeliness`.
    """
    return whole_link(**filters, counted="yes")


def whole_link(**filters: str | Sequence[str]) -> str:
    """Return the URL of a filtered list that includes merged, split and moved petitions.

    `part` takes the keys of `PARTS`.
    """
    pairs = {
        f"{name}.{at}": value or NONE
        for name, values in filters.items()
        for at, value in enumerate([values] if isinstance(values, str) else values)
    }
    return f"{PATH}?{urlencode(pairs)}"


@cached_sql
def timeliness(today: date) -> dict[str, ColumnElement[bool]]:
    """Return the SQL condition for each value of the filter `timely`.

    An answer is judged by the first deadline. If either day is missing, it is neither "yes" nor
    "no".

    "overdue" is still owed after its deadline, "unreminded" is overdue and gets no reminders, and
    "missed" was answered late or is overdue and was never answered.
    """
    answered, due = petitions.c.answered_on, petitions.c.due
    judged = {"yes": answered <= due, "no": answered > due, "overdue": overdue(today)}
    # Reminders follow a letter of transfer, and an imported petition has none.
    judged["unreminded"] = judged["overdue"] & petitions.c.transfer.is_(None)
    # A returned answer that came in time can be overdue again, and has not missed the first.
    return judged | {"missed": judged["no"] | (judged["overdue"] & answered.is_(None))}
