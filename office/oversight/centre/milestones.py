"""Records the original deadlines and closing days that their own modules do not keep.

They are read from the change log and from the sessions' journals.

The command centre needs them to judge whether work was on time. They go into the table `days`,
where `subject` is a table's name or a kind of session document, and `item` is a row of that table
or a session's number.
"""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import Any

from sqlalchemy import Connection, Engine, Table, bindparam, func, select

from db.engine import read_only_engine, write
from db.summaries import read_outline_rows, read_summaries
from hub.clock import localtime
from hub.meeting.kinds import Mark
from hub.meeting.state.meeting import Meeting
from hub.record.sketch import sketch_in
from office.casework.letters.rules import State as LetterState
from office.casework.letters.tables import letters
from office.council.deadlines.calculator import load_deadlines
from office.kit.database.rows import Values, decode
from office.kit.database.tables import changed_rows, changes
from office.kit.jobs import Job, JobKind
from office.oversight.centre.rules import StoredDeadline
from office.oversight.centre.tables import days
from office.oversight.centre.work_kinds import PAPERS, VERIFICATIONS
from office.papers.incoming.tables import State as PaperState
from office.papers.incoming.tables import incoming
from office.planning.convening.rules import events_of
from office.planning.convening.session_deadlines import documents_due
from office.sessions.documents.tables import documents


def remember(office: Engine, live: Engine) -> None:
    """Bring the table `days` up to date.

    It reads without the write lock, since the first run goes through years.
    """
    with office.connect() as connection, live.connect() as journals:
        rows = [*_from_log(connection, letters), *_from_log(connection, incoming)]
        rows += _of_sessions(connection, journals)
    if rows:
        same = days.c.subject == bindparam("subject"), days.c.item == bindparam("item")
        with write(office) as connection:
            connection.execute(days.delete().where(*same), rows)
            connection.execute(days.insert(), rows)


def _from_log(connection: Connection, table: Table) -> list[Values]:
    """Return the rows of `days` for those rows of a table that have changed since the last run."""
    seen = connection.scalar(select(func.max(days.c.seen)).filter_by(subject=table.name)) or 0
    logged = select(changed_rows, changes.c.at).join(changes).where(changed_rows.c.change > seen)
    logged = logged.where(changed_rows.c.table_name == table.name, changed_rows.c.after != "")
    result: dict[int, StoredDeadline] = {}
    for row in connection.execute(logged.order_by(*changed_rows.primary_key)):
        item, seen, day = int(row.row_id), row.change, localtime(row.at).date()
        stored_deadline = result.get(item) or (
            _load_deadline(connection, table.name, item) if row.before else None
        )
        before, after = (entry and decode(table, entry) for entry in (row.before, row.after))
        follow = _of_letter if table is letters else _of_paper
        result[item] = follow(stored_deadline or StoredDeadline(), before, after, day)
    return [_row(table.name, item, kept, seen) for item, kept in result.items()]


def _of_letter(stored_deadline: StoredDeadline, _: Any, after: Any, day: date) -> StoredDeadline:
    """Follow a letter's deadline while it is with the office. A body's is kept in its steps."""
    is_with_office = after["state"] == LetterState.RECEIVED
    return stored_deadline.with_deadline(after["due"], day) if is_with_office else stored_deadline


def _of_paper(known: StoredDeadline, before: Any, after: Any, day: date) -> StoredDeadline:
    """Follow an incoming paper's deadline, and the day on which it was done."""
    stored_deadline = known.with_deadline(after["due"], day)
    if after["state"] != PaperState.DONE:
        return stored_deadline._replace(done_on=None)
    return (
        stored_deadline._replace(done_on=day)
        if before and before["state"] != PaperState.DONE
        else stored_deadline
    )


def _of_sessions(connection: Connection, journals: Connection) -> Iterator[Values]:
    """Yield the rows of `days` that have changed for sessions with documents.

    Deadlines follow the plan and the settings until the session opens, and then stay.
    """
    filed = set(connection.scalars(select(documents.c.session).distinct()))
    for session, glance in read_summaries(journals).items() if filed else ():
        known = {
            value: _load_deadline(connection, value, session) for value in (PAPERS, VERIFICATIONS)
        }
        dues = {subject: kept.first_due for subject, kept in known.items() if kept}
        if session in filed and (not dues or glance.stage_event == "SessionPlanned"):
            dues = _deadlines(connection, journals, session)
        closed = localtime(glance.at).date() if glance.stage_event == "SessionClosed" else None
        for subject, due in dues.items():
            if (stored_deadline := StoredDeadline(due, None, closed)) != known[subject]:
                yield _row(subject, session, stored_deadline)


def _opening(meeting: Meeting) -> date | None:
    """Return the first day of one of the council's real sessions, else None."""
    if meeting.deleted or meeting.host or meeting.mark is Mark.REHEARSAL:
        return None
    events = events_of(meeting)
    return events[0].day if events else None


def _deadlines(
    connection: Connection, journals: Connection, session: int
) -> dict[str, date | None]:
    """Return when a session's papers and verification reports are due, by subject.

    Both are None for a meeting that is no real session of the council, or has no day yet.
    """
    meeting = sketch_in(read_outline_rows(journals, session))
    if meeting is None or (opening := _opening(meeting)) is None:
        return dict.fromkeys((PAPERS, VERIFICATIONS))
    return {
        PAPERS: documents_due(connection, meeting, opening).day,
        VERIFICATIONS: load_deadlines(connection).before("verification_report", opening).day,
    }


def _load_deadline(connection: Connection, subject: str, item: int) -> StoredDeadline | None:
    query = select(*days.c[StoredDeadline._fields]).filter_by(subject=subject, item=item)
    row = connection.execute(query).first()
    return StoredDeadline(*row) if row else None


def _row(subject: str, item: int, stored_deadline: StoredDeadline, seen: int = 0) -> Values:
    return {"subject": subject, "item": item, "seen": seen, **stored_deadline._asdict()}


def _run(job: Job) -> None:
    live = read_only_engine(job.settings.data_dir, job.settings.database_url)
    try:
        remember(job.office, live)
    finally:
        live.dispose()


REMEMBER = JobKind("centre.remembering", _run, every=timedelta(minutes=1))
