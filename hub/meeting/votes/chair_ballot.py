"""The chair's own ballot in a named vote, cast from the desk."""

from typing import ClassVar

from hub.errors import UserError
from hub.meeting.base import CommandContext, Event
from hub.meeting.kinds import Form
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.votes import find_vote


class CastChairBallot(CastBallot, frozen=True):
    """Cast one's own named ballot while presiding, even with a tablet signed in as well.

    Desk and tablet change the same ballot. A secret one is never cast this way.
    """

    allowed: ClassVar = frozenset({Role.PRESIDING})
    only_latest_device: ClassVar = False

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if find_vote(meeting, self.vote, self.room).form is not Form.NAMED:
            raise UserError("not_allowed")
        return super().decide(meeting, context)


COMMANDS = (CastChairBallot,)
EVENTS = ()
