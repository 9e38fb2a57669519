"""Builds the addresses of filtered task lists, to which the figures of reports link.

It also defines "on time" and "extended", so that a figure and its list count the same tasks.
"""

from collections.abc import Sequence
from datetime import date
from urllib.parse import urlencode

from sqlalchemy import ColumnElement, func

from office.casework.petitions.links import NONE
from office.casework.tasks.store import HANDED_IN_ON, ON_TIME, PATH
from office.casework.tasks.tables import tasks
from office.kit.council.cached_sql import cached_sql
from office.kit.tabular.cells import format_value

EXTENDED = tasks.c.due > tasks.c.first_due


def list_link(**filters: str | Sequence[str | date | None]) -> str:
    """Return the address of the list of tasks, filtered by a value or by any of several.

    `first_due`, `due`, `given_on` and `done_on` take a first and a last day; None leaves an end
    open. `timely` takes the keys of `timeliness`, and `open="yes"` chooses tasks that have not
    ended. Withdrawn tasks are left out.
    """
    pairs = {
        f"{name}.{at}": format_value(value) if isinstance(value, date) else value or NONE
        for name, values in filters.items()
        for at, value in enumerate([values] if isinstance(values, str) else values or [""])
        if value is not None
    }
    return f"{PATH}?{urlencode(pairs)}".removesuffix("?")


def body_link(body: str) -> str:
    return f"{PATH}/bodies/record?{urlencode({'body': body})}"


@cached_sql
def timeliness(today: date) -> dict[str, ColumnElement[bool]]:
    """Return the conditions that a task was on time ("yes") or was not ("no").

    A task that is not done meets neither until its first deadline has passed, nor while a final
    report that came by then awaits its verdict.
    """
    ended = func.coalesce(tasks.c.done_on, HANDED_IN_ON, today)
    return {"yes": ON_TIME, "no": ended > tasks.c.first_due}
