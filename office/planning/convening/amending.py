"""Changes a session's venue, day and hour to those that its issued notice states.

A reviewer may ask for another venue, day or hour; the session follows once the notice is issued.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date, timedelta

from msgspec.structs import replace
from sqlalchemy import Connection, Engine

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, Command, CommandContext
from hub.meeting.sitting.session_changes import DAY, CorrectSession, CorrectSitting
from hub.meeting.state.meeting import Meeting
from hub.settings import Settings
from office.kit.changes import Change
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.answers import ChangeRequest
from office.papers.paperwork.corrections import first_subject
from office.papers.paperwork.drafts import PaperDraft, RecordField, say
from office.papers.paperwork.journal_queue import queue_update, queued_update
from office.papers.paperwork.journal_updates import JournalRecord, Step, check_requests
from office.papers.paperwork.paper import AssembledPaper
from office.papers.paperwork.store import Edition, get_edition
from office.papers.paperwork.tokens import find_run, keys_of
from office.planning.convening import mail, registration
from office.planning.convening.queries import SUBJECT
from office.planning.convening.rules import Event, Summons, events_of, opening_of
from office.sessions.session.details.rules import update_title
from office.text.official.marks import plain_text
from office.text.official.texts import dated


def amendable(
    make_draft: Callable[[Summons], PaperDraft], summons: Summons, meeting: Meeting | None = None
) -> PaperDraft:
    """Return the draft of a notice in which the venue, opening day and hour can be changed.

    If `meeting` is given, values that its rules refuse raise a UserError.
    """

    def reword(values: Mapping[str, str]) -> PaperDraft:
        changed = _amended(summons, values)
        if meeting:
            for _, command in _commands(meeting, values, say("convening.title")):
                command.decide(meeting, CommandContext(HUB_ACTOR, meeting.at))
        return amendable(make_draft, changed)

    draft = make_draft(summons)
    return replace(draft, fields=tuple(_fields(summons, draft)), reword=reword)


def _amendable_values(venue: str, events: Sequence[Event]) -> dict[str, str]:
    starts = opening_of(events)
    return {"venue": venue, "day": starts[:DAY], "hour": starts[DAY + 1 :]}


def _fields(summons: Summons, draft: PaperDraft) -> Iterator[RecordField]:
    """Yield the fields that can be amended, each with the words that state it in the notice."""
    venue, day, hour = _amendable_values(summons.venue, summons.events).values()
    yield RecordField("venue", "convening.field_venue", "place", venue, venue)
    if hour:
        yield RecordField("hour", "convening.field_hour", "time", hour, hour)
    # Only the first sentence tells of the opening. The closing may be on the same day.
    opening = () if isinstance(draft.facts, str) else (plain_text(draft.facts[0]),)
    yield RecordField("day", "convening.field_day", "date", day, dated(summons.first_day), opening)


def _amended(summons: Summons, values: Mapping[str, str]) -> Summons:
    """Return the notice with the new venue, day or hour in `values`.

    Refuse an empty venue, or an opening before the notice's own date.
    """
    events = _moved_events(summons.events, values)
    if "day" in values and events[0].day < summons.details.day:
        raise UserError("convening.opens_too_early")
    details = replace(summons.details, answer_by=min(summons.details.answer_by, events[0].day))
    venue = values.get("venue", summons.venue)
    changed = replace(summons, venue=venue, events=events, details=details)
    if "venue" in values and "venue" in changed.blanks:
        raise UserError("paperwork.value_needed")
    return changed


def _shift(events: Sequence[Event], values: Mapping[str, str]) -> timedelta:
    """Return how far the new opening day in `values` lies from the present one."""
    return date.fromisoformat(values["day"]) - events[0].day if "day" in values else timedelta()


def _shifted(time: str, by: timedelta) -> str:
    """Return an ISO day or time moved by whole days. An empty one stays empty."""
    return time and f"{date.fromisoformat(time[:DAY]) + by}{time[DAY:]}"


def _moved_events(events: Sequence[Event], values: Mapping[str, str]) -> tuple[Event, ...]:
    """Return the sittings, all moved as far as the opening day. Only the first gets a new hour."""
    by, moved = _shift(events, values), []
    for event in events:
        starts = _shifted(event.starts, by)
        if "hour" in values and event is events[0]:
            starts = f"{starts[:DAY]}T{values['hour']}"
        title = event.title
        if starts != event.starts:
            title = update_title(title, event.starts, starts)
        moved.append(replace(event, title=title, starts=starts, ends=_shifted(event.ends, by)))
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
    days = {"starts": _shifted(session.starts, by), "ends": _shifted(session.ends, by)}
    if by and any(days.values()):
        yield "day", CorrectSession(details=days, reason=reason)
    for old, new in zip(events, _moved_events(events, values), strict=True):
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
    """Yield the journal's commands for the changes requested in an issued notice.

    Refuse a request if the session's value has changed since it was made.
    """
    current = _amendable_values(meeting.session.venue, events_of(meeting))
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
    """Refuse to sign a notice that has blanks, or asks for changes that the session refuses."""
    registration.check_numbering(office, settings, paper)
    with office.connect() as connection:
        edition = get_edition(connection, paper)
        is_notice = edition and _is_notice(connection, edition.subject)
    if is_notice:
        check_requests(office, settings, paper, SESSION)


def issued(tx: Change, paper: OutgoingPaper) -> None:
    """Store an issued notice's number, mail the signed file, and queue its changes."""
    mail.on_issued(tx, paper)
    if paper.session and _is_notice(tx.connection, paper.subject):
        queue_update(tx, paper, SESSION.name)


def why_unsendable(connection: Connection, notice: AssembledPaper, language: str) -> str:
    """Return why a notice must not be sent yet, or an empty text if it may.

    It must wait while its mails would state other values than the signed paper.
    """
    if notice.stored.answers and (notice.review.requests or notice.review.overtaken):
        return text(language, "convening.awaits_issue")
    if update := notice.edition and queued_update(connection, notice.edition.id):
        return update.describe(language)
    signed = keys_of(notice.stored.submitted_facts)
    values = (keys_of(field.words) for field in notice.draft.fields)
    unsigned = (words for words in values if words and find_run(signed, words) is None)
    if notice.locked and notice.outdated and any(unsigned):
        return text(language, "convening.signed_otherwise")
    return ""
