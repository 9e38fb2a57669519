"""The adopted amendments that belong to the text of a final vote."""

from hub.meeting.kinds import SubjectKind
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import BESIDE_THE_DRAFT, Vote
from hub.meeting.votes.drafts import drafts


def adopted_amendments(meeting: Meeting, vote: Vote) -> dict[str, Vote]:
    """Return the ids of the amendments to a vote's drafts, each with the vote that adopted it.

    Opening the vote fixes them: what is annulled or repeated later was still part of its text.
    """
    procedure = meeting.procedure
    is_on_text = not (vote.sheet or vote.is_about(*BESIDE_THE_DRAFT))
    items = drafts(meeting, vote) if procedure.order and is_on_text else ()
    proposed = [key for key in procedure.order if procedure.amendments[key].item in items]
    if not proposed:
        return {}
    standing = {
        earlier.about.of: earlier
        for earlier in sorted(meeting.votes.values(), key=lambda entry: entry.declared_at or 0)
        if earlier.about and earlier.about.kind is SubjectKind.AMENDMENT and _counted(earlier, vote)
    }
    adopted = {key for key, entry in standing.items() if entry.result and entry.result.passed}
    return {key: standing[key] for key in proposed if key in adopted}


def _counted(earlier: Vote, vote: Vote) -> bool:
    """Say whether a result was declared and not annulled when `vote` opened, or is so now."""
    if earlier.declared_at is None:
        return False
    if vote.opened_at is None:
        return earlier.annulled_at is None
    annulled = earlier.annulled_at is not None and earlier.annulled_at <= vote.opened_at
    return earlier.declared_at <= vote.opened_at and not annulled
