"""What `test_misjudged.py` shares with other tests."""

from hub.meeting.personnel.sheet_counts import ConfirmSheets, EnterSheets
from hub.meeting.votes.vote_results import DeclareResult
from tests.hub.meeting.personnel.ratings import rating
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY
from tests.office.sessions.session.paper.sheet_counts_helpers import current, rated


def declared(low):
    lines = (rating(78 - low, 0, low), rating(78, 0, 0), rating(78, 0, 0))
    papers = {"issued": 80, "returned": 78, "valid": 78, "invalid": 0, "lines": lines}
    return [
        *rated(),
        (CLERK, lambda meeting: EnterSheets(vote=current(meeting), **papers)),
        (SECRETARY, lambda meeting: EnterSheets(vote=current(meeting), **papers)),
        (SECRETARY, lambda meeting: ConfirmSheets(vote=current(meeting))),
        (CHAIR, lambda meeting: DeclareResult(vote=current(meeting))),
    ]
