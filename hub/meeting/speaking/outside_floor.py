"""Who asked, spoke and was questioned, as those know it whom closed times have shut out."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.kinds import RequestStage
from hub.meeting.sitting.sieve import among, those_among
from hub.meeting.speaking.floor_shapes import NOTHING_SPOKEN
from hub.meeting.state.floor_state import SpeakingTime
from hub.meeting.state.question_state import Questioning

if TYPE_CHECKING:
    from collections.abc import Collection

    from hub.meeting.sitting.sieve import Sieve
    from hub.meeting.state.meeting import Meeting, Request
    from hub.meeting.state.question_state import IssueGroup, Question, Round


def known_requests(sieve: Sieve) -> dict[str, Request]:
    """Return who speaks and waits now, and the requests that were dealt with in public."""
    whole = sieve.meeting
    present = {key for room in whole.rooms.values() for key in room.queue}
    present |= {key for key, one in whole.requests.items() if one.stage is RequestStage.SPEAKING}
    known = sieve.sift("request", lambda meeting: meeting.requests, present=present)
    stages = {key: whole.requests[key].stage for key in known}
    return {  # a speech that began in public is known, wherever it ended
        key: replace(one, stage=stages[key], time_left=None)  # it may tell of time in private
        for key, one in known.items()
        if one.stage in (stages[key], RequestStage.SPEAKING)
    }


def known_speaking(sieve: Sieve) -> dict[str, SpeakingTime]:
    """Return how much everybody has spoken, less what was spoken in private."""
    known = dict(sieve.meeting.speaking)
    for veil in sieve.veils:
        for who, then in veil.after.speaking.items():
            was, now = veil.before.speaking.get(who, NOTHING_SPOKEN), known[who]
            used, turns = now.used - then.used + was.used, now.turns - then.turns + was.turns
            known[who] = SpeakingTime(used=used, turns=turns)
    return known


def known_questioning(sieve: Sieve, known: Meeting) -> Meeting:
    """Return the known meeting with its questioning; promises are the desk's alone."""
    whole, groups = sieve.meeting.questioning, _groups(sieve, known)
    questions = _questions(sieve, known, groups)
    questioning = Questioning(
        office_holders=whole.office_holders,
        groups=groups,
        questions=questions,
        rounds=_rounds(sieve, questions),
        called=whole.called,
    )
    requests = {
        key: replace(one, question=among(one.question, questions)) if one.question else one
        for key, one in known.requests.items()
    }
    return replace(known, questioning=questioning, requests=requests)


def _groups(sieve: Sieve, known: Meeting) -> dict[str, IssueGroup]:
    groups = sieve.sift("issues", lambda meeting: meeting.questioning.groups)
    return {key: replace(one, vote=among(one.vote, known.votes)) for key, one in groups.items()}


def _questions(sieve: Sieve, known: Meeting, groups: Collection[str]) -> dict[str, Question]:
    questions = sieve.sift("question", lambda meeting: meeting.questioning.questions)
    return {
        key: replace(
            one,
            group=among(one.group, groups),
            request=among(one.request, known.requests),
        )
        for key, one in questions.items()
    }


def _rounds(sieve: Sieve, questions: Collection[str]) -> dict[str, Round]:
    rounds = sieve.sift("round", lambda meeting: meeting.questioning.rounds, ("finished",))
    return {
        key: replace(one, questions=those_among(one.questions, questions))
        for key, one in rounds.items()
    }
