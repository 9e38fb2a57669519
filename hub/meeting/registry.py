"""The registry of all commands and events, and the journal's encoding of events."""

from typing import Any, Union

import msgspec

from hub.meeting.agenda import agenda, agenda_versions, insertion, programme
from hub.meeting.base import Command, Event
from hub.meeting.media import admission, call, remote_floor
from hub.meeting.personnel import (
    election_ballots,
    election_results,
    elections,
    sheet_ballots,
    sheet_counts,
    sheet_results,
    sheet_setup,
)
from hub.meeting.questioning import (
    office_holders,
    oral_answers,
    promises,
    question_groups,
    question_requests,
    question_rounds,
    questions,
    showing,
    written_answers,
)
from hub.meeting.rules import rule_book, setting_table
from hub.meeting.sitting import (
    attendance,
    closed,
    demonstration,
    group_closure,
    group_rooms,
    hall,
    home,
    hours,
    membership,
    notes,
    notices,
    presentations,
    rehearsal,
    roll_updates,
    rooms,
    session,
    session_changes,
    sittings,
    standby,
    summaries,
    suspensions,
)
from hub.meeting.speaking import (
    clocks,
    floor,
    floor_return,
    microphones,
    queue,
    registration,
    room_requests,
    speakers,
    undo,
    written_opinions,
)
from hub.meeting.verifiable import decryption, encrypted_ballots, key_ceremony
from hub.meeting.votes import (
    amendments,
    ballots,
    chair_ballot,
    committee,
    corrections,
    desk_counts,
    hands,
    losses,
    room_hands,
    secret_ballots,
    series,
    texts,
    unreached,
    vote_end,
    vote_quorum,
    vote_results,
    vote_start,
)

SUBJECTS: tuple[Any, ...] = (
    session,
    sittings,
    session_changes,
    closed,
    roll_updates,
    rooms,
    membership,
    suspensions,
    home,
    setting_table,
    notes,
    demonstration,
    rehearsal,
    standby,
    hours,
    rule_book,
    attendance,
    admission,
    call,
    agenda,
    programme,
    insertion,
    agenda_versions,
    summaries,
    group_closure,
    group_rooms,
    speakers,
    registration,
    queue,
    floor,
    clocks,
    floor_return,
    remote_floor,
    written_opinions,
    office_holders,
    question_groups,
    questions,
    question_requests,
    oral_answers,
    question_rounds,
    written_answers,
    promises,
    showing,
    microphones,
    undo,
    hall,
    presentations,
    notices,
    series,
    amendments,
    vote_start,
    texts,
    unreached,
    vote_end,
    vote_quorum,
    ballots,
    chair_ballot,
    secret_ballots,
    corrections,
    hands,
    room_hands,
    room_requests,
    vote_results,
    sheet_setup,
    sheet_ballots,
    sheet_results,
    committee,
    sheet_counts,
    desk_counts,
    elections,
    election_ballots,
    election_results,
    key_ceremony,
    encrypted_ballots,
    decryption,
    losses,
)

COMMANDS: tuple[type[Command], ...] = tuple(
    command for subject in SUBJECTS for command in subject.COMMANDS
)
EVENTS: tuple[type[Event], ...] = tuple(event for subject in SUBJECTS for event in subject.EVENTS)

AnyCommand = Union[COMMANDS]  # type: ignore[valid-type]  # noqa: UP007 - built from data
AnyEvent = Union[EVENTS]  # type: ignore[valid-type]  # noqa: UP007 - built from data

_encoder = msgspec.json.Encoder()
_event_decoder = msgspec.json.Decoder(AnyEvent)


def encode_event(event: Event) -> bytes:
    """Encode an event as the bytes that the journal stores and hashes."""
    return _encoder.encode(event)


def decode_event(body: bytes) -> Event:
    """Decode a journal row's event. An unknown type raises ValidationError."""
    event: Event = _event_decoder.decode(body)
    return event
