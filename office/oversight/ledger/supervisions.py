"""Reads supervisions with their resolution, conclusion and tasks."""

from collections import defaultdict
from datetime import date
from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, select

from office.decisions.record.life.queries import Life
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all
from office.oversight.ledger.rules import Work
from office.oversight.ledger.work import work_for
from office.oversight.supervision.rules import Kind, conclusion_subject
from office.oversight.supervision.store import resolutions_by_key
from office.oversight.supervision.tables import Supervision, papers, supervisions

CONCLUDED = (papers.c.kind == Kind.CONCLUSION) & papers.c.day.is_not(None)


class SupervisionWithConclusion(Supervision, frozen=True):
    notation: str | None
    day: date | None
    fixed: str | None


class SupervisionOutcome(NamedTuple):
    """A supervision with the resolution and the tasks that came of it."""

    row: SupervisionWithConclusion
    resolution: Life | None
    tasks: list[Work]


def list_supervisions(
    connection: Connection, *which: ColumnElement[bool], limit: int | None = None
) -> list[SupervisionOutcome]:
    """Return open supervisions before closed ones, each with the latest conclusion first."""
    query = (
        select(supervisions, *papers.c["notation", "day", "fixed"])
        .outerjoin(papers, (papers.c.supervision == supervisions.c.id) & CONCLUDED)
        .where(in_workspace(supervisions), *which)
        .order_by(
            supervisions.c.closed_on.is_not(None),
            papers.c.day.desc().nulls_last(),
            supervisions.c.id,
        )
    )
    rows = fetch_all(connection, SupervisionWithConclusion, query.limit(limit))
    resolutions = resolutions_by_key(connection) if any(row.resolution for row in rows) else {}
    tasks = defaultdict(list)
    for task in work_for(connection, [conclusion_subject(row.id) for row in rows]):
        tasks[task.subject].append(task)
    return [
        SupervisionOutcome(
            row, resolutions.get(row.resolution or ""), tasks[conclusion_subject(row.id)]
        )
        for row in rows
    ]
