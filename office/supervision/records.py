"""Reads supervisions with how far each is, in a few queries however many they are."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.meeting.base import Refused
from office.deadlines.counting import Deadlines
from office.kit.derived_columns import blank
from office.outgoing.flow import UNISSUED
from office.outgoing.tables import outgoing
from office.supervision.rules import Kind, Standing, Tally, conclusion_subject, outline_subject
from office.supervision.tables import bodies, members, papers, supervisions
from office.supervision.visits.tally import visits_made
from office.tasks.giving.sheet import State
from office.tasks.giving.tables import drafts
from office.tasks.records import COUNTED, IS_OPEN
from office.tasks.rules import ReportState, Status
from office.tasks.tables import reports, tasks

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
    from datetime import date

    from sqlalchemy import ColumnElement, Connection, Row, RowMapping

    from office.kit.changes import Change

MOST = 300  # supervisions on one page
# A report counts as handed in while it waits to be read.
_WAITING = select(reports.c.id).where(
    reports.c.task == tasks.c.id,
    reports.c.body == tasks.c.body,
    reports.c.state == ReportState.SENT,
    reports.c.claim == Status.DONE,
)
HANDED_IN = (tasks.c.status == Status.DONE) | _WAITING.exists()
_PAPERS = select(papers, *outgoing.c["state", "reason", "pdf", "docx"]).outerjoin(outgoing)


def standings(connection: Connection, today: date, *which: ColumnElement[bool]) -> list[Standing]:
    found = select(supervisions).where(*which).order_by(*supervisions.c["first_day", "id"])
    rows = {one["id"]: one for one in connection.execute(found.limit(MOST)).mappings()}
    if not rows:
        return []
    known: dict[int, dict[str, Any]] = defaultdict(dict)
    for name, by_id in _figures(connection, list(rows), today).items():
        for id, value in by_id.items():
            known[id][name] = value
    deadlines = Deadlines(connection)
    by = {id: deadlines.before("supervision_notice", rows[id]["first_day"]).day for id in rows}
    return [Standing(row=rows[id], today=today, notice_by=by[id], **known[id]) for id in rows]


def standing_of(connection: Connection, today: date, id: int) -> Standing:
    return standings(connection, today, supervisions.c.id == id)[0]


def _figures(connection: Connection, ids: list[int], today: date) -> dict[str, Mapping[int, Any]]:
    sizes = select(members.c.supervision, func.count()).where(members.c.supervision.in_(ids))
    issued: dict[int, dict[str, date]] = defaultdict(dict)
    signing: dict[int, frozenset[str]] = defaultdict(frozenset)
    states = _PAPERS.with_only_columns(*papers.c["supervision", "kind", "day"], outgoing.c.state)
    for one in connection.execute(states.where(papers.c.supervision.in_(ids))):
        if one.day:
            issued[one.supervision][one.kind] = one.day
        elif one.state in UNISSUED:
            signing[one.supervision] |= {one.kind}
    outlines = {outline_subject(id): id for id in ids}
    conclusions = {conclusion_subject(id): id for id in ids}
    return {
        "people": dict(map(tuple, connection.execute(sizes.group_by(members.c.supervision)))),
        "held": _held(connection, conclusions),
        "issued": issued,
        "signing": signing,
        "answers": _tallies(connection, outlines, HANDED_IN, today),
        "visits": visits_made(connection, ids, today),
        "tasks": _tallies(connection, conclusions, tasks.c.status == Status.DONE, today),
    }


def _held(connection: Connection, subjects: dict[str, int]) -> dict[int, int]:
    own = drafts.c.subject.in_(subjects), drafts.c.state == State.OPEN
    counted = select(drafts.c.subject, func.count()).where(*own).group_by(drafts.c.subject)
    return {subjects[subject]: count for subject, count in connection.execute(counted)}


def _tallies(
    connection: Connection, subjects: dict[str, int], done: ColumnElement[bool], today: date
) -> dict[int, Tally]:
    count, owed = func.count(), IS_OPEN & ~done
    late = count.filter(owed & (tasks.c.due < today))
    counted = select(tasks.c.subject, count.filter(done), count, count.filter(owed), late)
    own = counted.where(tasks.c.subject.in_(subjects), COUNTED).group_by(tasks.c.subject)
    return {subjects[subject]: Tally(*figures) for subject, *figures in connection.execute(own)}


def read(connection: Connection, id: int) -> RowMapping:
    return connection.execute(select(supervisions).filter_by(id=id)).mappings().one()


def bodies_of(connection: Connection, id: int) -> Sequence[RowMapping]:
    found = select(bodies).filter_by(supervision=id).order_by(bodies.c.id)
    return connection.execute(found).mappings().all()


def papers_of(connection: Connection, id: int) -> dict[str, Row[Any]]:
    """Return the papers that were begun, each with the state of its last edition."""
    return {one.kind: one for one in connection.execute(_PAPERS.where(papers.c.supervision == id))}


def is_locked(paper: Row[Any] | None) -> bool:
    return paper is not None and bool(paper.day or paper.state in UNISSUED)


def set_paper(c: Change, id: int, kind: Kind, **values: Any) -> None:
    if found := c.connection.scalar(select(papers.c.id).filter_by(supervision=id, kind=kind)):
        c.update(papers, found, **values)
    else:
        c.insert(papers, **blank(papers) | {"kind": kind} | values, supervision=id)


def check_open(row: Mapping[Any, Any]) -> None:
    if row["closed_on"]:
        raise Refused("supervision.is_closed")
