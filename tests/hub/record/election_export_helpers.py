"""What `test_election_export.py` shares with other tests."""

import msgspec

from hub.meeting.personnel.election_ballots import PrepareElection
from hub.meeting.personnel.elections import (
    CloseCandidates,
    Nominate,
    PlanElection,
    WithdrawCandidate,
)
from hub.meeting.personnel.sheet_counts import ConfirmSheets, EnterSheets
from hub.meeting.personnel.sheets import LineTally, SheetMark
from hub.meeting.state.election_state import Post
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote
from hub.record.chronicle import Chronicle
from hub.record.export import as_bytes, export
from hub.record.proof import verify_journal
from hub.record.shapes import Export
from tests.hub.golden.personnel import Play
from tests.hub.meeting.sentences import CHAIR, CLERK, SECRETARY

BORN, GONE = "1970-01-31", "Trần Văn Xin Rút"
POSTS = (
    Post(id="pct", name="Phó Chủ tịch UBND", seats=2, proposer="Chủ tịch UBND"),
    Post(id="tb", name="Trưởng Ban"),
)


class Rounds(Play):
    """Two posts, two rounds: one deputy is elected at once, another by the second ballot."""

    election_id = ""

    def listed(self) -> Rounds:
        self.ask(CLERK, PlanElection(title="Bầu Phó Chủ tịch", posts=POSTS))
        self.election_id = str(self.meeting.number)
        for post, name in (("pct", "An"), ("pct", "Bình"), ("pct", GONE), ("tb", "Chi")):
            self.ask(CLERK, Nominate(election=self.election_id, post=post, name=name, born=BORN))
        gone = list(self.meeting.elections[self.election_id].candidates)[2]
        withdrawn = WithdrawCandidate(election=self.election_id, candidate=gone, reason="Xin rút")
        self.ask(CLERK, withdrawn)
        closed = CloseCandidates(election=self.election_id, vote=self.by_hands("Danh sách"))
        self.ask(CLERK, closed)
        return self

    def opened(self, *posts: str) -> Rounds:
        self.ask(CLERK, PrepareElection(title="Bầu", election=self.election_id, parts=posts))
        self.ask(CHAIR, OpenVote(vote=self.vote))
        return self

    def counted(self, *chosen: int) -> Rounds:
        """Let seventy valid ballots choose each as often as is said, and declare it."""
        lines = tuple(
            LineTally(counts={SheetMark.CHOSEN: one, SheetMark.NOT_CHOSEN: 70 - one})
            for one in chosen
        )
        count = EnterSheets(
            vote=self.vote, issued=79, returned=70, valid=70, invalid=0, lines=lines
        )
        self.ask(CLERK, count)
        self.ask(SECRETARY, count, ConfirmSheets(vote=self.vote))
        self.ask(CHAIR, DeclareResult(vote=self.vote))
        return self

    def told(self, *, public: bool = False) -> Export:
        chronicle = Chronicle()
        proven = verify_journal(self.chain.rows, {}, chronicle.see)
        file = as_bytes(export(proven, chronicle, public=public))
        return msgspec.json.decode(file, type=Export)


def played() -> Rounds:
    play = Rounds()
    play.ask(CLERK, play.board())
    return play.listed().opened("pct", "tb").counted(50, 20, 60).opened("pct").counted(44)
