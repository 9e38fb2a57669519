"""Lists the cases that one of the command centre's figures counts, under that figure."""

from collections.abc import Iterator
from datetime import date
from functools import partial
from typing import Any

from starlette.responses import Response

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.derived_columns import text_key
from office.kit.formats import format_number, parse_id, to_iso_date
from office.kit.paging import Paginator
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.kit.tabular.cells import format_value
from office.oversight.centre import links
from office.oversight.centre.case_rows import reads_titles, summarize_work
from office.oversight.centre.filters import PageScope
from office.oversight.centre.links import NONE
from office.oversight.centre.rules import CLASSES, PLACED, Category, Work
from office.oversight.centre.selection import SORTS, Selection
from office.oversight.centre.steps import STEPS, step_of
from office.oversight.centre.work_kinds import shape_of

A_PAGE, PRINTED = 50, 1000
SURVEYED = 3000  # cases, up to which a filter offers only what occurs among them


def page(request: PageRequest) -> Response:
    """Show one page of the list that the URL selects, or a longer one for `?print`."""
    printing = "print" in request.query
    most = PRINTED if printing else A_PAGE
    chosen = Selection(PageScope(request), request.query)
    count = chosen.count()
    paginator = Paginator(request, count, most)
    rows = chosen.rows(paginator.offset, most)
    titled = reads_titles(actor_of(request), Work.INCOMING)
    values: dict[str, Any] = {"about": list(about(chosen)), "offered": _offered(chosen, count)}
    lines = [
        (row, summarize_work(request.user.language, Work(row.work), row, titled=titled))
        for row in rows
    ]
    values |= {"paginator": paginator, "lines": lines, "printing": printing}
    values |= {
        "heading": title_of(chosen, count),
        "placed": any(work in PLACED for work in chosen.works),
    }
    kinds = {
        "works": (links.ALL_WORK, *chosen.figures.works),
        "categories": tuple(Category),
        "sorts": SORTS,
        "links": links,
    }
    return render(
        request, "centre/list.html", 200, chosen=chosen, written=format_value, **values, **kinds
    )


def title_of(chosen: Selection, count: int) -> str:
    t = partial(text, chosen.choice.language)
    some = {
        "count": format_number(chosen.choice.language, count),
        "noun": t(f"centre.noun_{chosen.work}", count=count),
    }
    return t(f"centre.title_{chosen.category}", **some)


def about(chosen: Selection) -> Iterator[str]:
    choice, t = chosen.choice, partial(text, chosen.choice.language)
    when = chosen.period.named(choice.language) if chosen.period else t("centre.ever")
    if (
        chosen.category in (*CLASSES, Category.EXTENDED, Category.OVERDUE)
        or "word" in chosen.filters
    ):
        whole = format_number(choice.language, chosen.whole())
        noun = t(f"centre.noun_{chosen.work}", count=whole)
        key = "centre.out_of" if chosen.period else "centre.out_of_open"
        when = t(key, count=whole, noun=noun, period=when)
    yield when
    if str(choice.scope):
        yield choice.where
    yield from (_label(chosen, *entry) for entry in chosen.filters.items())
    if chosen.held and chosen.held.is_over(choice.today):
        yield t("centre.held_on", day=format_value(chosen.held.days[1]))
    if chosen.category in (Category.MISSED, Category.OVERDUE) and (longest := chosen.longest()):
        yield t("centre.longest", count=longest)


def _offered(chosen: Selection, count: int) -> dict[str, list[tuple[str, str]]]:
    choice, rows = chosen.choice, list[Any]()
    for work in chosen.works:
        body, commune = chosen.body(work), shape_of(work, choice.today).commune
        some = chosen.unfiltered(work, body, commune, step_of(work, choice.today))
        rows += chosen.figures.connection.execute(
            some.limit(A_PAGE if count > SURVEYED else SURVEYED + 1)
        )
    bodies, communes, steps = ({row[at] for row in rows} for at in range(3))
    if max(count, len(rows)) > SURVEYED:
        bodies, communes, steps = {*bodies, *choice.bodies()}, {None, *choice.places}, set(STEPS)
    result: dict[str, list[Any]] = {
        "body": sorted(bodies, key=text_key),
        "commune": [value for value in (None, *choice.communes()) if value in communes],
        "step": [step for step in STEPS if step in steps],
    }
    offered = {}
    for name, values in result.items():
        typed = (*(str(value or NONE) for value in values), chosen.filters.get(name, ""))
        offered[name] = [
            (value, _label(chosen, name, value)) for value in dict.fromkeys(typed) if value
        ]
    return offered


def _label(chosen: Selection, name: str, raw_value: str) -> str:
    t = partial(text, chosen.choice.language)
    if raw_value == NONE:
        return t(f"centre.without_{name}")
    if name == "commune":
        return chosen.choice.places[parse_id(raw_value)].title
    if name == "before":
        return t("centre.due_before", day=format_value(date.fromisoformat(to_iso_date(raw_value))))
    if name == "word":
        return (
            t("centre.stars", count=raw_value)
            if raw_value.isdigit()
            else t(f"centre.word_{raw_value}")
        )
    return t(f"centre.step_{raw_value}") if name == "step" else raw_value
