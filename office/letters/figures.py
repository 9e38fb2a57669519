"""A year's letters by class and outcome. Each number opens its list."""

from __future__ import annotations

from collections import Counter
from datetime import date
from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy import func, select

from hub.clock import hall_time
from office.kit.lists.listing import Selection
from office.kit.rendering import show
from office.kit.rights import actor_of, permitted
from office.kit.tables.cells import written
from office.kit.written import id_in
from office.letters.listing import FLAGS, flagged
from office.letters.records import PATH
from office.letters.rights import READ
from office.letters.rules import OUTCOMES, Kind
from office.letters.tables import letters

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask


def page(ask: Ask) -> Response:
    today = hall_time(ask.now).date()
    flags = (func.count().filter(flagged(it, today)) for it in FLAGS)
    counted = select(letters.c.kind, letters.c.outcome, func.count(), *flags)
    counted = counted.where(permitted(actor_of(ask), READ, letters))
    with ask.site.office.connect() as connection:
        years = sorted({today.year, *connection.scalars(select(letters.c.year).distinct())})
        year = next((it for it in years if it == id_in(ask.query.get("year", ""))), today.year)
        rows = connection.execute(counted.filter_by(year=year).group_by("kind", "outcome")).all()
    counts: Counter[tuple[str, str]] = Counter()
    for kind, outcome, count, *of_flags in rows:
        for line, number in (
            ("", count),
            (outcome or "open", count),
            *zip(FLAGS, of_flags, strict=True),
        ):
            counts.update({(line, kind): number, (line, ""): number})
    values = {"kinds": (*Kind, ""), "outcomes": OUTCOMES, "flags": FLAGS, "counts": counts}
    link = partial(_link, year)
    return show(ask, "letters/figures.html", 200, year=year, years=years, link=link, **values)


def _link(year: int, kind: str, name: str, value: str) -> str:
    days = written(date(year, 1, 1)), written(date(year, 12, 31))
    filters = {"kind": (kind,), name: (value,), "received": days}
    return f"{PATH}?{Selection(filters=filters).query()}"
