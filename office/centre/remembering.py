"""Keeps the days that a figure needs and its module does not: from the log and the journal."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any

from sqlalchemy import bindparam, func, select

from db.engine import reading_engine, write
from db.glances import glances, telling
from hub.clock import hall_time
from hub.meeting.kinds import Mark
from hub.record.sketch import sketch_in
from office.centre.rules import Kept
from office.centre.tables import days
from office.centre.works import PAPERS, VERIFICATIONS
from office.convening.records import customs_of
from office.convening.rules import events_of
from office.deadlines.counting import Deadlines
from office.documents.tables import documents
from office.incoming.tables import State as PaperState
from office.incoming.tables import incoming
from office.kit.database.rows import decode
from office.kit.database.tables import changed_rows, changes
from office.kit.jobs import Job, JobKind
from office.letters.rules import State as LetterState
from office.letters.tables import letters

if TYPE_CHECKING:
    from collections.abc import Iterator
    from datetime import date

    from sqlalchemy import Connection, Engine, Table

    from hub.web.visit import Site

Rows = list[dict[str, Any]]


def remember(office: Engine, live: Engine) -> None:
    """Read without the write lock: the first run goes through years."""
    with office.connect() as connection, live.connect() as journals:
        rows = [*_from_log(connection, letters), *_from_log(connection, incoming)]
        rows += _of_sessions(connection, journals)
    if rows:
        same = days.c.subject == bindparam("subject"), days.c.item == bindparam("item")
        with write(office) as connection:
            connection.execute(days.delete().where(*same), rows)
            connection.execute(days.insert(), rows)


def _from_log(connection: Connection, table: Table) -> Rows:
    seen = connection.scalar(select(func.max(days.c.seen)).filter_by(subject=table.name)) or 0
    logged = select(changed_rows, changes.c.at).join(changes).where(changed_rows.c.change > seen)
    logged = logged.where(changed_rows.c.table_name == table.name, changed_rows.c.after != "")
    found: dict[int, Kept] = {}
    for row in connection.execute(logged.order_by(*changed_rows.primary_key)):
        item, seen, day = int(row.row_id), row.change, hall_time(row.at).date()
        known = found.get(item) or (_kept(connection, table.name, item) if row.before else None)
        before, after = (it and decode(table, it) for it in (row.before, row.after))
        follow = _of_letter if table is letters else _of_paper
        found[item] = follow(known or Kept(), before, after, day)
    return [_row(table.name, item, kept, seen) for item, kept in found.items()]


def _of_letter(known: Kept, _: Any, after: Any, day: date) -> Kept:
    """Only the office's own limit is lost: a body's stands in the letter's steps."""
    ours = after["state"] == LetterState.RECEIVED
    return known.with_deadline(after["due"], day) if ours else known


def _of_paper(known: Kept, before: Any, after: Any, day: date) -> Kept:
    kept = known.with_deadline(after["due"], day)
    if after["state"] != PaperState.DONE:
        return kept._replace(done_on=None)
    return kept._replace(done_on=day) if before and before["state"] != PaperState.DONE else kept


def _of_sessions(connection: Connection, journals: Connection) -> Iterator[dict[str, Any]]:
    """Deadlines follow the plan and the settings until the session opens, and then stay."""
    filed = set(connection.scalars(select(documents.c.session).distinct()))
    for session, glance in glances(journals).items() if filed else ():
        known = {it: _kept(connection, it, session) for it in (PAPERS, VERIFICATIONS)}
        dues = {subject: kept.first_due for subject, kept in known.items() if kept}
        if session in filed and (not dues or glance.turned == "SessionPlanned"):
            dues = _deadlines(connection, _opening(journals, session))
        closed = hall_time(glance.at).date() if glance.turned == "SessionClosed" else None
        for subject, due in dues.items():
            if (kept := Kept(due, None, closed)) != known[subject]:
                yield _row(subject, session, kept)


def _opening(journals: Connection, session: int) -> date | None:
    meeting = sketch_in(telling(journals, session))
    events = events_of(meeting) if meeting and meeting.mark is not Mark.REHEARSAL else ()
    return events[0].day if events else None


def _deadlines(connection: Connection, opening: date | None) -> dict[str, date | None]:
    if opening is None:
        return dict.fromkeys((PAPERS, VERIFICATIONS))
    return {
        PAPERS: opening - timedelta(days=customs_of(connection).document_days),
        VERIFICATIONS: Deadlines(connection).before("verification_report", opening).day,
    }


def _kept(connection: Connection, subject: str, item: int) -> Kept | None:
    found = select(*days.c[Kept._fields]).filter_by(subject=subject, item=item)
    row = connection.execute(found).first()
    return Kept(*row) if row else None


def _row(subject: str, item: int, kept: Kept, seen: int = 0) -> dict[str, Any]:
    return {"subject": subject, "item": item, "seen": seen, **kept._asdict()}


def _run(job: Job) -> None:
    live = reading_engine(job.settings.data_dir, job.settings.database_url)
    try:
        remember(job.office, live)
    finally:
        live.dispose()


def remember_demo(site: Site) -> None:
    remember(site.office, site.doors.engine)


REMEMBER = JobKind("centre.remembering", _run, every=timedelta(minutes=1))
