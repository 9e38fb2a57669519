"""Who can be questioned: the office-holders on the council's list, each with office and body."""

from collections.abc import Iterable
from typing import ClassVar

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import refuse_closed_session, refuse_outside_hall, require_text
from hub.meeting.people import Role
from hub.meeting.questioning.question_stages import with_questioning
from hub.meeting.speaking.speakers import ENTRY
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.question_state import GroupStage, OfficeHolder


class ListOfficeHolder(Command, frozen=True):
    """Put somebody on the list of those who can be questioned, or correct what stands there."""

    allowed: ClassVar = ENTRY
    person: str
    office: str
    body: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        refuse_outside_hall(self.room)
        if self.person not in meeting.people:
            raise UserError("unknown_person")
        holder = OfficeHolder(
            person=self.person,
            office=require_text(self.office, "office_needed"),
            body=require_text(self.body, "body_needed"),
        )
        if meeting.questioning.office_holders.get(self.person) == holder:
            raise UserError("nothing_changed")
        return [OfficeHolderListed(holder=holder)]


class OfficeHolderListed(Event, frozen=True):
    """Somebody can be questioned."""

    holder: OfficeHolder

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        listed = {**meeting.questioning.office_holders, self.holder.person: self.holder}
        return with_questioning(meeting, office_holders=listed)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


class UnlistOfficeHolder(Command, frozen=True):
    """Take somebody off the list again, whom no question and no group names."""

    allowed: ClassVar = ENTRY | {Role.HUB}  # the hub, when a post has passed to somebody else
    person: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        refuse_outside_hall(self.room)
        known_office_holder(meeting, self.person)
        groups = meeting.questioning.groups.values()
        issue_groups = [group for group in groups if group.stage is not GroupStage.DROPPED]
        asked_for = any(
            question.to == self.person for question in meeting.questioning.questions.values()
        )
        if asked_for or any(self.person in group.respondents for group in issue_groups):
            raise UserError("office_holder_named")
        return [OfficeHolderUnlisted(person=self.person)]


class OfficeHolderUnlisted(Event, frozen=True):
    """Somebody can no longer be questioned."""

    person: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        listed = dict(meeting.questioning.office_holders)
        del listed[self.person]
        return with_questioning(meeting, office_holders=listed)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


def known_office_holder(meeting: Meeting, person: str) -> OfficeHolder:
    """Return an office-holder who can be questioned, or raise UserError."""
    office_holder = meeting.questioning.office_holders.get(person)
    if office_holder is None:
        raise UserError("not_office_holder")
    return office_holder


COMMANDS = (ListOfficeHolder, UnlistOfficeHolder)
EVENTS = (OfficeHolderListed, OfficeHolderUnlisted)
