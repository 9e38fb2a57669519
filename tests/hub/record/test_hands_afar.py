"""Hands from home are counted again from the presses themselves."""

import pytest

from hub.meeting.kinds import Choice, Form
from hub.meeting.sitting.home import AttendFromHome
from hub.meeting.state.vote_state import Counted
from hub.meeting.votes.hands import ConfirmCount, EnterHands
from hub.meeting.votes.vote_results import DeclareResult
from hub.record.proof import verify_journal
from office.session.paper.minutes import counted_of
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY
from tests.hub.record.records import Recorded, saying, written
from tests.hub.record.test_recount import misfit, place


def recorded() -> Recorded:
    """Return a show of hands with one press from home before the hall's count and one after."""
    record = Recorded()
    record.opened()
    record.ask(CLERK, AttendFromHome(person="A5"), AttendFromHome(person="A6"))
    vote = record.voting(Form.HANDS)
    record.pressed(vote, ["A5"])
    record.ask(CLERK, EnterHands(vote=vote, in_favour=60, against=8, abstain=0, hall_only=True))
    record.pressed(vote, ["A6"], Choice.ABSTAIN)
    record.ask(SECRETARY, ConfirmCount(vote=vote, entry=str(record.meeting.number)))
    record.ask(CHAIR, DeclareResult(vote=vote))
    return record


def test_the_record_proves_what_the_minutes_print() -> None:
    record = recorded()
    verify_journal(written(record.rows), {})
    (vote,) = record.meeting.votes.values()
    assert counted_of(vote, counts=False) == Counted(in_favour=61, against=8, abstain=1)


@pytest.mark.parametrize(
    ("event", "fields", "found"),
    [
        ("BallotCast", {"choice": "against"}, "result"),
        ("BallotCast", {"person": "A7"}, "not_open"),
        ("CountEntered", {"hall": {"in_favour": 60, "against": 9, "abstain": 0}}, "tally"),
    ],
)
def test_a_turned_or_doubled_hand_is_found(
    event: str, fields: dict[str, object], found: str
) -> None:
    rows = recorded().rows
    rows[place(rows, event)] = saying(rows[place(rows, event)], **fields)
    assert misfit(rows)[1] == found
