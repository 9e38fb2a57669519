"""Gives a session the venue, day and hour that its issued notice asks for."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING, Any

from msgspec.structs import replace

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.sitting.session_changes import DAY, CorrectSession, CorrectSitting
from office.convening import mail, registration
from office.convening.queries import SUBJECT
from office.convening.rules import events_of
from office.official.marks import plain_text
from office.official.texts import dated
from office.paperwork.corrections import first_subject
from office.paperwork.drafts import RecordField, say
from office.paperwork.journal_queue import queue_update, queued_update
from office.paperwork.journal_updates import JournalRecord, Step, check_requests
from office.paperwork.store import get_edition
from office.paperwork.tokens import find_run, keys_of
from office.session.details.rules import update_title

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping, Sequence

    from sqlalchemy import Connection, Engine, Row

    from hub.meeting.base import Command
    from hub.meeting.state.meeting import Meeting
    from hub.settings import Settings
    from office.convening.rules import Event, Summons
    from office.kit.changes import Change
    from office.paperwork.answers import ChangeRequest
    from office.paperwork.drafts import Draft
    from office.paperwork.paper import Paper
    from office.paperwork.store import Edition


def amendable(
    word: Callable[[Summons], Draft], summons: Summons, meeting: Meeting | None = None
) -> Draft:
    """Word a notice whose venue and opening may change. A `meeting` may refuse other values."""

    def reword(values: Mapping[str, str]) -> Draft:
        changed = _changed(summons, values)
        if meeting:
            for _, command in _commands(meeting, values, say("convening.title")):
                command.decide(meeting, CommandContext(HUB_ACTOR, meeting.at))
        return amendable(word, changed)

    draft = word(summons)
    return replace(draft, fields=tuple(_fields(summons, draft)), reword=reword)


def _values(venue: str, events: Sequence[Event]) -> dict[str, str]:
    starts = events[0].starts if events else ""
    return {"venue": venue, "day": starts[:DAY], "hour": starts[DAY + 1 :]}


def _fields(summons: Summons, draft: Draft) -> Iterator[RecordField]:
    venue, day, hour = _values(summons.venue, summons.events).values()
    yield RecordField("venue", "convening.field_venue", "place", venue, venue)
    if hour:
        yield RecordField("hour", "convening.field_hour", "time", hour, hour)
    # Only the first sentence tells of the opening. The closing may be on the same day.
    opening = () if isinstance(draft.facts, str) else (plain_text(draft.facts[0]),)
    yield RecordField("day", "convening.field_day", "date", day, dated(summons.first_day), opening)


def _changed(summons: Summons, values: Mapping[str, str]) -> Summons:
    events = _moved(summons.events, values)
    if "day" in values and events[0].day < summons.details.day:
        raise UserError("convening.opens_too_early")
    details = replace(summons.details, answer_by=min(summons.details.answer_by, events[0].day))
    venue = values.get("venue", summons.venue)
    changed = replace(summons, venue=venue, events=events, details=details)
    if "venue" in values and "venue" in changed.blanks:
        raise UserError("paperwork.value_needed")
    return changed


def _shift(events: Sequence[Event], values: Mapping[str, str]) -> timedelta:
    return date.fromisoformat(values["day"]) - events[0].day if "day" in values else timedelta()


def _later(time: str, by: timedelta) -> str:
    return time and f"{date.fromisoformat(time[:DAY]) + by}{time[DAY:]}"


def _moved(events: Sequence[Event], values: Mapping[str, str]) -> tuple[Event, ...]:
    """Move all sittings as far as the first day. Only the first one gets another hour."""
    by, moved = _shift(events, values), []
    for event in events:
        starts = _later(event.starts, by)
        if "hour" in values and event is events[0]:
            starts = f"{starts[:DAY]}T{values['hour']}"
        title = event.title
        if starts != event.starts:
            title = update_title(title, event.starts, starts)
        moved.append(replace(event, title=title, starts=starts, ends=_later(event.ends, by)))
    if "hour" in values and any(other.starts < moved[0].starts for other in moved):
        raise UserError("convening.opens_too_late")
    return tuple(moved)


def _commands(
    meeting: Meeting, values: Mapping[str, str], reason: str
) -> Iterator[tuple[str, Command]]:
    """Yield the commands that the session's own form would send, each with the field it is for."""
    session, events = meeting.session, events_of(meeting)
    if values.get("venue", session.venue) != session.venue:
        yield "venue", CorrectSession(details={"venue": values["venue"]}, reason=reason)
    by = _shift(events, values)
    days = {"starts": _later(session.starts, by), "ends": _later(session.ends, by)}
    if by and any(days.values()):
        yield "day", CorrectSession(details=days, reason=reason)
    for old, new in zip(events, _moved(events, values), strict=True):
        if new != old and new.id in meeting.sittings:
            details = {"title": new.title, "starts": new.starts, "ends": new.ends}
            command = CorrectSitting(sitting=new.id, details=details, reason=reason)
            yield "day" if by else "hour", command


def _steps(
    connection: Connection,
    edition: Edition,
    requests: Mapping[str, ChangeRequest],
    meeting: Meeting,
) -> Iterator[Step]:
    current = _values(meeting.session.venue, events_of(meeting))
    for name, request in requests.items():
        request.require_unchanged(current[name])
    values = {name: request.value for name, request in requests.items()}
    reason = say("convening.by_notice", number=edition.notation)
    for name, command in _commands(meeting, values, reason):
        yield Step(requests[name].by, command)


SESSION = JournalRecord("session", _steps)


def _is_notice(connection: Connection, subject: str) -> bool:
    return first_subject(connection, subject).startswith(SUBJECT)


def check_signing(office: Engine, settings: Settings, paper: int) -> None:
    registration.check_numbering(office, settings, paper)
    with office.connect() as connection:
        edition = get_edition(connection, paper)
        is_notice = edition and _is_notice(connection, edition.subject)
    if is_notice:
        check_requests(office, settings, paper, SESSION)


def issued(tx: Change, paper: Row[Any]) -> None:
    mail.on_issued(tx, paper)
    if paper.session and _is_notice(tx.connection, paper.subject):
        queue_update(tx, paper, SESSION.name)


def why_unsendable(connection: Connection, notice: Paper, language: str) -> str:
    """Say why a notice must not go out: its letters would tell other values than its paper."""
    if notice.stored.answers and (notice.review.requests or notice.review.overtaken):
        return text(language, "convening.awaits_issue")
    if update := notice.edition and queued_update(connection, notice.edition.id):
        return update.describe(language)
    signed = keys_of(notice.stored.submitted_facts)
    values = (keys_of(field.words) for field in notice.draft.fields)
    if notice.locked and notice.outdated and any(v and find_run(signed, v) is None for v in values):
        return text(language, "convening.signed_otherwise")
    return ""
