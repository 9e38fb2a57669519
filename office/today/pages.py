"""Gathers what every slice has for the visitor today."""

from __future__ import annotations

import logging
from functools import partial
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import JSONResponse

from hub.clock import hall_time
from hub.web.rendering import dressed, may_see
from office.kit.navigation import counts
from office.kit.registry import slices
from office.kit.rendering import show
from office.kit.today import Panel, Todo
from office.today.rules import by_heading, when

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask

log = logging.getLogger(__name__)


class Gathered(Struct):
    """What the slices have brought; `failed` if one could not read its tables."""

    todos: list[Todo] = []
    panels: list[Panel] = []
    failed: bool = False


def front(ask: Ask) -> Response:
    """Show what is due and what waits for others; the gold key opens the most urgent."""
    now, found = hall_time(ask.now), _gather(ask)
    return show(
        ask,
        "today/front.html",
        date=now.date(),
        found=found,
        todos=by_heading(found.todos, now.date()),
        when=partial(when, ask.here.language, now),
    )


def waiting(ask: Ask) -> Response:
    """Answer with the counts of the navigation, which each page fetches once it is shown."""
    return dressed(ask.site, ask.here, JSONResponse(counts(ask)))


def count(ask: Ask) -> int:
    """Return how many things wait for the visitor."""
    return sum(not (todo.waiting or todo.running) for todo in _gather(ask).todos)


def _gather(ask: Ask) -> Gathered:
    found = Gathered()
    for today in (one.today for one in slices() if one.today):
        try:
            parts = list(today(ask))
        except SQLAlchemyError:
            log.warning("a slice could not say what is to be done", exc_info=True)
            found.failed, parts = True, []
        todos = (part for part in parts if isinstance(part, Todo))
        found.todos += [todo for todo in todos if may_see(ask.site, ask.here, todo.path)]
        found.panels += [part for part in parts if isinstance(part, Panel)]
    return found
