"""The shapes of elections: their posts, who stands, and how it ended for whom."""

from hub.meeting.personnel.sheets import SheetStyle
from hub.meeting.shape import Shape
from hub.meeting.state.election_state import Candidate, Election, Nomination
from hub.meeting.state.meeting import Meeting


class PostShape(Shape, frozen=True):
    """A post; `free` are the seats nobody is elected to yet."""

    id: str
    name: str
    seats: int
    free: int
    proposer: str
    approved_by: str
    delegates_only: bool


class CandidateShape(Shape, frozen=True):
    """Who stands; `ended` is what the last ballot came to, `approved` a document's number.

    `undated` is true without a date of birth on record: age can't decide this candidate's tie.
    """

    id: str
    post: str
    name: str
    posts: str
    how: Nomination
    by: str
    person: str | None = None
    withdrawn: str | None = None
    ended: str | None = None
    approved: str | None = None
    approved_on: str | None = None
    undated: bool | None = None


class ElectionShape(Shape, frozen=True):
    """One election; without `closed_by` the list is still open."""

    id: str
    title: str
    style: SheetStyle
    posts: tuple[PostShape, ...]
    candidates: dict[str, CandidateShape]
    order: tuple[str, ...]
    ballots: tuple[str, ...]
    item: str | None = None
    closed_by: str | None = None


class ElectionsPart(Shape, frozen=True):
    """Part `elections`: the elections of the session, the oldest first."""

    elections: dict[str, ElectionShape]
    order: tuple[str, ...]


def elections_part(meeting: Meeting, _sees: object = None) -> ElectionsPart:
    """Return every election as everybody in the meeting may see it."""
    return ElectionsPart(
        elections={key: _election(election) for key, election in meeting.elections.items()},
        order=tuple(meeting.elections),
    )


def _election(election: Election) -> ElectionShape:
    posts = (
        PostShape(
            id=post.id,
            name=post.name,
            seats=post.seats,
            free=election.free(post.id),
            proposer=post.proposer,
            approved_by=post.approved_by,
            delegates_only=post.delegates_only,
        )
        for post in election.posts
    )
    return ElectionShape(
        id=election.id,
        title=election.title,
        style=election.style,
        posts=tuple(posts),
        candidates={
            key: _candidate(election, candidate) for key, candidate in election.candidates.items()
        },
        order=tuple(election.candidates),
        ballots=election.ballots,
        item=election.item,
        closed_by=election.closed_by,
    )


def _candidate(election: Election, candidate: Candidate) -> CandidateShape:
    approval = election.approvals.get(candidate.id)
    return CandidateShape(
        id=candidate.id,
        post=candidate.post,
        name=candidate.name,
        posts=candidate.posts,
        how=candidate.how,
        by=candidate.by,
        person=candidate.person,
        withdrawn=candidate.withdrawn or None,
        ended=election.last.get(candidate.id),
        approved=approval.document if approval else None,
        approved_on=approval.date if approval else None,
        undated=None if candidate.born else True,
    )
