"""Reads a session's journal as one who trusts nothing, and names the first event that is wrong."""

import struct
from collections.abc import Iterable, Iterator
from typing import NamedTuple

import msgspec

from db import journal
from hub.meeting.base import Event, Stamp
from hub.meeting.registry import decode_event
from hub.meeting.state.meeting import Meeting
from hub.meeting.step import apply_event


class VerificationError(Exception):
    """The first event that does not fit, and why: a key of the catalogue under `cli.misfit.`.

    `session` is told by whoever proves several; 0 is none of them.
    """

    session = 0

    def __init__(self, number: int, what: str, **values: str) -> None:
        super().__init__(f"event {number}: {what}")
        self.number = number
        self.what = what
        self.values = values


class Step(NamedTuple):
    """One event that fits, with the meeting before and after it."""

    stamp: Stamp
    event: Event
    before: Meeting
    after: Meeting


def replay(rows: Iterable[journal.Row]) -> Iterator[Step]:
    """Yield every event of a journal, each proven to follow the one before; raise Misfit."""
    meeting, head = Meeting(), journal.Head(0, journal.GENESIS)
    for row in rows:
        check_place(row, meeting, head)
        step = step_of(row, meeting, head)
        yield step
        meeting, head = step.after, journal.Head(row.number, row.digest)


def check_place(row: journal.Row, meeting: Meeting, head: journal.Head) -> None:
    """Raise Misfit unless the row stands where it was written, and is what was written."""
    due = head.number + 1
    if row.number != due:
        raise VerificationError(due, "number")
    if expected_digest(row, head) != row.digest:
        raise VerificationError(due, "digest")
    if row.at < meeting.at:
        raise VerificationError(due, "time")


def expected_digest(row: journal.Row, head: journal.Head) -> bytes:
    """Return the digest the row must have; a column that holds another kind of thing has none."""
    try:
        return journal.digest_of(head.digest, journal.Entry(*row[:6]), row.salt)
    except TypeError, AttributeError, ValueError, OverflowError, struct.error:
        return b""


def step_of(row: journal.Row, meeting: Meeting, head: journal.Head) -> Step:
    """Return what happened; raise Misfit when it is not known, or can't have happened here."""
    try:
        event = decode_event(row.body)
    except msgspec.MsgspecError as unknown:
        raise VerificationError(row.number, "unknown") from unknown
    if type(event).__name__ != row.name:
        raise VerificationError(row.number, "name")
    stamp = Stamp(row.number, row.at, row.actor, head.digest.hex())
    try:
        after = apply_event(meeting, event, stamp)
    except Exception as impossible:  # events out of place fail in as many ways as there are events
        raise VerificationError(row.number, "impossible") from impossible
    return Step(stamp, event, meeting, after)
