"""Who asked, spoke and was questioned, as those know it whom closed times have shut out."""

from collections.abc import Collection

from msgspec.structs import replace

from hub.meeting.kinds import RequestStage
from hub.meeting.questioning.promises import is_shown
from hub.meeting.sitting.privacy_filter import PrivacyFilter, among, those_among
from hub.meeting.speaking.floor_shapes import NOTHING_SPOKEN
from hub.meeting.state.floor_state import SpeakingTime
from hub.meeting.state.meeting import Meeting, Request
from hub.meeting.state.question_state import IssueGroup, Promise, Question, Questioning, Round


def known_requests(sieve: PrivacyFilter) -> dict[str, Request]:
    """Return who speaks and waits now, and the requests that were dealt with in public."""
    whole = sieve.meeting
    present = {key for room in whole.rooms.values() for key in room.queue}
    present |= {
        key for key, request in whole.requests.items() if request.stage is RequestStage.SPEAKING
    }
    known = sieve.sift("request", lambda meeting: meeting.requests, present=present)
    stages = {key: whole.requests[key].stage for key in known}
    return {  # a speech that began in public is known, wherever it ended
        key: replace(request, stage=stages[key], time_left=None)  # it may tell of time in private
        for key, request in known.items()
        if request.stage in (stages[key], RequestStage.SPEAKING)
    }


def known_speaking(sieve: PrivacyFilter) -> dict[str, SpeakingTime]:
    """Return how much everybody has spoken, less what was spoken in private."""
    known = dict(sieve.meeting.speaking)
    for veil in sieve.veils:
        for who, then in veil.after.speaking.items():
            was, now = veil.before.speaking.get(who, NOTHING_SPOKEN), known[who]
            used, turns = now.used - then.used + was.used, now.turns - then.turns + was.turns
            known[who] = SpeakingTime(used=used, turns=turns)
    return known


def known_questioning(sieve: PrivacyFilter, meeting: Meeting) -> Meeting:
    """Return the known meeting with its questioning."""
    whole, groups = sieve.meeting.questioning, _groups(sieve, meeting)
    questions = _questions(sieve, meeting, groups)
    questioning = Questioning(
        office_holders=whole.office_holders,
        groups=groups,
        questions=questions,
        rounds=_rounds(sieve, questions),
        called=whole.called,
        promises=_shown_in_public(sieve.meeting, questions),
    )
    requests = {
        key: replace(request, question=among(request.question, questions))
        if request.question
        else request
        for key, request in meeting.requests.items()
    }
    return replace(meeting, questioning=questioning, requests=requests)


def _shown_in_public(meeting: Meeting, questions: Collection[str]) -> dict[str, Promise]:
    """Return the promises that a public sitting sees now, without their earlier wordings."""
    return {
        key: replace(
            promise,
            question=among(promise.question, questions),
            wordings=(replace(promise.wording, reason=""),),
        )
        for key, promise in meeting.questioning.promises.items()
        if promise.showing and not promise.showing.private and is_shown(meeting, promise)
    }


def _groups(sieve: PrivacyFilter, meeting: Meeting) -> dict[str, IssueGroup]:
    groups = sieve.sift("issues", lambda meeting: meeting.questioning.groups)
    return {
        key: replace(group, vote=among(group.vote, meeting.votes)) for key, group in groups.items()
    }


def _questions(
    sieve: PrivacyFilter, meeting: Meeting, groups: Collection[str]
) -> dict[str, Question]:
    questions = sieve.sift("question", lambda meeting: meeting.questioning.questions)
    return {
        key: replace(
            question,
            group=among(question.group, groups),
            request=among(question.request, meeting.requests),
        )
        for key, question in questions.items()
    }


def _rounds(sieve: PrivacyFilter, questions: Collection[str]) -> dict[str, Round]:
    rounds = sieve.sift("round", lambda meeting: meeting.questioning.rounds, ("finished",))
    return {
        key: replace(entry, questions=those_among(entry.questions, questions))
        for key, entry in rounds.items()
    }
