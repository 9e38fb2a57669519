"""The record knows a lost quorum and a blind count, and finds a journal that belies them."""

from hub.record.proof import verify_journal
from tests.hub.golden.stage import FIGURES, SCRIPT
from tests.hub.record.exported import exported
from tests.hub.record.records import Recorded, saying, written
from tests.hub.record.recount_helpers import misfit, place


def recorded() -> Recorded:
    record = Recorded()
    for who, command in SCRIPT:
        record.ask(who, command)
    return record


def test_the_export_tells_when_the_quorum_was_lost_and_what_followed() -> None:
    (halt,) = exported(recorded(), public=True).votes[0].halts
    assert (halt.present, halt.needed, halt.remedy) == (56, 57, "wait")
    assert halt.continued_at is not None


def test_going_on_without_the_quorum_is_found() -> None:
    rows = [row for row in recorded().rows if row.name != "CheckedIn"]
    assert misfit(rows) == (place(rows, "VoteContinued") + 1, "result")


def test_a_journal_from_before_votes_were_halted_still_holds() -> None:
    newer = {"QuorumLost", "QuorumAwaited", "CheckedIn", "VoteContinued"}
    rows = [row for row in recorded().rows if row.name not in newer]
    at = place(rows, "CountConfirmed")
    rows[at] = saying(rows[at], entry=str(at))
    assert verify_journal(written(rows), {}).meeting.votes["4"].result is not None


def test_a_count_that_only_one_has_entered_so_is_found() -> None:
    rows = recorded().rows
    first = place(rows, "PaperEntered")
    rows[first] = saying(rows[first], counted=FIGURES | {"in_favour": 4, "against": 50})
    assert misfit(rows) == (place(rows, "CountEntered") + 1, "second_person")
