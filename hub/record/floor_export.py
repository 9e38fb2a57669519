"""Who asked to speak and who spoke, as an export tells of it."""

from collections.abc import Mapping
from typing import NamedTuple, TypedDict

from hub.meeting.speaking.clocks import spoken
from hub.meeting.speaking.floor_shapes import groups_speaking, speaking_times
from hub.meeting.speaking.speech_shapes import SpokenShape
from hub.meeting.state.meeting import Meeting, Request
from hub.record.chronicle import Chronicle, Turn
from hub.record.moments import milliseconds
from hub.record.public import Reader
from hub.record.shapes import RequestRecord, SpeakingRecord, SpeechRecord


def requests(meeting: Meeting, chronicle: Chronicle, reader: Reader) -> tuple[RequestRecord, ...]:
    """Return every request to speak, and opinions sent in writing; the public sees none."""
    if reader.public:
        return ()
    return tuple(
        _request(request, chronicle.opinions, reader) for request in meeting.requests.values()
    )


def _request(request: Request, opinions: Mapping[str, int], reader: Reader) -> RequestRecord:
    return RequestRecord(
        id=request.id,
        person=request.person,
        room=request.room,
        item=request.item,
        kind=request.kind,
        asked_at=reader.moment(request.asked_at),
        attempt=request.attempt,
        stage=request.stage,
        reason=request.reason,
        opinion=request.text,
        opinion_at=reader.moment_or_none(opinions.get(request.id)),
    )


def speeches(chronicle: Chronicle, reader: Reader) -> tuple[SpeechRecord, ...]:
    """Return every speech, in the order they began."""
    turns = sorted(chronicle.turns.values(), key=lambda turn: int(turn.speech.id))
    parts = ((turn, _visible_parts(turn, chronicle, reader)) for turn in turns)
    return tuple(_speech(turn, visible, reader) for turn, visible in parts if visible)


class SpeechPart(NamedTuple):
    """A part of a speech that is wholly public or wholly closed."""

    since: int
    until: int | None
    spoken: int


def _visible_parts(turn: Turn, chronicle: Chronicle, reader: Reader) -> list[SpeechPart]:
    """Split a speech where the sitting closed or reopened, and return what the reader may know."""
    speech, end = turn.speech, turn.ended_at
    total = spoken(speech, reader.known.at) if turn.spoken is None else turn.spoken
    parts, since, counted = [], speech.started_at, 0
    for at, turns in chronicle.privacy_changes:
        if speech.id in turns and (end is None or at < end):
            # The hub may stop a clock retroactively, so an earlier reading can be too high.
            so_far = max(counted, min(total, spoken(turns[speech.id].speech, at)))
            parts.append(SpeechPart(since, at, so_far - counted))
            since, counted = at, so_far
    parts.append(SpeechPart(since, end, total - counted))
    return [part for part in parts if reader.may_know(part.since)]


def _speech(turn: Turn, parts: list[SpeechPart], reader: Reader) -> SpeechRecord:
    speech, ended_at = turn.speech, parts[-1].until
    return SpeechRecord(
        id=speech.id,
        person=speech.person,
        room=turn.room,
        item=turn.item if reader.sees_item(turn.item) else None,
        kind=speech.kind,
        attempt=speech.attempt,
        request=speech.request,
        started_at=reader.moment(parts[0].since),
        ended_at=reader.moment_or_none(ended_at),
        allowed_ms=milliseconds(speech.allowed),
        spoken_ms=None if ended_at is None else milliseconds(sum(part.spoken for part in parts)),
    )


def speaking(meeting: Meeting, reader: Reader) -> tuple[SpeakingRecord, ...]:
    """Return what each person has spoken; sums tell of private turns, so the public adds up."""
    return () if reader.public else _sums(speaking_times(meeting))


def speaking_of_groups(meeting: Meeting, reader: Reader) -> tuple[SpeakingRecord, ...]:
    """Return what each delegate group has spoken."""
    return () if reader.public else _sums(groups_speaking(meeting))


class Sums(TypedDict):
    """What was spoken, by person and by group."""

    speaking: tuple[SpeakingRecord, ...]
    groups_speaking: tuple[SpeakingRecord, ...]


def sums(meeting: Meeting, reader: Reader) -> Sums:
    """Return both sums."""
    return Sums(
        speaking=speaking(meeting, reader), groups_speaking=speaking_of_groups(meeting, reader)
    )


def _sums(times: Mapping[str, SpokenShape]) -> tuple[SpeakingRecord, ...]:
    return tuple(
        SpeakingRecord(id=key, spoken_ms=milliseconds(time.used), turns=time.turns)
        for key, time in times.items()
    )
