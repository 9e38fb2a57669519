"""Corrects a session's details and a sitting's hours, or deletes a session that never opened."""

from datetime import datetime
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import (
    MAX_TITLE_LENGTH,
    has_begun,
    refuse_closed_session,
    refuse_outside_hall,
    require_sitting,
    require_text,
)
from hub.meeting.kinds import Convener, Stage
from hub.meeting.people import Role
from hub.meeting.sitting.roll_updates import cleared_by_move
from hub.meeting.sitting.session import OFFICE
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

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        refuse_closed_session(meeting)
        details = _checked(meeting.session, self.details, OF_SESSION, (DAY,))
        if "starts" in details and has_begun(meeting):
            raise UserError("start_has_passed")
        return [SessionCorrected(details=details, reason=_reason(meeting, self.reason))]


class CorrectSitting(Command, frozen=True):
    """Correct `title`, `starts`, `ends` (ISO, local time) of a sitting that is not over."""

    allowed: ClassVar = OFFICE
    sitting: str
    details: dict[str, str]
    reason: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_outside_hall(self.room)
        refuse_closed_session(meeting)
        sitting = require_sitting(meeting, self.sitting)
        if sitting.stage is Stage.CLOSED:
            raise UserError("sitting_closed")
        details = _checked(sitting, self.details, OF_SITTING, (DAY, HOUR))
        if "starts" in details and sitting.stage is not Stage.PLANNED:
            raise UserError("start_has_passed")
        reason = _reason(meeting, self.reason)
        cleared = cleared_by_move(meeting, replace(sitting, **details))
        return [*cleared, SittingCorrected(sitting=sitting.id, details=details, reason=reason)]


class SetConvener(Command, frozen=True):
    """State whose meeting this is, even after it has closed. Without a `convener` it is inferred.

    This decides rights on the council, so no role in the meeting itself is enough to send it.
    """

    allowed: ClassVar = frozenset({Role.HUB})
    convener: Convener | None = None
    reason: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if meeting.host:
            raise UserError("only_for_council")
        details = {"convener": str(self.convener or "")}
        return [SessionCorrected(details=details, reason=_reason(meeting, self.reason))]


class DeleteSession(Command, frozen=True):
    """Delete a session that never opened, for `person`, once the office has withdrawn it."""

    allowed: ClassVar = frozenset({Role.HUB})
    person: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        if has_begun(meeting):
            raise UserError("session_begun")
        return [SessionDeleted(person=self.person)]


def _checked(
    was: Session | Sitting, asked: dict[str, str], fields: tuple[str, ...], lengths: tuple[int, ...]
) -> dict[str, str]:
    """Return what is really different; times are ISO texts of one of these lengths."""
    if asked.keys() - fields:
        raise UserError("unknown_detail")
    new = {key: text.strip() for key, text in asked.items() if text.strip() != getattr(was, key)}
    if not new:
        raise UserError("nothing_changed")
    for key, text in new.items():
        if key in ("starts", "ends"):
            check_time(text, lengths)
        elif text or key in NEEDED:
            require_text(text, "title_needed")
    starts, ends = new.get("starts", was.starts), new.get("ends", was.ends)
    if ends < starts[: len(ends)]:  # an end without an hour is the whole day
        raise UserError("ends_before_start")
    return new


def check_time(text: str, lengths: tuple[int, ...]) -> None:
    try:
        whole = datetime.fromisoformat(text).isoformat()
    except ValueError:
        raise UserError("wrong_time") from None
    if text not in (whole[:length] for length in lengths):
        raise UserError("wrong_time")


def _reason(meeting: Meeting, reason: str) -> str:
    return (
        require_text(reason, "reason_needed")
        if has_begun(meeting)
        else reason.strip()[:MAX_TITLE_LENGTH]
    )


class SessionCorrected(Event, frozen=True):
    """Some details of the session read otherwise from now on."""

    details: dict[str, str]
    reason: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        details = dict(self.details)
        stated = details.pop("convener", meeting.convener)
        session = replace(meeting.session, **details)
        return replace(meeting, session=session, convener=Convener(stated) if stated else None)


class SittingCorrected(Event, frozen=True):
    """A sitting has another title or other planned hours."""

    sitting: str
    details: dict[str, str]
    reason: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        corrected = replace(meeting.sittings[self.sitting], **self.details)
        return replace(meeting, sittings={**meeting.sittings, self.sitting: corrected})


class SessionDeleted(Event, frozen=True):
    """The session will not be held. Its journal stays, so its number is never used again."""

    person: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return replace(meeting, deleted=True, session=replace(meeting.session, stage=Stage.CLOSED))


COMMANDS = (CorrectSession, CorrectSitting, SetConvener, DeleteSession)
EVENTS = (SessionCorrected, SittingCorrected, SessionDeleted)
