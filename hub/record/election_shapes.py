"""What an export tells of elections: posts, who stood for them, the rounds, and who was elected."""

from hub.meeting.personnel.sheets import SheetStyle
from hub.meeting.state.election_state import Nomination
from hub.record.shape import Exported


class PostRecord(Exported, frozen=True):
    """A post to be filled: its seats, who proposes, who has to approve (empty: nobody)."""

    id: str
    name: str
    seats: int
    proposer: str
    approved_by: str
    delegates_only: bool


class ApprovalRecord(Exported, frozen=True):
    """The document that approved somebody's election."""

    document: str
    date: str


class CandidateRecord(Exported, frozen=True):
    """A candidate for a post. `withdrawn` gives the reason if they withdrew."""

    id: str
    post: str
    name: str
    person: str | None
    posts: str
    born: str
    how: Nomination
    by: str
    nominated_at: str
    withdrawn: str
    approval: ApprovalRecord | None


class RoundRecord(Exported, frozen=True):
    """One round of an election: its vote, its posts and each candidate's outcome.

    The vote's record holds the counts. There are no outcomes until the result is declared.
    """

    vote: str
    posts: tuple[str, ...]
    outcomes: dict[str, str] | None


class ElectionRecord(Exported, frozen=True):
    """An election.

    `closed_by` is the open vote that closed the list of candidates. `elected` lists the candidates
    who won.
    """

    id: str
    title: str
    item: str | None
    style: SheetStyle
    planned_at: str
    posts: tuple[PostRecord, ...]
    candidates: tuple[CandidateRecord, ...]
    closed_by: str | None
    closed_at: str | None
    rounds: tuple[RoundRecord, ...]
    elected: tuple[str, ...]
