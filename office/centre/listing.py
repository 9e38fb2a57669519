"""The list behind a figure. Its title repeats the figure."""

from __future__ import annotations

from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any

from sqlalchemy import func

from hub.catalogue import text
from office.centre import links
from office.centre.choosing import Choice
from office.centre.links import NONE
from office.centre.rows import days_late
from office.centre.rules import CLASSES, Klass, Work
from office.centre.selection import SORTS, Selection
from office.centre.steps import STEPS
from office.centre.telling import reads_titles, told
from office.kit.derived_columns import text_key
from office.kit.rendering import show
from office.kit.rights import actor_of
from office.kit.tables.cells import written
from office.kit.written import id_in, iso_day, number

if TYPE_CHECKING:
    from collections.abc import Iterator

    from starlette.responses import Response

    from hub.web.asking import Ask

A_PAGE, PRINTED = 50, 1000
SURVEYED = 3000  # cases, up to which a filter offers only what occurs among them
PLACED = (Work.FEEDBACK, Work.PETITIONS)


def page(ask: Ask) -> Response:
    printing = "print" in ask.query
    most = PRINTED if printing else A_PAGE
    with ask.site.office.connect() as connection:
        chosen = Selection(Choice(connection, ask), ask.query)
        count, at, _, rows = chosen.page(ask.query.get("page", ""), most)
        first, titled = (at - 1) * most, reads_titles(actor_of(ask), chosen.work)
        values: dict[str, Any] = {"about": list(about(chosen)), "offered": _offered(chosen, count)}
    lines = [(it, told(ask.here.language, chosen.work, it, titled=titled)) for it in rows]
    values |= {"count": count, "at": at, "first": first, "lines": lines, "printing": printing}
    values |= {"heading": title_of(chosen, count), "placed": chosen.work in PLACED}
    kinds = {"works": tuple(Work), "klasses": tuple(Klass), "sorts": SORTS, "links": links}
    return show(ask, "centre/list.html", 200, chosen=chosen, written=written, **values, **kinds)


def title_of(chosen: Selection, count: int) -> str:
    say = partial(text, chosen.choice.language)
    some = {
        "count": number(chosen.choice.language, count),
        "noun": say(f"centre.noun_{chosen.work}"),
    }
    return say(f"centre.title_{chosen.klass}", **some)


def about(chosen: Selection) -> Iterator[str]:
    """Say out of how many, of which period, and what else narrows the list."""
    choice, say = chosen.choice, partial(text, chosen.choice.language)
    when = chosen.period.named(choice.language) if chosen.period else say("centre.ever")
    if chosen.klass in (*CLASSES, Klass.EXTENDED) or "word" in chosen.filters:
        whole, noun = number(choice.language, chosen.whole()), say(f"centre.noun_{chosen.work}")
        key = "centre.out_of" if chosen.period else "centre.out_of_open"
        when = say(key, count=whole, noun=noun, period=when)
    yield when
    if str(choice.scope):
        yield choice.where
    yield from (_label(chosen, *it) for it in chosen.filters.items())
    if chosen.klass is Klass.OVERDUE:
        most = func.max(days_late(chosen.shape, choice.today))
        longest = chosen.figures.connection.scalar(chosen.filtered(most))
        yield from [say("centre.longest", count=longest)] if longest else ()


def _offered(chosen: Selection, count: int) -> dict[str, list[tuple[str, str]]]:
    it, choice, connection = chosen.shape, chosen.choice, chosen.figures.connection
    some = chosen.unfiltered(it.body, it.commune, chosen.step).limit(SURVEYED + 1)
    rows = connection.execute(some.limit(A_PAGE) if count > SURVEYED else some).all()
    bodies, communes, steps = ({row[at] for row in rows} for at in range(3))
    if max(count, len(rows)) > SURVEYED:
        bodies, communes, steps = {*bodies, *choice.bodies()}, {None, *choice.places}, set(STEPS)
    found: dict[str, list[Any]] = {
        "body": sorted(bodies, key=text_key),
        "commune": [one for one in (None, *choice.communes()) if one in communes],
        "step": [one for one in STEPS if one in steps],
    }
    offered = {}
    for name, values in found.items():
        typed = (*(str(one or NONE) for one in values), chosen.filters.get(name, ""))
        offered[name] = [(one, _label(chosen, name, one)) for one in dict.fromkeys(typed) if one]
    return offered


def _label(chosen: Selection, name: str, typed: str) -> str:
    say = partial(text, chosen.choice.language)
    if typed == NONE:
        return say(f"centre.without_{name}")
    if name == "commune":
        return chosen.choice.places[id_in(typed)].title
    if name == "before":
        return say("centre.due_before", day=written(date.fromisoformat(iso_day(typed))))
    if name == "word":
        return say("centre.stars", count=typed) if typed.isdigit() else say(f"centre.word_{typed}")
    return say(f"centre.step_{typed}") if name == "step" else typed
