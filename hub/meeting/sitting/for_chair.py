"""The chair's commands that the secretary of a body's meeting may send too.

A small meeting often has one laptop. Nobody's role changes, so the record still names the chair,
and the journal names the secretary as the actor.
"""

from collections.abc import Collection

from hub.errors import UserError
from hub.meeting.base import HALL, Command
from hub.meeting.people import Role
from hub.meeting.sitting.attendance import present_delegates
from hub.meeting.state.meeting import Meeting

# Otherwise the minutes could say that somebody chaired who was not there.
NEED_CHAIR_PRESENT = ("StartItem", "OpenVote", "DeclareResult")
# The chair's ballot, closing the doors and changing the rules stay with the chair.
FOR_CHAIR = (
    *NEED_CHAIR_PRESENT,
    *("OpenSitting", "SuspendSitting", "ResumeSitting", "CloseSitting", "CloseSession"),
    *("HandOverPresiding", "FinishItem", "ReopenItem", "OpenDebate", "CloseDebate"),
    *("GiveFloor", "GiveFloorTo", "ExtendSpeech", "EndSpeech", "RejectRequest"),
    *("ExtendVote", "AwaitQuorum", "ContinueVote", "CloseVote", "AnnulVote", "AcceptLoss"),
    *("AdoptGroups", "CallRound", "ChangeRound", "FinishRound", "CallRespondent", "GiveAnswer"),
)


def commands_for_chair(meeting: Meeting, roles: Collection[Role]) -> tuple[str, ...]:
    """Return the names of the commands that these roles may send in the chair's place."""
    is_secretary = Role.SECRETARY in roles and Role.PRESIDING not in roles
    return FOR_CHAIR if meeting.host and is_secretary else ()


def check_for_chair(meeting: Meeting, roles: Collection[Role], command: Command) -> None:
    """Raise UserError unless these roles may send the command in the chair's place now."""
    name = type(command).__name__
    if name not in commands_for_chair(meeting, roles):
        raise UserError("not_allowed")
    chair = meeting.rooms[HALL].presiding
    if name in NEED_CHAIR_PRESENT and chair not in present_delegates(meeting):
        raise UserError("chair_absent")
