"""Every command that can be asked and every event that can happen, by its name."""

from typing import Any, Union

import msgspec

from hub.meeting.agenda import agenda, agenda_versions, programme
from hub.meeting.base import Command, Event
from hub.meeting.media import admission, remote_floor
from hub.meeting.personnel import (
    election_ballots,
    election_results,
    elections,
    sheet_ballots,
    sheet_counts,
    sheet_preparing,
    sheet_results,
)
from hub.meeting.questioning import (
    answering,
    office_holders,
    promises,
    question_groups,
    question_rounds,
    questioning,
    questions,
    written_answers,
)
from hub.meeting.rules import rule_book, setting_table
from hub.meeting.sitting import (
    attendance,
    closed,
    convening,
    copies,
    demonstration,
    group_rooms,
    groups_ending,
    hall,
    home,
    hours,
    membership,
    notices,
    presenting,
    rehearsal,
    rooms,
    session,
    sittings,
    summaries,
)
from hub.meeting.speaking import (
    clocks,
    floor,
    microphones,
    queue,
    registration,
    room_requests,
    speakers,
    undo,
    writing,
    yielding,
)
from hub.meeting.verifiable import casting, sealing, unlocking
from hub.meeting.votes import (
    amendments,
    ballots,
    committee,
    corrections,
    desk_counts,
    hands,
    room_hands,
    secret_ballots,
    series,
    vote_closing,
    vote_opening,
    vote_quorum,
    vote_results,
)

SUBJECTS: tuple[Any, ...] = (
    session,
    sittings,
    convening,
    closed,
    rooms,
    membership,
    home,
    setting_table,
    demonstration,
    rehearsal,
    copies,
    hours,
    rule_book,
    attendance,
    admission,
    agenda,
    programme,
    agenda_versions,
    summaries,
    groups_ending,
    group_rooms,
    speakers,
    registration,
    queue,
    floor,
    clocks,
    yielding,
    remote_floor,
    writing,
    office_holders,
    question_groups,
    questions,
    questioning,
    answering,
    question_rounds,
    written_answers,
    promises,
    microphones,
    undo,
    hall,
    presenting,
    notices,
    series,
    amendments,
    vote_opening,
    vote_closing,
    vote_quorum,
    ballots,
    secret_ballots,
    corrections,
    hands,
    room_hands,
    room_requests,
    vote_results,
    sheet_preparing,
    sheet_ballots,
    sheet_results,
    committee,
    sheet_counts,
    desk_counts,
    elections,
    election_ballots,
    election_results,
    sealing,
    casting,
    unlocking,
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
    """Return the bytes of an event as the journal keeps and digests them."""
    return _encoder.encode(event)


def decode_event(body: bytes) -> Event:
    """Return the event of a journal row; a name this hub does not know raises ValidationError."""
    event: Event = _event_decoder.decode(body)
    return event
