"""How the floor looks to screens: speaker, queue, one's own place, and who has spoken how long."""

from collections.abc import Mapping

from hub.meeting.agenda.step_back import step_back
from hub.meeting.conditions import business_room
from hub.meeting.kinds import RequestKind, RequestStage
from hub.meeting.memo import MemoizedMap, memoize_last
from hub.meeting.people import Person
from hub.meeting.questioning.question_stages import is_questioning
from hub.meeting.sitting.closed import hidden_from
from hub.meeting.speaking.availability import is_away
from hub.meeting.speaking.clocks import allowed_time
from hub.meeting.speaking.microphones import heard
from hub.meeting.speaking.speech_shapes import (
    FloorPart,
    MicrophonesShape,
    MyRequestShape,
    QueueShape,
    SpeechShape,
    SpokenShape,
    UndoShape,
)
from hub.meeting.state.floor_state import SpeakingTime
from hub.meeting.state.meeting import Meeting, Request, Room, Speech

NOTHING_SPOKEN = SpeakingTime()
NO_CONCERN = (4, 0)
PAST = frozenset({RequestStage.SPOKEN, RequestStage.WITHDRAWN})


def floor_part(meeting: Meeting, room: str) -> FloorPart:
    """Return who speaks, who waits and who may be heard, of the room or the one it joins."""
    now = meeting.rooms[business_room(meeting, room)]
    queue = {key: queued(meeting, meeting.requests[key]) for key in now.queue}
    return FloorPart(
        registration=now.registration,
        debate=now.debate,
        waiting=sum(not entry.shut_out for entry in queue.values()),
        queue=queue,
        order=now.queue,
        microphones=MicrophonesShape(
            mode=now.microphones.mode,
            limit=now.microphones.limit,
            open=heard(meeting, now.id),
            asking=now.microphones.asking,
        ),
        warning_s=meeting.settings.warning,
        speech=speech_shape(meeting, now.speech),
        interrupted=speech_shape(meeting, now.interrupted),
    )


def queued(meeting: Meeting, request: Request) -> QueueShape:
    """Return a request as it stands in the queue."""
    remote = is_remote(meeting, request.person)
    roles = meeting.roles_of(request.person, request.room)
    return QueueShape(
        id=request.id,
        person=request.person,
        kind=request.kind,
        asked_at=request.asked_at,
        attempt=request.attempt,
        turns=meeting.speaking.get(request.person, NOTHING_SPOKEN).turns,
        remote=remote,
        shut_out=hidden_from(meeting, roles, remote=remote) or None,
        question=request.question,
        time_left=request.time_left,
        away=is_away(meeting, request.person) or None,
    )


def is_remote(meeting: Meeting, person: str) -> bool:
    """Say whether somebody takes part from a remote room, as recorded or else as planned."""
    attendance = meeting.attendance.get(meeting.sitting or "", {}).get(person)
    place = meeting.rooms.get(attendance.room if attendance else meeting.people[person].room)
    return place is not None and place.kind == "remote"


def speech_shape(meeting: Meeting, speech: Speech | None) -> SpeechShape | None:
    """Return a speech with its clock, if there is one."""
    if speech is None:
        return None
    return SpeechShape(
        id=speech.id,
        person=speech.person,
        kind=speech.kind,
        started_at=speech.started_at,
        allowed=speech.allowed,
        attempt=speech.attempt,
        turns=meeting.speaking.get(speech.person, NOTHING_SPOKEN).turns,
        ends_at=speech.ends_at,
        left=speech.left,
        auto_paused=speech.auto_paused or None,
        question=meeting.requests[speech.request].question,
    )


def skipped_requests(meeting: Meeting, room: str) -> dict[str, QueueShape]:
    """Return the requests passed over on the item under way, in the order of asking."""
    now = meeting.rooms[business_room(meeting, room)]
    return {
        request.id: queued(meeting, request)
        for request in _skipped(meeting.requests)
        if (request.room, request.item) == (now.id, now.item)
    }


@memoize_last
def _skipped(requests: Mapping[str, Request]) -> tuple[Request, ...]:
    current = current_requests(requests)
    return tuple(request for request in current if request.stage is RequestStage.SKIPPED)


@memoize_last
def current_requests(requests: Mapping[str, Request]) -> list[Request]:
    """Return the requests that a screen may still show. Late in a session, most are past."""
    return [request for request in requests.values() if request.stage not in PAST]


def undo_shape(meeting: Meeting, room: str) -> UndoShape | None:
    """Return the desk's last act that can be taken back, until `until`."""
    kept = step_back(meeting, room) or meeting.rooms[room].undoable
    if kept is None:
        return None
    return UndoShape(number=kept.number, act=kept.act, until=kept.until, actor=kept.actor)


# One's own request.


def own_request(meeting: Meeting, person: str) -> MyRequestShape | None:
    """Return the request that concerns a person most just now, with its place and wait."""
    mine = reversed(_by_person(meeting.requests).get(person, ()))  # of several alike, the last
    request = min(mine, key=lambda entry: concern(meeting, entry), default=None)
    if request is None or concern(meeting, request) == NO_CONCERN:
        return None
    room = meeting.rooms[request.room]
    queued_now = request.id in room.queue
    return MyRequestShape(
        id=request.id,
        kind=request.kind,
        stage=request.stage,
        asked_at=request.asked_at,
        place=len(_ahead(meeting, room, request)) + 1 if queued_now else None,
        wait=wait_after_speech(meeting, room, request) if queued_now else None,
        wait_from=speech_end(room, request) if queued_now else None,
        reason=request.reason or None,
    )


def concern(meeting: Meeting, request: Request) -> tuple[int, int]:
    """Return how much a request concerns its person, smallest most: speaking comes first."""
    room = meeting.rooms[request.room]
    if request.stage is RequestStage.SPEAKING:
        return 0, 0
    if request.id in room.queue:
        return 1, room.queue.index(request.id)
    if request.stage in (RequestStage.WAITING, RequestStage.SKIPPED):
        return 2, 0
    answered = request.stage in (RequestStage.REJECTED, RequestStage.WRITTEN)
    return (3, 0) if answered and request.item == room.item else NO_CONCERN


def _ahead(meeting: Meeting, room: Room, request: Request) -> list[Request]:
    """Return the requests that are called before this one: none of those who are away."""
    ahead = (meeting.requests[other] for other in room.queue[: room.queue.index(request.id)])
    return [entry for entry in ahead if not is_away(meeting, entry.person)]


def wait_after_speech(meeting: Meeting, room: Room, request: Request) -> int:
    """Return the time allowed to those ahead, and what is left of speeches that stand."""
    questioning = is_questioning(meeting, room.item)
    time = sum(
        entry.time_left
        or allowed_time(meeting.settings, entry.kind, entry.attempt, questioning=questioning)
        for entry in _ahead(meeting, room, request)
    )
    if request.kind is RequestKind.POINT_OF_ORDER:
        return time  # it waits for no speech, it interrupts it
    return time + sum(
        max(0, speech.left or 0) for speech in (room.speech, room.interrupted) if speech
    )


def speech_end(room: Room, request: Request) -> int | None:
    """Return when the running speech ends that a request waits for."""
    if room.speech is None or request.kind is RequestKind.POINT_OF_ORDER:
        return None
    return room.speech.ends_at


def can_write(meeting: Meeting, person: str) -> str | None:
    """Return the person's last request that can be sent in writing instead."""
    open_stages = RequestStage.WAITING, RequestStage.SKIPPED
    mine = reversed(_by_person(meeting.requests).get(person, ()))
    return next((request.id for request in mine if request.stage in open_stages), None)


@memoize_last
def _by_person(requests: Mapping[str, Request]) -> dict[str, list[Request]]:
    mine: dict[str, list[Request]] = {}
    for request in current_requests(requests):
        mine.setdefault(request.person, []).append(request)
    return mine


# Who has spoken, and how long.


def speaking_times(meeting: Meeting) -> dict[str, SpokenShape]:
    """Return what each person has spoken so far in the session."""
    return _SPOKEN.of(meeting.speaking)


_SPOKEN = MemoizedMap[SpeakingTime, SpokenShape](
    lambda time: SpokenShape(used=time.used, turns=time.turns)
)


def groups_speaking(meeting: Meeting) -> dict[str, SpokenShape]:
    """Return what each delegate group has spoken so far in the session, silent groups included."""
    used, turns = dict.fromkeys(meeting.groups, 0), dict.fromkeys(meeting.groups, 0)
    for person, time in meeting.speaking.items():
        group = meeting.people[person].group
        if group in used:
            used[group] += time.used
            turns[group] += time.turns
    return {group: SpokenShape(used=used[group], turns=turns[group]) for group in used}


def not_spoken(meeting: Meeting) -> tuple[str, ...]:
    """Return the delegates in office who have not had a turn yet."""
    return _silent(meeting.people, meeting.speaking)


@memoize_last
def _silent(people: Mapping[str, Person], speaking: Mapping[str, SpeakingTime]) -> tuple[str, ...]:
    return tuple(
        person.id
        for person in people.values()
        if person.mandate and not speaking.get(person.id, NOTHING_SPOKEN).turns
    )
