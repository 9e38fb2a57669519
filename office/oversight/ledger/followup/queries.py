"""Chooses what a report covers, and finds its copy in a session's dossier.

The report tells a session what became of earlier promises, of owed written answers and of
supervisions' conclusions.
"""

from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, func, select

from hub.meeting.kinds import Mark
from hub.meeting.sitting.schedule import Schedule
from office.casework.tasks.rules import OPEN
from office.kit.database.records import Record, fetch_all, fetch_first
from office.oversight.ledger.followup.tables import filings
from office.oversight.ledger.supervisions import SupervisionOutcome, list_supervisions
from office.oversight.ledger.tables import AskedQuestion, questions
from office.oversight.ledger.verdicts import JudgedPromise, judged_promises
from office.sessions.documents.rules import State
from office.sessions.documents.tables import documents, renditions, versions


class FollowUpReport(NamedTuple):
    promises: list[JudgedPromise]
    answers: list[AskedQuestion]  # the questions that are still owed a written answer
    conclusions: list[SupervisionOutcome]
    session: int = 0  # the one that its title names

    @property
    def counts(self) -> dict[str, int]:
        return {
            "promises": len(self.promises),
            "answers": len(self.answers),
            "conclusions": len(self.conclusions),
        }

    @property
    def is_empty(self) -> bool:
        return not any(self.counts.values())


def ledger_report(connection: Connection, today: date, session: int = 0) -> FollowUpReport:
    """Return everything, or only what was promised and asked in one session."""
    owed = select(questions).where(questions.c.owed_by.is_not(None))
    rows = fetch_all(connection, AskedQuestion, owed.order_by(questions.c.owed_by, questions.c.id))
    answers = [row for row in rows if session in (0, row.session)]
    supervisions = [] if session else list_supervisions(connection)
    # Tasks still count after their conclusion's number is annulled.
    conclusions = [entry for entry in supervisions if entry.row.day or entry.tasks]
    return FollowUpReport(
        judged_promises(connection, today, session), answers, conclusions, session
    )


def held_before(schedule: Schedule, session: int) -> list[int]:
    """Return the meetings held before a session, the latest first. A rehearsal does not count."""
    outline = schedule.outlines[session]
    start = schedule.latest_first.index(session) + 1 if outline.begun else 0
    return [
        number
        for number in schedule.latest_first[start:]
        if schedule.outlines[number].begun and schedule.outlines[number].mark is not Mark.REHEARSAL
    ]


def session_report(
    connection: Connection, today: date, schedule: Schedule, session: int
) -> FollowUpReport:
    """Return the report to a session.

    It has the promises of the last questioning, the answers still owed, and the earlier promises
    and conclusions that were not yet settled when that questioning began.
    """
    earlier = held_before(schedule, session)
    whole = ledger_report(connection, today)
    last, since = _last_questioning(
        connection, [number for number in earlier if number in schedule.plenary]
    )
    promises = [
        judged
        for judged in whole.promises
        if judged.promise.session in earlier
        and (judged.promise.session == last or (judged.judgement.kept_on or date.max) >= since)
    ]
    answers = [row for row in whole.answers if row.session in earlier]
    conclusions = [entry for entry in whole.conclusions if _settled_on(entry) >= since]
    return FollowUpReport(promises, answers, conclusions, last)


def _last_questioning(connection: Connection, sessions: list[int]) -> tuple[int, date]:
    """Return the first of these sessions in which a question was heard, and that day."""
    heard = select(questions.c.session, func.min(questions.c.day)).where(questions.c.heard)
    days = dict(connection.execute(heard.group_by(questions.c.session)).all())
    return next(((number, days[number]) for number in sessions if number in days), (0, date.min))


def _settled_on(supervision: SupervisionOutcome) -> date:
    """Return the day on which a conclusion was settled, or `date.max` while it is not.

    One with no task, or with a task that was not implemented, is settled when its supervision
    closes.
    """
    row, _, tasks = supervision
    if any(task.status in OPEN or task.disputed for task in tasks):
        return date.max
    closed: date = row.closed_on or date.max
    days = [task.done or closed for task in tasks] or [closed]
    days.append(row.day or date.min)
    return max(days)


class FiledReport(Record, frozen=True):
    fingerprint: str
    document: int
    item: str


def last_filing(connection: Connection, session: int) -> FiledReport | None:
    """Return the newest copy in a session's dossiers that is neither withdrawn nor erased."""
    query = (
        select(filings.c.fingerprint, versions.c.document, documents.c.item)
        .select_from(versions.join(documents).join(renditions))
        .join(filings, filings.c.rendition == versions.c.rendition)
        .where(documents.c.session == session)
        .where(versions.c.state != State.WITHDRAWN, renditions.c.state != "erased")
    )
    return fetch_first(connection, FiledReport, query.order_by(versions.c.id.desc()))
