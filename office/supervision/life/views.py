"""All resolutions with their state, the life of one, and its articles with their tasks."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from office.deadlines.calculator import Deadlines
from office.documents.access import reader_of
from office.kit.acts import get_action_summary
from office.kit.paging import Paginator
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.tables.words import normalize_text
from office.outgoing.operations import State
from office.record.life.publication import publication_due
from office.record.life.queries import KEEP, Life, life_of, lives_of
from office.record.life.rules import LIFE, STAGES, Stage, enterable, entered_key, latest_stage
from office.record.life.tables import entered, links, stages
from office.record.resolutions.articles import articles_of
from office.record.resolutions.effect import Effects
from office.record.resolutions.issued_views import STATES
from office.supervision.life.stages import Mark, course_of, of_articles
from office.supervision.progress import StatusText
from office.supervision.store import load_statuses
from office.supervision.tables import supervisions
from office.tasks.links import list_link
from office.tasks.rules import Source, Status
from office.tasks.store import COUNTED, overdue
from office.tasks.tables import tasks

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.acts import ActionSummary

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


def _done(connection: Connection, request: PageRequest) -> tuple[ActionSummary, str] | None:
    result = (
        (get_action_summary(connection, request, table), noun) for table, noun in TABLES.items()
    )
    return next(((done, noun) for done, noun in result if done), None)


def every(request: PageRequest) -> Response:
    today = request.today
    words, state = (
        set(normalize_text(request.query.get("q", "")[:200]).split()),
        request.query.get("state"),
    )
    with request.site.office.connect() as connection:
        effects, done = Effects(connection), _done(connection, request)
        lives = lives_of(connection, effects)
        tallies = _tallies(connection, COUNTED & (tasks.c.source == Source.RESOLUTION), today)
    states = {
        life.key: effects.state(life.issued, today) if life.issued else COMING for life in lives
    }
    listed = [
        life
        for life in lives
        if (not state or state == states[life.key])
        and (not words or words <= set(normalize_text(f"{life.notation} {life.title}").split()))
    ]
    paginator = Paginator(request, len(listed), PAGE, first=0)
    values = {"listed": paginator.slice(listed), "paginator": paginator, "any": bool(lives)}
    values |= {"states": states, "choices": (COMING, *STATES), "sums": _summed(tallies)}
    values |= {"effects": effects, "asked": request.query, "done": done}
    return render(request, "life/every.html", 200, list_link=list_link, **values)


def open_stages(life: Life, marks: Mapping[Stage, Mark]) -> list[Stage]:
    """Return the stages that may be entered or corrected: not those that the record knows."""
    possible = enterable(numbered=life.issued is not None, kept=bool(life.subject))
    return [stage for stage in possible if stage not in marks or marks[stage].id]


def index(request: PageRequest) -> Response:
    today = request.today
    with request.site.office.connect() as connection:
        effects, done = Effects(connection), _done(connection, request)
        life = life_of(connection, effects, request.path["id"])
        marks = course_of(connection, life, reader_of(request))
        tallies = _tallies(connection, of_articles(life), today) if life.subject else []
        examining = load_statuses(connection, today, supervisions.c.resolution == life.key)
        publication = publication_due(connection, Deadlines(connection), life)
    days = {stage: mark.day for stage, mark in marks.items()}
    values = {"life": life, "effects": effects, "marks": marks, "now_at": latest_stage(days, today)}
    values |= {"open": open_stages(life, marks), "stages": STAGES, "today": today, "done": done}
    values |= {"may_keep": may(actor_of(request), KEEP, None), "sums": _summed(tallies)}
    annulled = life.issued and life.issued.state == State.ANNULLED
    owed = life.subject and not annulled and Stage.PUBLISHED not in marks
    values["dues"] = [publication] if publication and owed else []
    values["supervisions"] = [StatusText(request.user.language, status) for status in examining]
    return render(request, "life/front.html", 200, list_link=list_link, **values)


def articles(request: PageRequest) -> Response:
    today = request.today
    with request.site.office.connect() as connection:
        life = life_of(connection, Effects(connection), request.path["id"])
        if not life.subject:
            return request.redirect(life.path)
        words = articles_of(connection, life.id)
        tallies = _tallies(connection, of_articles(life), today)
        rows = {tally[0]: _first_tasks(connection, tally[0], today) for tally in tallies}
    own = {f"{life.subject}:{number}": (number, lines) for number, lines in words.items()}
    # An article may have lost its number since, when the text was returned and changed.
    own |= {entry: (entry[len(life.subject) + 1 :], []) for entry in rows if entry not in own}
    sums = _summed(tallies) | {tally[0]: list(tally[1:]) for tally in tallies}
    values = {"life": life, "articles": own, "rows": rows, "sums": sums, "today": today}
    values["standing"] = not life.issued or life.issued.state == State.ISSUED
    return render(request, "life/articles.html", 200, list_link=list_link, **values)


def _first_tasks(connection: Connection, subject: str, today: date) -> list[Any]:
    query = select(tasks).filter_by(subject=subject).where(COUNTED)
    first = query.order_by(overdue(today).desc(), tasks.c.due, tasks.c.id).limit(SHOWN)
    return list(connection.execute(first).mappings())


def _hit(row: Any) -> Hit:
    return Hit(joined(row.notation, row.title), f"{LIFE}/{entered_key(row.id)}", day=row.day)


SEARCH = TableSearch("life.title", entered, _hit, lambda _: entered.c.id > 0)
