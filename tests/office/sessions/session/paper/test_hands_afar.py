"""The office's page adds the hands of those at home, unless it is given the sums of all places."""

from hub.meeting.kinds import Choice, Form
from hub.meeting.sitting.home import AttendFromHome
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.ballots import CastBallot
from tests.hub.meeting.sentences import CLERK
from tests.office.secretariat import Secretariat
from tests.office.sessions.session.paper.views_helpers import COUNTS, opened, vote_of


def hand(meeting: Meeting) -> CastBallot:
    return CastBallot(vote=meeting.rooms["hall"].vote or "", choice=Choice.FOR)


def test_a_hand_at_home_is_added_to_figures_of_the_hall_only(office: Secretariat) -> None:
    *before, opening = opened(Form.HANDS)
    ill = (CLERK, AttendFromHome(person="A5"))
    clerk = office.opens(None, *before, ill, opening, ("A5", hand)).visitor("C1")
    vote, hands = vote_of(office), {"in_favour": "59", "against": "0", "abstain": "0"}
    for unticked, total in (((), 60), (("hall_only",), 59)):
        clerk.open(COUNTS)
        clerk.follow(clerk.fill_in(f"{COUNTS}/{vote}", **hands, **dict.fromkeys(unticked)))
        entry = office.meeting().votes[vote].entry
        assert entry
        assert entry.counted.in_favour == total
