"""The public part of a meeting, from which every export, report and recording is made.

It starts from what excluded screens see (`hub/meeting/outside.py`). A record must also keep what
the public heard before a closed period changed it, and say how each public question ended.
"""

from collections.abc import Iterable
from itertools import pairwise

from msgspec.structs import replace

from hub.meeting.agenda.progress import progress
from hub.meeting.kinds import RequestStage
from hub.meeting.outside import UNNAMED, without_any_closed_period
from hub.meeting.questioning.promises import withdrawn_in_private
from hub.meeting.questioning.question_stages import turns_by_question, with_questioning
from hub.meeting.sitting.closed import was_private
from hub.meeting.sitting.privacy_filter import among
from hub.meeting.state.course_state import Progress
from hub.meeting.state.meeting import Meeting, Request
from hub.meeting.state.question_state import Promise, Question, Wording
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.drafts import drafts


def public_record(meeting: Meeting) -> Meeting:
    """Return the meeting without its closed business."""
    if not meeting.privacy.veils:
        return meeting
    public = without_any_closed_period(meeting)
    public = replace(public, votes=_votes(meeting, public), requests=_requests(meeting, public))
    public = replace(public, progress_told=_progress(meeting, public))
    questions = _questions(meeting, public)
    promises = {
        key: replace(
            promise,
            question=among(promise.question, questions),
            wordings=_wordings(meeting, promise),
            withdrawn="" if withdrawn_in_private(meeting, promise) else promise.withdrawn,
        )
        for key, promise in meeting.questioning.promises.items()
        if promise.answer in public.requests and _promised_in_public(meeting, promise)
    }
    return with_questioning(public, questions=questions, promises=promises)


def has_closed_wording(meeting: Meeting, promise: Promise) -> bool:
    """Say whether any part of a promise's current wording was given in private."""
    edited = _wordings(meeting, promise)[-1] != promise.wording
    return edited or not _promised_in_public(meeting, promise)


def _progress(meeting: Meeting, public: Meeting) -> Progress:
    """An item whose public result was annulled is seen to need its vote again."""
    annulled = (vote for vote in public.votes.values() if vote.declared_at and vote.annulled_at)
    items = {item for vote in annulled for item in drafts(meeting, vote)}
    known = progress(public)
    return known._replace(owed=known.owed | (progress(meeting).owed & items))


def _votes(meeting: Meeting, public: Meeting) -> dict[str, Vote]:
    """Add the public results that were annulled in private, without the reason."""
    votes = {}
    for key, vote in meeting.votes.items():
        periods = (period for period in meeting.privacy.veils if period.held(key))
        before = next((period.before.votes.get(key) for period in periods), None)
        if key in public.votes:
            votes[key] = public.votes[key]
        elif before and before.declared_at is not None:
            votes[key] = replace(vote, reason=UNNAMED)
    return votes


def _requests(meeting: Meeting, public: Meeting) -> dict[str, Request]:
    """Add the speeches that began in private and went on in public, without their texts."""
    continued = {
        key: replace(
            meeting.requests[key],
            question=among(request.question, public.questioning.questions),
            text="",
            reason="",
            time_left=None,
        )
        for period in meeting.privacy.veils
        if not was_private(meeting, period.after.at)
        for key, request in period.after.requests.items()
        if request.stage is RequestStage.SPEAKING and key in meeting.requests
    }
    # A record may be made while the doors are still closed, and somebody has the floor.
    unheard = {
        key
        for period in meeting.privacy.veils
        if was_private(meeting, period.after.at)
        for key in period.after.requests
        if _is_speaking(period.after, key) and not _is_speaking(period.before, key)
    }
    requests = continued | {
        key: request for key, request in public.requests.items() if key not in unheard
    }
    return {key: requests[key] for key in meeting.requests if key in requests}


def _questions(meeting: Meeting, public: Meeting) -> dict[str, Question]:
    """Leave out the questions heard only in private. An answer stays owed wherever that arose."""
    turns, public_turns = turns_by_question(meeting), turns_by_question(public)
    return {
        key: replace(question, answer=meeting.questioning.questions[key].answer)
        for key, question in public.questioning.questions.items()
        if _any_heard(public_turns.get(key, ())) or not _any_heard(turns.get(key, ()))
    }


def _any_heard(turns: Iterable[Request]) -> bool:
    return any(turn.stage in (RequestStage.SPEAKING, RequestStage.SPOKEN) for turn in turns)


def _promised_in_public(meeting: Meeting, promise: Promise) -> bool:
    """A promise that may come from the closed part of an answer counts as closed."""
    if was_private(meeting, promise.said_at):
        return False
    for period in meeting.privacy.veils:
        at_start = _is_speaking(period.before, promise.answer)
        at_end = _is_speaking(period.after, promise.answer)
        if at_start and period.covers(int(promise.id)):
            return False
        if at_start and not at_end and promise.said_at >= period.after.at:
            return False
    return True


def _is_speaking(meeting: Meeting, request: str) -> bool:
    return request in meeting.requests and meeting.requests[request].stage is RequestStage.SPEAKING


def _wordings(meeting: Meeting, promise: Promise) -> tuple[Wording, ...]:
    """Return the public wordings. Editing one field does not disclose the others' closed values."""
    public = [promise.wordings[0]]
    for previous, wording in pairwise(promise.wordings):
        if not was_private(meeting, wording.at):
            untouched = {
                field: getattr(public[-1], field)
                for field in ("body", "text", "due")
                if getattr(wording, field) == getattr(previous, field)
            }
            public.append(replace(wording, **untouched))
    return tuple(public)
