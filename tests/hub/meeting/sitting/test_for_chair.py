"""What the secretary of a body's meeting may do in the chair's place."""

from hub.meeting.base import HALL
from hub.meeting.kinds import Choice
from hub.meeting.people import Role
from hub.meeting.registry import COMMANDS
from hub.meeting.sitting.attendance import LeaveEarly
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.for_chair import FOR_CHAIR
from hub.meeting.sitting.rooms import HandOverPresiding
from hub.meeting.votes.chair_ballot import CastChairBallot
from hub.meeting.votes.vote_start import OpenVote
from tests.hub.meeting.hosted import body, hosted, meet
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.meeting.sitting.hosted_helpers import prepare


def test_every_name_is_a_command_of_the_chair() -> None:
    names = {command.__name__ for command in COMMANDS if Role.PRESIDING in command.allowed}
    assert names > set(FOR_CHAIR)


def test_the_secretary_opens_a_vote_without_becoming_the_chair() -> None:
    room = meet(hosted(body(), secretary="A7"))
    room.refused("A7", DecidePrivacy(sitting="B1", closed=True, reason="Mật"), "not_allowed")
    vote = prepare(room)
    for other in (CLERK, "A2", "K1"):
        room.refused(other, OpenVote(vote=vote), "not_allowed")
    room.ask("A7", OpenVote(vote=vote))
    room.refused("A7", CastChairBallot(vote=vote, choice=Choice.FOR), "not_allowed")
    assert room.meeting.rooms[HALL].presiding == CHAIR


def test_an_absent_chair_must_be_replaced_first() -> None:
    room = meet(hosted(body(), secretary=CLERK))
    vote = prepare(room)
    room.ask(CHAIR, LeaveEarly(sitting="B1"))
    room.refused(CLERK, OpenVote(vote=vote), "chair_absent")
    room.refused(CLERK, HandOverPresiding(to=CHAIR), "nothing_changed")
    room.refused(CLERK, HandOverPresiding(to=CLERK), "not_in_presidium")
    room.given((CLERK, HandOverPresiding(to="A2")), (CLERK, OpenVote(vote=vote)))
