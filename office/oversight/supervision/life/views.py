"""The library's list, the page of an act, and a resolution's articles with their tasks."""

from collections import defaultdict
from collections.abc import Mapping
from datetime import date
from typing import Any

from msgspec import convert
from sqlalchemy import ColumnElement, Connection, func, select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.tasks.links import list_link
from office.casework.tasks.rules import Source, Status
from office.casework.tasks.store import COUNTED, TASKS, overdue
from office.casework.tasks.tables import Task, tasks
from office.council.deadlines.calculator import load_deadlines
from office.decisions.library.acts import Act, describe_act
from office.decisions.library.doubts import load_doubts, load_unclear
from office.decisions.library.grounds import Audience, Grounds, load_grounds
from office.decisions.library.own_resolutions import official_sections
from office.decisions.library.review import load_passages
from office.decisions.library.sections import section_anchor
from office.decisions.library.texts import load_text
from office.decisions.record.life.issuers import is_district
from office.decisions.record.life.publication import publication_due
from office.decisions.record.life.queries import KEEP, Life, life_of, lives_of
from office.decisions.record.life.rules import (
    ACT_KINDS,
    LIBRARY,
    STAGES,
    STATUSES,
    Stage,
    enterable,
    latest_stage,
)
from office.decisions.record.life.tables import entered, links, own_readings, stages
from office.decisions.record.resolutions.articles import articles_of
from office.decisions.record.resolutions.effect import Effects
from office.decisions.record.resolutions.register import key_conditions
from office.decisions.record.resolutions.store import list_resolutions, path_of, without_article
from office.decisions.record.resolutions.tables import resolutions
from office.kit.acts import ActionSummary, get_action_summary
from office.kit.council.profile import module_on
from office.kit.database.records import Record, fetch_all, fetch_first
from office.kit.files.content import send_file
from office.kit.formats import to_iso_date
from office.kit.hooks import Slot
from office.kit.paging import Paginator
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.rights import actor_of, may
from office.kit.roles import RECORD_KEEPERS
from office.kit.shortcuts import or_404
from office.oversight.supervision.life.lists import issuer_choices, matching_keys
from office.oversight.supervision.life.marked_text import mark_text, section_statuses
from office.oversight.supervision.life.stages import Mark, as_amended, course_of, of_articles
from office.oversight.supervision.progress import StatusText
from office.oversight.supervision.store import load_statuses
from office.oversight.supervision.tables import supervisions
from office.papers.outgoing.operations import State
from office.sessions.documents.access import reader_of
from office.text.official.document import Official

TABLES = {entered: "resolution", stages: "stage", links: "relation", own_readings: "resolution"}
SHOWN = 30  # tasks of one article; its figure opens all


class TaskTally(Record, frozen=True):
    subject: str
    total: int
    done: int
    overdue: int

    @property
    def counts(self) -> list[int]:
        return [self.total, self.done, self.overdue]


class OriginalFile(Record, frozen=True):
    file: str
    file_name: str


def _tallies(connection: Connection, which: ColumnElement[bool], today: date) -> list[TaskTally]:
    if not module_on("tasks"):
        return []
    done, late = (
        func.count().filter(tasks.c.status == Status.DONE),
        func.count().filter(overdue(today)),
    )
    counted = select(
        tasks.c.subject, func.count().label("total"), done.label("done"), late.label("overdue")
    ).where(which)
    return fetch_all(connection, TaskTally, counted.group_by(tasks.c.subject))


def _summed(tallies: list[TaskTally]) -> dict[str, list[int]]:
    """Add up the counts of each resolution's articles, by the resolution's subject."""
    sums: dict[str, list[int]] = defaultdict(lambda: [0, 0, 0])
    for tally in tallies:
        key = without_article(tally.subject)
        sums[key] = [so_far + count for so_far, count in zip(sums[key], tally.counts, strict=True)]
    return sums


def _last_action(request: PageRequest) -> tuple[ActionSummary, str] | None:
    result = (
        (get_action_summary(request.db, request, table), noun) for table, noun in TABLES.items()
    )
    return next(((done, noun) for done, noun in result if done), None)


def _requested_day(request: PageRequest) -> tuple[date, UserError | None]:
    """Return the day in the query, or today together with the error if it cannot be read."""
    try:
        typed = to_iso_date(request.query.get("day", ""))
    except UserError as error:
        return request.today, error
    return date.fromisoformat(typed) if typed else request.today, None


def every(request: PageRequest) -> Response:
    day, refusal = _requested_day(request)
    keys = matching_keys(request.db, request.query, day)
    paginator = Paginator(request, len(keys))
    shown = paginator.slice(keys)
    effects = Effects(request.db, shown)
    tallies = _tallies(request.db, COUNTED & (tasks.c.source == Source.RESOLUTION), request.today)
    values: dict[str, Any] = {
        "listed": lives_of(request.db, effects, shown),
        "acts": {key: describe_act(effects, act, day) for key, act in effects.known.items()},
        "issuers": issuer_choices(request.db),
        "done": _last_action(request),
    }
    values |= {"paginator": paginator, "sums": _summed(tallies), "refusal": refusal}
    values |= {"statuses": STATUSES, "kinds": ACT_KINDS, "on": day, "today": request.today}
    values |= {"asked": request.query, "filtered": bool(request.query.keys() - {"done"})}
    values["asked_day"] = day != request.today
    values["may_publish"] = bool(keys) and request.user.may(RECORD_KEEPERS)
    return render(request, "life/every.html", list_link=list_link, **values)


def load_life(connection: Connection, key: str) -> tuple[Effects, Life]:
    effects = Effects(connection, [key])
    return effects, life_of(connection, effects, key)


def open_stages(life: Life, marks: Mapping[Stage, Mark]) -> list[Stage]:
    """Return the stages that may be entered or corrected: not those that the record knows."""
    possible = enterable(numbered=life.issued is not None, kept=bool(life.subject))
    return [stage for stage in possible if stage not in marks or marks[stage].id]


def index(request: PageRequest) -> Response:
    today = request.today
    effects, life = load_life(request.db, request.path["id"])
    done = _last_action(request)
    values = _relations(request.db, effects, life) | _text(request, effects, life)
    marks = course_of(request.db, life, reader_of(request))
    tallies = _tallies(request.db, of_articles(life), today) if life.subject else []
    examining = load_statuses(request.db, today, supervisions.c.resolution == life.key)
    publication = life.subject and publication_due(request.db, load_deadlines(request.db), life)
    enterable_now = open_stages(life, marks)
    marks = as_amended(marks, life, values["act"])
    days = {stage: mark.day for stage, mark in marks.items()}
    values |= {
        "life": life,
        "effects": effects,
        "marks": marks,
        "now_at": latest_stage(days, today),
    }
    values |= {"open": enterable_now, "stages": STAGES, "today": today, "done": done}
    values |= {"may_keep": may(actor_of(request), KEEP, None), "sums": _summed(tallies)}
    annulled = life.issued and life.issued.state == State.ANNULLED
    owed = life.subject and not annulled and Stage.PUBLISHED not in marks
    values["dues"] = [publication] if publication and owed else []
    shown = examining if module_on("supervision") else []
    values["supervisions"] = [StatusText(request.user.language, status) for status in shown]
    has_tasks = life.subject and life.issued
    values["sections"] = load_sections(request, Slot.RESOLUTION, life.subject) if has_tasks else []
    values["act_sections"] = (
        load_sections(request, Slot.ACT, f"act:{life.key}") if life.issued else []
    )
    return render(request, "life/front.html", list_link=list_link, **values)


def _relations(connection: Connection, effects: Effects, life: Life) -> dict[str, Any]:
    made = effects.made_by(life.key, proposed=True)
    # A session's relation cannot name an issuer. A link that does takes its place.
    chosen = {(relation.kind, relation.name) for relation in made if relation.target}
    made = [
        relation
        for relation in made
        if relation.to or not relation.recorded or (relation.kind, relation.name) not in chosen
    ]
    upon = [*effects.acting_on(life.key), *effects.ambiguous_for(life.key)]
    dates = effects.dates_of(life.key)
    ids = [relation.id for relation in (*made, *upon, *dates) if not relation.recorded]
    return {"made": made, "upon": upon, "dates": dates, "passages": load_passages(connection, ids)}


def _text(request: PageRequest, effects: Effects, life: Life) -> dict[str, Any]:
    """Return the page's values for an act's text and status. A draft or proposal has neither."""
    if not life.issued:
        return {
            "act": None,
            "refusal": None,
            "row": None,
            "original": None,
            "marked": {},
            "grounds": None,
        }
    day, refusal = _requested_day(request)
    act = describe_act(effects, life.issued, day)
    values: dict[str, Any] = {"act": act, "refusal": refusal, "row": None, "original": None}
    values["has_read_end"] = False
    values["of_district"] = life.issued.normative and is_district(act.issuer, life.issued.day)
    if life.subject:
        row = list_resolutions(request.db, resolutions.c.id == life.id)[0]
        sections = official_sections(convert(row.locked, Official)) if row.locked else []
        read = select(*own_readings.c["expires", "period_end"]).filter_by(id=life.id)
        values |= {"row": row, "work": path_of(row.session, row.item)}
        values["has_read_end"] = any(request.db.execute(read).first() or ())
    else:
        sections = load_text(request.db, life.key)
        values["original"] = file_of(request.db, life.key)
    if life.issued.doubted or not life.issued.checked:
        values["doubts"] = load_doubts(request.db, life.key)
        values["unclear"] = load_unclear(request.db, life.key)
    values |= {"asked_day": day != request.today, "grounds": _grounds(request, act)}
    values["section_statuses"] = section_statuses(act, sections)
    return values | {"marked": mark_text(act, sections)}


def _grounds(request: PageRequest, act: Act) -> Grounds | None:
    """Return the evidence for an act's legal status, or None unless the query asks for it."""
    if "grounds" not in request.query:
        return None
    day = "" if act.on == request.today else f"?day={act.on}"
    audience = Audience(
        request.user.language,
        lambda key, ground: f"{LIBRARY}/{key}{day}#{section_anchor(ground.section)}",
    )
    return load_grounds(request.db, act, request.query["grounds"], audience)


def file_of(connection: Connection, key: str) -> OriginalFile | None:
    query = select(*entered.c["file", "file_name"]).where(entered.c.file.is_not(None))
    return fetch_first(connection, OriginalFile, query.where(key_conditions([key])[0]))


def original(request: PageRequest) -> Response:
    file = or_404(file_of(request.db, request.path["id"]))
    return send_file(request, file.file, file.file_name.rpartition("/")[2])


def articles(request: PageRequest) -> Response:
    today = request.today
    _, life = load_life(request.db, request.path["id"])
    if not (life.subject and module_on("tasks")):
        return request.redirect(life.path)
    words = articles_of(request.db, life.id)
    tallies = _tallies(request.db, of_articles(life), today)
    rows = {tally.subject: _first_tasks(request.db, tally.subject, today) for tally in tallies}
    own = {f"{life.subject}:{number}": (number, lines) for number, lines in words.items()}
    # An article may have lost its number since, when the text was returned and changed.
    own |= {entry: (entry[len(life.subject) + 1 :], []) for entry in rows if entry not in own}
    sums = _summed(tallies) | {tally.subject: tally.counts for tally in tallies}
    values = {"life": life, "articles": own, "rows": rows, "sums": sums, "today": today}
    values["standing"] = not life.issued or life.issued.state == State.ISSUED
    return render(request, "life/articles.html", 200, list_link=list_link, **values)


def _first_tasks(connection: Connection, subject: str, today: date) -> list[Task]:
    """Return the first tasks of an article, the overdue ones first."""
    query = TASKS.filter_by(subject=subject).where(COUNTED)
    first = query.order_by(overdue(today).desc(), tasks.c.due, tasks.c.id).limit(SHOWN)
    return fetch_all(connection, Task, first)
