"""A session's topics and dates, as far as papers, forms and tasks may name them.

The code calls it a group.
"""

from datetime import date
from functools import cached_property

from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.kinds import ItemKind
from hub.meeting.public_record import public_record
from hub.meeting.state.meeting import Item, Meeting
from hub.meeting.state.question_state import GroupStage, IssueGroup, Promise, Questioning
from office.council.deadlines.calculator import load_deadlines
from office.council.deadlines.rules import Due, last_day_before
from office.decisions.record.account_builder import with_children
from office.oversight.questioning_plan.rules import Step
from office.planning.convening.rules import events_of
from office.sessions.documents.tables import paper_items
from office.sessions.session.agenda import agenda_items

BEFORE_OPENING = {
    Step.CALL: "questioning_call",
    Step.COLLECT: "questioning_call",
    Step.COMPILE: "questioning_proposals",
    Step.CONSULT: "questioning_committees",
    Step.CHOOSE: "questioning_topics",
}
BEFORE_QUESTIONING = {
    Step.REPORTS: "questioning_respondents",
    Step.PROGRAMME: "questioning_programme",
}


def say(key: str, **values: object) -> str:
    """Return a sentence of this package in Vietnamese, the language of papers, forms and tasks."""
    return text("vi", f"questioning_plan.{key}", **values)


def page_path(session: int) -> str:
    return f"/office/sessions/{session}/questioning"


class Topics:
    """A session's questioning, without what belongs to a closed sitting or a state secret."""

    def __init__(self, connection: Connection, session: int, meeting: Meeting) -> None:
        self.session = session
        self.meeting = meeting
        self.name = meeting.session.name
        self.path = page_path(session)
        self.deadlines = load_deadlines(connection)
        marked = connection.scalars(select(paper_items.c.item).filter_by(session=session))
        self._secret = with_children(meeting, frozenset(marked))

    @cached_property
    def items(self) -> list[Item]:
        closed = {sitting.id for sitting in self.meeting.sittings.values() if sitting.closed}
        return [
            item
            for item in agenda_items(self.meeting)
            if item.kind is ItemKind.QUESTIONING
            and not (item.id in self._secret or item.sitting in closed)
        ]

    @cached_property
    def _public(self) -> Questioning:
        return public_record(self.meeting).questioning

    @cached_property
    def groups(self) -> list[IssueGroup]:
        allowed = {None, *(item.id for item in self.items)}
        standing = (
            topic for topic in self._public.groups.values() if topic.stage is not GroupStage.DROPPED
        )
        return [group for group in standing if group.item in allowed]

    @cached_property
    def promises(self) -> list[Promise]:
        standing = (promise for promise in self._public.promises.values() if not promise.withdrawn)
        return [promise for promise in standing if promise.item not in self._secret]

    @cached_property
    def respondents(self) -> dict[str, list[IssueGroup]]:
        """The topics on which each office holder must answer, by person."""
        result: dict[str, list[IssueGroup]] = {}
        for group in self.groups:
            for person in group.respondents:
                result.setdefault(person, []).append(group)
        return result

    def office_of(self, person: str) -> str:
        """Return a respondent's office and body, or their name if no office is listed."""
        holder = self.meeting.questioning.office_holders.get(person)
        if holder is None:  # unlisted in a closed sitting
            return self.meeting.people[person].name
        return holder.in_one or f"{holder.office} {holder.body}"

    def describe(self, group: IssueGroup) -> str:
        offices = ", ".join(map(self.office_of, group.respondents))
        return say("topic", title=" ".join(group.title.split()).rstrip(".;"), offices=offices)

    @cached_property
    def opening(self) -> date | None:
        return next((event.day for event in events_of(self.meeting)), None)

    @cached_property
    def questioning_day(self) -> date | None:
        """The first day of questioning, or the opening day while the agenda gives none."""
        sittings = (self.meeting.sittings.get(item.sitting) for item in self.items)
        days = [
            date.fromisoformat(sitting.starts[:10])
            for sitting in sittings
            if sitting and sitting.starts
        ]
        return min(days, default=self.opening)

    def due(self, step: Step) -> Due | None:
        """Return a step's deadline, or None if the step has none or the session has no date."""
        if step in BEFORE_OPENING and self.opening:
            return self.deadlines.before(BEFORE_OPENING[step], self.opening)
        if step in BEFORE_QUESTIONING and self.questioning_day:
            return self.deadlines.before(BEFORE_QUESTIONING[step], self.questioning_day)
        return None

    def require_due(self, step: Step) -> Due:
        """Return a step's deadline, or raise `UserError` if there is none."""
        if due := self.due(step):
            return due
        raise UserError("questioning_plan.no_date")

    def day_before(self, step: Step) -> date:
        """Return the last working day on which answers still come in time for a step."""
        day = self.require_due(step).day
        return last_day_before(day, 1, working=True, works=self.deadlines.works)
