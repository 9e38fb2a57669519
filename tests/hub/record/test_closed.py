"""What a public export tells of a sitting that was closed for a time."""

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.kinds import Form
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.sittings import CloseSitting
from hub.meeting.speaking.floor import GiveFloorTo
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.sentences import CHAIR
from tests.hub.record.exported import exported, file_of
from tests.hub.record.records import Recorded


def test_what_was_public_too_stays_in_though_the_sitting_ends_in_private() -> None:
    record = Recorded()
    record.opened()
    shut, opened = (DecidePrivacy(sitting="B1", closed=it, reason="Mật") for it in (True, False))
    record.ask(CHAIR, shut, StartItem(item="2"), opened, GiveFloorTo(person="I1"))
    record.ask(CHAIR, shut, StartItem(item="1"), CloseSitting(sitting="B1"))
    assert [item.id for item in exported(record, public=True).agenda] == ["2", "3", "4"]
    assert "Mật" not in file_of(record, public=True).decode()


def test_a_vote_held_in_public_is_told_wherever_it_was_prepared() -> None:
    record = Recorded()
    record.opened(closed=True)
    record.over(record.voting(title="Việc kín"))
    vote = record.ask(CHAIR, PrepareVote(title="Việc công khai", form=Form.NAMED))
    record.ask(CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Mật"), OpenVote(vote=vote))
    record.over(vote)
    assert [one.title for one in exported(record, public=True).votes] == ["Việc công khai"]
