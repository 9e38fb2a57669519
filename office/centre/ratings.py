"""What reporters say of each body. A handful of ratings gives numbers, and no rank."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy import func

from office.centre.choosing import Choice
from office.centre.links import list_link
from office.centre.periods import YEAR, Period, period_in
from office.centre.rules import FEWEST, Klass, Stars, Work, ranked
from office.feedback.tables import cases
from office.kit.derived_columns import text_key
from office.kit.rendering import show

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.centre.figures import Figures

# The reporter's word, as a list filters by it.
WORDS: dict[str, ColumnElement[bool]] = {
    "reopened": cases.c.reopened_on.is_not(None),
    **{str(it): cases.c.rating == it for it in range(1, 6)},
    "rated": cases.c.rating.is_not(None),
}


def ratings(figures: Figures, period: Period) -> dict[str, Stars]:
    counts = (func.count().filter(holds) for word, holds in WORDS.items() if word != "rated")
    counted = figures.cases(Work.FEEDBACK, period, Klass.DUE, cases.c.body, func.count(), *counts)
    rows = figures.connection.execute(counted.group_by(cases.c.body))
    found = {body: Stars(due, again, tuple(given)) for body, due, again, *given in rows if body}
    return {body: found[body] for body in sorted(found, key=text_key)}


def page(ask: Ask) -> Response:
    typed = ask.query.get("period") or str(Period.around(ask.today, YEAR))
    period = period_in(typed, ask.today)
    with ask.site.office.connect() as connection:
        choice = Choice(connection, ask)
        values = {"lines": ranked(ratings(choice.figures, period)), "scopes": choice.scopes()}
    link = partial(list_link, Work.FEEDBACK, period, Klass.DUE, scope=choice.scope)
    return show(
        ask,
        "centre/ratings.html",
        200,
        choice=choice,
        period=period,
        link=link,
        few=FEWEST,
        **values,
    )
