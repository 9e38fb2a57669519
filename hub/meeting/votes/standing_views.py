"""The results that stand on the matters of a prepared or annulled vote, as screens see them."""

from msgspec.structs import replace

from hub.meeting.kinds import VoteStage
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.drafts import drafts
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.text_views import shared_texts
from hub.meeting.votes.vote_shapes import StandingShape


def standing_shapes(meeting: Meeting, vote: Vote) -> dict[str, StandingShape] | None:
    if vote.stage not in (VoteStage.PREPARED, VoteStage.ANNULLED):
        return None
    standing = results_of(meeting).standing_for(vote.id)
    return {key: _shape(meeting, vote, meeting.votes[key]) for key in standing} or None


def standing_on_wall(meeting: Meeting, vote: Vote) -> dict[str, StandingShape] | None:
    """Under an item's title, a result on anything but its draft has to say what it is on."""
    shapes = standing_shapes(meeting, vote)
    if shapes is None or drafts(meeting, vote) == (meeting.rooms[vote.room].item,):
        return shapes
    return {key: replace(shape, title=vote.title) for key, shape in shapes.items()}


def _shape(meeting: Meeting, vote: Vote, standing: Vote) -> StandingShape:
    asked, deciding = drafts(meeting, vote), results_of(meeting).drafts
    items = tuple(item for item in asked if deciding.get(item) == standing.id)
    on_list = len(asked) > 1 or len(drafts(meeting, standing)) > 1
    shape = StandingShape(at=standing.declared_at or 0, items=items if on_list else None)
    private = any(veil.held(standing.id) for veil in meeting.privacy.veils)
    if private or standing.result is None or standing.tally is None:
        return shape
    return replace(
        shape,
        texts=shared_texts(meeting, standing),
        passed=standing.result.passed,
        in_favour=standing.tally.in_favour,
        base=standing.result.base,
    )
