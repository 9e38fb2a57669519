"""Hands from home are counted again from the presses themselves."""

import pytest

from hub.meeting.state.vote_state import Counted
from hub.record.proof import verify_journal
from office.sessions.session.paper.minutes import counted_of
from tests.hub.record.hands_afar_helpers import recorded
from tests.hub.record.records import saying, written
from tests.hub.record.recount_helpers import misfit, place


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
