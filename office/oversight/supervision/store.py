"""Reads supervisions with how far each is, in a few queries however many they are.

A subject is the key of the source of tasks: `outline:<id>` for the bodies' reports, and
`conclusion:<id>` for the demands of the final paper.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any, TypedDict, Unpack

from msgspec import Struct, convert
from sqlalchemy import (
    ColumnElement,
    Connection,
    Select,
    Text,
    bindparam,
    cast,
    exists,
    func,
    select,
)

from hub.errors import UserError
from office.casework.tasks.giving.sheet import State
from office.casework.tasks.giving.tables import drafts
from office.casework.tasks.rules import ReportState, Status
from office.casework.tasks.store import COUNTED, IS_OPEN, overdue
from office.casework.tasks.tables import reports, tasks
from office.council.deadlines.calculator import entered_before_upgrade, load_deadlines
from office.decisions.record.life.queries import Life, lives_of
from office.decisions.record.resolutions.effect import Effects
from office.kit.changes import Change
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_all, fetch_first, fetch_one
from office.kit.derived_columns import empty_text_values
from office.oversight.supervision.rules import (
    Kind,
    SupervisionStatus,
    Tally,
    conclusion_subject,
    outline_subject,
    paper_subject,
)
from office.oversight.supervision.tables import (
    SupervisedBody,
    Supervision,
    SupervisionPaper,
    bodies,
    members,
    papers,
    supervisions,
)
from office.oversight.supervision.time_limits import announced_on, notice_due, too_little_time
from office.oversight.supervision.visits.tally import visits_made
from office.papers.outgoing.operations import UNISSUED
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.tables import texts

MOST = 300  # supervisions on one page
# A report counts as handed in while it waits to be read.
_WAITING = select(reports.c.id).where(
    reports.c.task == tasks.c.id,
    reports.c.body == tasks.c.body,
    reports.c.state == ReportState.SENT,
    reports.c.claim == Status.DONE,
)
_DONE = tasks.c.status == Status.DONE
HANDED_IN = _DONE | _WAITING.exists()
_OTHER = tasks.alias()
_REPLACED = exists().where(
    _OTHER.c.subject == tasks.c.subject,
    _OTHER.c.body == tasks.c.body,
    (_OTHER.c.id > tasks.c.id) | (_OTHER.c.status != Status.WITHDRAWN),
)
_SUPERVISED = exists().where(
    tasks.c.subject == "outline:" + cast(bodies.c.supervision, Text), bodies.c.body == tasks.c.body
)
# A supervised body whose task was withdrawn has still not reported.
ASKED = COUNTED | (_SUPERVISED & ~_REPLACED)
_PAPERS = select(papers, *outgoing.c["state", "reason"]).outerjoin(outgoing)
_IDS = bindparam("ids", expanding=True, type_=supervisions.c.id.type)
_STATES = _PAPERS.with_only_columns(
    *papers.c["supervision", "kind", "day"], outgoing.c.state
).where(papers.c.supervision.in_(_IDS))
_SIZES = (
    select(members.c.supervision, func.count())
    .where(members.c.supervision.in_(_IDS))
    .group_by(members.c.supervision)
)


class PaperRecord(Struct, frozen=True):
    """A paper that was submitted for signing or has a typed number.

    `fixed` has its words as they went out. `state` and `reason` come from its row in the outgoing
    register.
    """

    supervision: int
    kind: Kind
    fixed: str
    outgoing: int | None
    notation: str
    day: date | None
    state: str | None
    reason: str | None

    @property
    def is_typed(self) -> bool:
        return self.day is not None and self.outgoing is None


def load_statuses(
    connection: Connection, today: date, *which: ColumnElement[bool]
) -> list[SupervisionStatus]:
    query = select(supervisions).where(*which).order_by(*supervisions.c["first_day", "id"])
    loaded = {
        supervision.id: supervision
        for supervision in fetch_all(connection, Supervision, query.limit(MOST))
    }
    if not loaded:
        return []
    known: dict[int, dict[str, Any]] = defaultdict(dict)
    for name, by_id in _figures(connection, list(loaded), today).items():
        for id, value in by_id.items():
            known[id][name] = value
    deadlines, older = load_deadlines(connection), entered_before_upgrade(connection, supervisions)
    by = {id: notice_due(deadlines, loaded[id], predates_upgrade=id in older).day for id in loaded}
    return [
        SupervisionStatus(supervision=loaded[id], today=today, notice_by=by[id], **known[id])
        for id in loaded
    ]


def load_status(connection: Connection, today: date, id: int) -> SupervisionStatus:
    return load_statuses(connection, today, supervisions.c.id == id)[0]


def short_notice(
    connection: Connection, status: SupervisionStatus, language: str
) -> UserError | None:
    """Return an error if the notice, as issued or issued today, gives too little time."""
    announced = announced_on(status.supervision, status.issued, status.today)
    return too_little_time(
        load_deadlines(connection),
        status.supervision.kind,
        status.supervision.answers_due,
        announced,
        language,
    )


def _figures(connection: Connection, ids: list[int], today: date) -> dict[str, Mapping[int, Any]]:
    """Return each counted field of `SupervisionStatus`, with its value by supervision."""
    issued: dict[int, dict[str, date]] = defaultdict(dict)
    signing: dict[int, frozenset[str]] = defaultdict(frozenset)
    for row in connection.execute(_STATES, {"ids": ids}):
        if row.day:
            issued[row.supervision][row.kind] = row.day
        elif row.state in UNISSUED:
            signing[row.supervision] |= {row.kind}
    outlines = {outline_subject(id): id for id in ids}
    conclusions = {conclusion_subject(id): id for id in ids}
    return {
        "people": dict(connection.execute(_SIZES, {"ids": ids}).all()),
        "held": _count_held_drafts(connection, conclusions),
        "issued": issued,
        "signing": signing,
        "answers": _tallies(connection, outlines, HANDED_IN, today),
        "visits": visits_made(connection, ids, today),
        "tasks": _tallies(connection, conclusions, _DONE, today),
    }


def _count_held_drafts(connection: Connection, subjects: dict[str, int]) -> dict[int, int]:
    own = drafts.c.subject.in_(subjects), drafts.c.state == State.OPEN
    counted = select(drafts.c.subject, func.count()).where(*own).group_by(drafts.c.subject)
    return {subjects[subject]: count for subject, count in connection.execute(counted)}


@cached_sql
def _by_subject(
    subjects: tuple[str, ...], done: ColumnElement[bool], today: date
) -> Select[*tuple[Any, ...]]:
    count, owed = func.count(), IS_OPEN & ~done
    late = count.filter(owed & overdue(today))
    counted = select(tasks.c.subject, count.filter(done), count, count.filter(owed), late)
    return counted.where(tasks.c.subject.in_(subjects), ASKED).group_by(tasks.c.subject)


def _tallies(
    connection: Connection, subjects: dict[str, int], done: ColumnElement[bool], today: date
) -> dict[int, Tally]:
    """Count the tasks of some subjects. `subjects` gives the supervision of each."""
    rows = connection.execute(_by_subject(tuple(subjects), done, today))
    return {subjects[subject]: Tally(*figures) for subject, *figures in rows}


def load_supervision(connection: Connection, id: int) -> Supervision:
    return fetch_one(connection, Supervision, select(supervisions).filter_by(id=id))


def resolutions_by_key(connection: Connection, chosen: str = "") -> dict[str, Life]:
    """Return the resolutions that a supervision can name. A state secret is not among them.

    Imported acts are too many to offer: one is here if it was `chosen` or is supervised already.
    """
    supervised = connection.scalars(select(supervisions.c.resolution).distinct())
    keys = {key for key in (chosen, *supervised) if key}
    lives = lives_of(connection, Effects(connection))
    if keys := keys - {life.key for life in lives}:
        lives += lives_of(connection, Effects(connection, keys), keys)
    return {life.key: life for life in lives}


def bodies_of(connection: Connection, id: int) -> Sequence[SupervisedBody]:
    query = select(bodies).filter_by(supervision=id).order_by(bodies.c.id)
    return fetch_all(connection, SupervisedBody, query)


def papers_of(connection: Connection, id: int) -> dict[str, PaperRecord]:
    rows = connection.execute(_PAPERS.where(papers.c.supervision == id))
    return {row.kind: convert(row._mapping, PaperRecord) for row in rows}


def find_paper(connection: Connection, edition: int) -> SupervisionPaper | None:
    """Return the supervision's paper that went out as this outgoing paper, if there is one."""
    return fetch_first(connection, SupervisionPaper, select(papers).filter_by(outgoing=edition))


def written_kinds(connection: Connection, id: int) -> frozenset[Kind]:
    """Return the papers whose text somebody has typed or uploaded."""
    kinds = {paper_subject(id, kind): kind for kind in Kind}
    written = texts.c.subject.in_(kinds), (texts.c.text != "") | (texts.c.upload != "")
    subjects = connection.scalars(select(texts.c.subject).where(*written))
    return frozenset(kinds[subject] for subject in subjects)


def is_locked(paper: PaperRecord | None) -> bool:
    return paper is not None and bool(paper.day or paper.state in UNISSUED)


class PaperColumns(TypedDict, total=False):
    fixed: str
    outgoing: int | None
    notation: str
    day: date | None


def set_paper(tx: Change, id: int, kind: Kind, **values: Unpack[PaperColumns]) -> None:
    if result := tx.connection.scalar(select(papers.c.id).filter_by(supervision=id, kind=kind)):
        tx.update(papers, result, **values)
    else:
        tx.insert(papers, **{**empty_text_values(papers), **values, "kind": kind}, supervision=id)


def check_open(supervision: Supervision) -> None:
    if supervision.closed_on:
        raise UserError("supervision.is_closed")
