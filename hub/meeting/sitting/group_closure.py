"""Whoever presides in the hall ends the groups' discussions, also those held without a desk."""

from typing import ClassVar

from hub.errors import UserError
from hub.meeting.agenda.agenda import CHAIR, ItemFinished, ItemStarted, end_business
from hub.meeting.agenda.next_items import rooms_to_come, turn_of_groups
from hub.meeting.base import Command, CommandContext, Event
from hub.meeting.conditions import refuse_agenda_vote, refuse_outside_hall, require_open_sitting
from hub.meeting.sitting.discussion import group_rooms
from hub.meeting.state.meeting import Meeting


class EndGroupDiscussions(Command, frozen=True):
    """End what the groups discuss, and record as held what was due and not begun at their desks."""

    allowed: ClassVar = CHAIR

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        require_open_sitting(meeting)
        refuse_agenda_vote(meeting)
        items = turn_of_groups(meeting)
        if not items:
            raise UserError("item_not_under_way")
        events = [end for room in group_rooms(meeting) for end in end_business(meeting, room)]
        for item in items:
            rooms = rooms_to_come(meeting, item)
            events += [ItemStarted(item=item.id, room=room) for room in rooms]
            events += [ItemFinished(item=item.id, room=room) for room in rooms]
        return events


COMMANDS = (EndGroupDiscussions,)
EVENTS = ()
