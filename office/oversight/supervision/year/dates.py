"""The legal days of a programme and of its reports. Most count from a regular session."""

from collections.abc import Mapping
from datetime import date

from sqlalchemy import Connection

from hub.meeting.kinds import Mark
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Schedule, first_day
from office.council.deadlines.calculator import load_deadlines
from office.oversight.supervision.rules import COUNCIL, STANDING_COMMITTEE
from office.oversight.supervision.year import rules
from office.oversight.supervision.year.store import Programme
from office.planning.convening.session_deadlines import is_regular_session


def opening_of(outline: Outline) -> date | None:
    """Return the day on which a session opens. A rehearsal has none in law."""
    starts = first_day(outline)[:10]
    return date.fromisoformat(starts) if starts and outline.mark is not Mark.REHEARSAL else None


def regular_openings(schedule: Schedule) -> list[date]:
    sessions = (schedule.outlines[number] for number in schedule.plenary)
    regular = (outline for outline in sessions if is_regular_session(outline.session))
    return [day for day in map(opening_of, regular) if day]


class LegalDays:
    """The legal deadlines of one year's programmes.

    A day is None while the session or the decision that it counts from is unknown.
    """

    def __init__(
        self, connection: Connection, schedule: Schedule, programmes: Mapping[str, Programme]
    ) -> None:
        self._deadlines, self._programmes = load_deadlines(connection), programmes
        self._year = programmes[COUNCIL].year
        openings = regular_openings(schedule)
        self.adopting_session = rules.adopting_session(openings, self._year)
        self.reporting_session = rules.reporting_session(openings, self._year)

    @property
    def proposals(self) -> date | None:
        return self._before("programme_proposals", self.adopting_session)

    def adoption(self, kind: str) -> date | None:
        if kind in rules.DECEMBER_DAYS:
            return date(self._year - 1, 12, rules.DECEMBER_DAYS[kind])
        if kind == STANDING_COMMITTEE:
            return self._after("programme_standing", COUNCIL)
        return self.adopting_session if kind == COUNCIL else None

    @property
    def plan(self) -> date | None:
        return self._after("programme_plan", STANDING_COMMITTEE)

    def report(self, kind: str) -> date | None:
        """Return the day by which a body of this kind must report on its year.

        The Standing Committee sums up the others' reports at the session itself.
        """
        if kind == STANDING_COMMITTEE:
            return self.reporting_session
        return self._before("programme_report", self.reporting_session)

    def _before(self, code: str, opening: date | None) -> date | None:
        return self._deadlines.before(code, opening).day if opening else None

    def _after(self, code: str, key: str) -> date | None:
        """Return a deadline that counts from the adoption of the programme `key`."""
        adopted = self._programmes[key].adopted.get(0)
        return self._deadlines.due(code, adopted.day).day if adopted and adopted.day else None
