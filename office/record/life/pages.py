"""All resolutions with their state, the life of one, and its articles with their tasks."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from office.documents.access import reader_of
from office.kit.acts import done_by
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.tables.words import plain
from office.kit.written import id_in
from office.ledger.articles import articles_of
from office.outgoing.flow import State
from office.record.life.course import Mark, course_of, of_articles
from office.record.life.reading import KEEP, Life, life_of, lives_of
from office.record.life.rules import LIFE, STAGES, Stage, enterable, entered_key, reached
from office.record.life.tables import entered, links, stages
from office.record.resolutions.effect import Effects
from office.record.resolutions.issued_pages import STATES
from office.tasks.links import list_link
from office.tasks.records import COUNTED, overdue
from office.tasks.rules import Source, Status
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.acts import Done

TABLES = {entered: "resolution", stages: "stage", links: "relation"}
PAGE = 50
SHOWN = 30  # tasks of one article; its figure opens all
COMING = "coming"  # the state of one without a number


def _tallies(connection: Connection, which: ColumnElement[bool], today: date) -> list[Row[Any]]:
    """Return by subject how many tasks there are, how many are done and how many overdue."""
    done, late = (
        func.count().filter(tasks.c.status == Status.DONE),
        func.count().filter(overdue(today)),
    )
    counted = select(tasks.c.subject, func.count(), done, late).where(which)
    return list(connection.execute(counted.group_by(tasks.c.subject)))


def _summed(rows: list[Row[Any]]) -> dict[str, list[int]]:
    """Add them up by resolution."""
    sums: dict[str, list[int]] = defaultdict(lambda: [0, 0, 0])
    for row in rows:
        key = ":".join(row.subject.split(":")[:3])
        sums[key] = [so_far + row[at] for at, so_far in enumerate(sums[key], 1)]
    return sums


def _done(connection: Connection, ask: Ask) -> tuple[Done, str] | None:
    found = ((done_by(connection, ask, table), noun) for table, noun in TABLES.items())
    return next(((done, noun) for done, noun in found if done), None)


def every(ask: Ask) -> Response:
    today, page = ask.today, id_in(ask.query.get("page", ""))
    words, state = set(plain(ask.query.get("q", "")[:200]).split()), ask.query.get("state")
    with ask.site.office.connect() as connection:
        effects, done = Effects(connection), _done(connection, ask)
        lives = lives_of(connection, effects)
        tallies = _tallies(connection, COUNTED & (tasks.c.source == Source.RESOLUTION), today)
    states = {it.key: effects.state(it.issued, today) if it.issued else COMING for it in lives}
    listed = [
        one
        for one in lives
        if (not state or state == states[one.key])
        and (not words or words <= set(plain(f"{one.notation} {one.title}").split()))
    ]
    values = {"listed": listed[page * PAGE :][:PAGE], "count": len(listed), "any": bool(lives)}
    values |= {"states": states, "choices": (COMING, *STATES), "sums": _summed(tallies)}
    values |= {"effects": effects, "page": page, "size": PAGE, "asked": ask.query, "done": done}
    return show(ask, "life/every.html", 200, list_link=list_link, **values)


def open_stages(life: Life, marks: Mapping[Stage, Mark]) -> list[Stage]:
    """Return the stages that may be entered or corrected: not those that the record knows."""
    possible = enterable(numbered=life.issued is not None, kept=bool(life.subject))
    return [it for it in possible if it not in marks or marks[it].id]


def front(ask: Ask) -> Response:
    today = ask.today
    with ask.site.office.connect() as connection:
        effects, done = Effects(connection), _done(connection, ask)
        life = life_of(connection, effects, ask.path["id"])
        marks = course_of(connection, life, reader_of(ask))
        tallies = _tallies(connection, of_articles(life), today) if life.subject else []
    days = {it: mark.day for it, mark in marks.items()}
    values = {"life": life, "effects": effects, "marks": marks, "now_at": reached(days, today)}
    values |= {"open": open_stages(life, marks), "stages": STAGES, "today": today, "done": done}
    values |= {"may_keep": may(actor_of(ask), KEEP, None), "sums": _summed(tallies)}
    return show(ask, "life/front.html", 200, list_link=list_link, **values)


def articles(ask: Ask) -> Response:
    today = ask.today
    with ask.site.office.connect() as connection:
        life = life_of(connection, Effects(connection), ask.path["id"])
        if not life.subject:
            return ask.go(life.path)
        words = articles_of(connection, life.id)
        tallies = _tallies(connection, of_articles(life), today)
        rows = {one[0]: _first_tasks(connection, one[0], today) for one in tallies}
    own = {f"{life.subject}:{number}": (number, lines) for number, lines in words.items()}
    # An article may have lost its number since, when the text was returned and changed.
    own |= {it: (it[len(life.subject) + 1 :], []) for it in rows if it not in own}
    sums = _summed(tallies) | {one[0]: list(one[1:]) for one in tallies}
    values = {"life": life, "articles": own, "rows": rows, "sums": sums, "today": today}
    values["standing"] = not life.issued or life.issued.state == State.ISSUED
    return show(ask, "life/articles.html", 200, list_link=list_link, **values)


def _first_tasks(connection: Connection, subject: str, today: date) -> list[Any]:
    own = select(tasks).filter_by(subject=subject).where(COUNTED)
    first = own.order_by(overdue(today).desc(), tasks.c.due, tasks.c.id).limit(SHOWN)
    return list(connection.execute(first).mappings())


def _hit(row: Any) -> Hit:
    return Hit(joined(row.notation, row.title), f"{LIFE}/{entered_key(row.id)}", day=row.day)


SEARCH = TableSearch("life.title", entered, _hit, lambda _: entered.c.id > 0)
