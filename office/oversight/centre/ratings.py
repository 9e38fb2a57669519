"""Counts the reporters' ratings of each body. A body with few ratings gets no rank."""

from sqlalchemy import ColumnElement, func, literal_column
from starlette.responses import Response

from hub.web.requests import PageRequest
from office.casework.feedback.tables import cases
from office.kit.council.workspace import COUNCIL_WORK
from office.kit.derived_columns import text_key
from office.kit.shortcuts import redirect_to
from office.oversight.centre.figures import Figures
from office.oversight.centre.links import DESK, link
from office.oversight.centre.periods import YEAR, Period
from office.oversight.centre.rules import Category, Stars, Work

# The reporter's word, as a list filters by it.
WORDS: dict[str, ColumnElement[bool]] = {
    "reopened": cases.c.reopened_on.is_not(None),
    **{str(value): cases.c.rating == value for value in range(1, 6)},
    "rated": cases.c.rating.is_not(None),
}


def ratings(figures: Figures, period: Period) -> dict[str, Stars]:
    counts = (func.count().filter(holds) for word, holds in WORDS.items() if word != "rated")
    holder = figures.body(Work.FEEDBACK, period).label("holder")
    counted = figures.cases(Work.FEEDBACK, period, Category.DUE, holder, func.count(), *counts)
    rows = figures.connection.execute(counted.group_by(literal_column("holder")))
    result = {body: Stars(due, again, tuple(given)) for body, due, again, *given in rows if body}
    return {body: result[body] for body in sorted(result, key=text_key)}


def redirect_to_desk(request: PageRequest) -> Response:
    """Redirect to this year's ratings, since a month seldom has enough for a rank."""
    desk = link(DESK, period=Period.around(request.today, YEAR), workspace=COUNCIL_WORK)
    return redirect_to(f"{desk}&show=ratings#ratings")(request)
