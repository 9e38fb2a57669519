"""Counts a year's letters by class and outcome. Each number links to its list.

A letter's outcome is what the Office first did with it, such as transferring it.
"""

from collections import Counter
from datetime import date
from functools import partial
from typing import Any

from sqlalchemy import ColumnElement, func, select

from hub.web.requests import PageRequest
from office.casework.letters.permissions import READ
from office.casework.letters.rules import OUTCOMES, Kind
from office.casework.letters.store import PATH
from office.casework.letters.tables import letters
from office.kit.formats import parse_id
from office.kit.lists.listing import Selection
from office.kit.rights import actor_of, permitted
from office.kit.tabular.cells import format_value


def count_letters(request: PageRequest, flags: dict[str, ColumnElement[bool]]) -> dict[str, Any]:
    """Return the values of `letters/figures.html` for the year in the URL, or for this year.

    `flags` are further named conditions to count, such as being late. `counts` is keyed by (outcome
    or flag, class), where "" stands for the total.
    """
    today = request.today
    flagged = (func.count().filter(condition) for condition in flags.values())
    counted = select(letters.c.kind, letters.c.outcome, func.count(), *flagged)
    counted = counted.where(permitted(actor_of(request), READ, letters))
    years = sorted({today.year, *request.db.scalars(select(letters.c.year).distinct())})
    requested = parse_id(request.query.get("year", ""))
    year = requested if requested in years else today.year
    rows = request.db.execute(counted.filter_by(year=year).group_by("kind", "outcome")).all()
    counts: Counter[tuple[str, str]] = Counter()
    for kind, outcome, count, *of_flags in rows:
        for line, number in (
            ("", count),
            (outcome or "open", count),
            *zip(flags, of_flags, strict=True),
        ):
            counts.update({(line, kind): number, (line, ""): number})
    values = {"kinds": (*Kind, ""), "outcomes": OUTCOMES, "flags": flags, "counts": counts}
    return values | {"year": year, "years": years, "link": partial(_link, year)}


def _link(year: int, kind: str, name: str, value: str) -> str:
    """Return the URL that lists a year's letters of one class, with one more filter."""
    days = format_value(date(year, 1, 1)), format_value(date(year, 12, 31))
    filters = {"kind": (kind,), name: (value,), "received": days}
    return f"{PATH}?{Selection(filters=filters).query()}"
