"""Counts the four shared totals, for the page that shows them and the job that sends them."""

from datetime import date

from sqlalchemy import Connection, Engine

from db.summaries import read_outline_rows
from hub.meeting.kinds import Mark
from hub.meeting.sitting.outline import outline_of
from hub.meeting.state.meeting import Meeting
from hub.record.sketch import council_journals, sketch_in
from hub.settings import Settings
from office.kit.database.live import read_live
from office.oversight.centre.figures import Figures
from office.oversight.centre.periods import YEAR, Period
from office.oversight.centre.rules import Work
from office.papers.outgoing.operations import State
from office.papers.outgoing.series import NORMATIVE, RESOLUTION
from office.papers.outgoing.tables import outgoing
from office.papers.registers.books import count_of
from office.planning.convening.rules import events_of

# A session's papers are late before one session only, which says little about a commune.
OWED = [work for work in Work if work is not Work.DOCUMENTS]


def count_totals(office: Engine, settings: Settings, today: date) -> dict[str, int]:
    """Return the totals of this year so far, and the work of any year that is overdue."""
    year = Period.around(today, YEAR)
    with office.connect() as connection:
        figures = Figures(connection, today)
        return {
            "sessions": _sessions(settings, today.year),
            "resolutions": _resolutions(connection, year),
            "petitions": figures.total(Work.PETITIONS, year).received,
            "overdue": sum(map(figures.backlog, OWED)),
        }


def _sessions(settings: Settings, year: int) -> int:
    with read_live(settings) as journals:
        rows = (read_outline_rows(journals, number) for number in council_journals(journals))
        return sum(_was_held(meeting, year) for meeting in map(sketch_in, rows) if meeting)


def _was_held(meeting: Meeting, year: int) -> bool:
    """Return whether a real session has begun, and its first day lies in a year."""
    if meeting.deleted or meeting.mark is Mark.REHEARSAL or not outline_of(meeting).begun:
        return False
    return any(event.day.year == year for event in events_of(meeting)[:1])


def _resolutions(connection: Connection, year: Period) -> int:
    return count_of(
        connection,
        outgoing,
        outgoing.c.series.in_((RESOLUTION, NORMATIVE)),
        outgoing.c.state == State.ISSUED,
        outgoing.c.day.between(*year.days),
    )
