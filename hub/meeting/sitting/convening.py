"""Slips in how a session was convened are put right: its name, kind and venue, a sitting's hour."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, ClassVar

from msgspec.structs import replace

from hub.meeting.base import Asked, Command, Event, Refused, Stamp
from hub.meeting.conditions import (
    TITLE,
    begun,
    checked_text,
    known_sitting,
    refuse_closed_session,
    refuse_outside_hall,
)
from hub.meeting.kinds import Stage
from hub.meeting.sitting.session import OFFICE

if TYPE_CHECKING:
    from hub.meeting.state.meeting import Meeting, Session, Sitting

OF_SESSION = ("name", "council", "term", "number", "kind", "venue", "starts", "ends")
OF_SITTING = ("title", "starts", "ends")
NEEDED = ("name", "council", "title")
DAY, HOUR = len("2026-12-08"), len("2026-12-08T08:00")


class CorrectSession(Command, frozen=True):
    """Correct `name`, `council`, `term`, `number`, `kind`, `venue`, `starts`, `ends` (ISO days).

    Once the session is open it takes a reason, and the first day stays: the rules in force are
    those of that day.
    """

    allowed: ClassVar = OFFICE
    details: dict[str, str]
    reason: str = ""

    def decide(self, meeting: Meeting, asked: Asked) -> list[Event]:
        refuse_outside_hall(self.room)
        refuse_closed_session(meeting)
        details = _checked(meeting.session, self.details, OF_SESSION, (DAY,))
        if "starts" in details and begun(meeting):
            raise Refused("start_has_passed")
        return [SessionCorrected(details=details, reason=_reason(meeting, self.reason))]


class CorrectSitting(Command, frozen=True):
    """Correct `title`, `starts`, `ends` (ISO, local time) of a sitting that is not over."""

    allowed: ClassVar = OFFICE
    sitting: str
    details: dict[str, str]
    reason: str = ""

    def decide(self, meeting: Meeting, asked: Asked) -> list[Event]:
        refuse_outside_hall(self.room)
        refuse_closed_session(meeting)
        sitting = known_sitting(meeting, self.sitting)
        if sitting.stage is Stage.CLOSED:
            raise Refused("sitting_closed")
        details = _checked(sitting, self.details, OF_SITTING, (DAY, HOUR))
        if "starts" in details and sitting.stage is not Stage.PLANNED:
            raise Refused("start_has_passed")
        reason = _reason(meeting, self.reason)
        return [SittingCorrected(sitting=sitting.id, details=details, reason=reason)]


def _checked(
    was: Session | Sitting, asked: dict[str, str], fields: tuple[str, ...], lengths: tuple[int, ...]
) -> dict[str, str]:
    """Return what is really different; times are ISO texts of one of these lengths."""
    if asked.keys() - fields:
        raise Refused("unknown_detail")
    new = {key: text.strip() for key, text in asked.items() if text.strip() != getattr(was, key)}
    if not new:
        raise Refused("nothing_changed")
    for key, text in new.items():
        if key in ("starts", "ends"):
            _check_time(text, lengths)
        elif text or key in NEEDED:
            checked_text(text, "title_needed")
    starts, ends = new.get("starts", was.starts), new.get("ends", was.ends)
    if ends < starts[: len(ends)]:  # an end without an hour is the whole day
        raise Refused("ends_before_start")
    return new


def _check_time(text: str, lengths: tuple[int, ...]) -> None:
    try:
        whole = datetime.fromisoformat(text).isoformat()
    except ValueError:
        raise Refused("wrong_time") from None
    if text not in (whole[:length] for length in lengths):
        raise Refused("wrong_time")


def _reason(meeting: Meeting, reason: str) -> str:
    return checked_text(reason, "reason_needed") if begun(meeting) else reason.strip()[:TITLE]


class SessionCorrected(Event, frozen=True):
    """Some details of the session read otherwise from now on."""

    details: dict[str, str]
    reason: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return replace(meeting, session=replace(meeting.session, **self.details))


class SittingCorrected(Event, frozen=True):
    """A sitting has another title or other planned hours."""

    sitting: str
    details: dict[str, str]
    reason: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        corrected = replace(meeting.sittings[self.sitting], **self.details)
        return replace(meeting, sittings={**meeting.sittings, self.sitting: corrected})


COMMANDS = (CorrectSession, CorrectSitting)
EVENTS = (SessionCorrected, SittingCorrected)
