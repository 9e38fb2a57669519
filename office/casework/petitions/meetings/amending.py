"""Changes a voters' meeting's day, hour or venue through its invitation.

A clerk edits those fields on the invitation's draft. They are stored as requests, and reach the
meeting only when the invitation is issued.
"""

from collections.abc import Mapping
from datetime import date
from typing import Any

from msgspec.structs import replace

from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.casework.petitions.meetings import host_views, papers, store
from office.casework.petitions.meetings.rules import OPEN
from office.casework.petitions.tables import VoterMeeting
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.subjects import Subject
from office.kit.tabular.cells import format_value
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.answers import take_requests
from office.papers.paperwork.corrections import first_subject
from office.papers.paperwork.drafts import PaperDraft, RecordField

LONGEST_VENUE = 200


def load_invitation(request: PageRequest, key: str) -> PaperDraft | None:
    if (draft := papers.load_invitation(request, key)) is None:
        return None
    meeting = store.read(request.db, parse_id(key))

    def reword(values: Mapping[str, str]) -> PaperDraft:
        moved = replace(meeting, **_columns(meeting, values))
        return replace(papers.invitation_draft(moved), fields=_fields_of(moved))

    return replace(draft, fields=_fields_of(meeting), reword=reword)


def _fields_of(meeting: VoterMeeting) -> tuple[RecordField, ...]:
    """Return the day, hour and venue as fields, which can be changed while the meeting is open."""
    fields = (
        RecordField(
            "day", "meetings.day", "date", meeting.day.isoformat(), format_value(meeting.day)
        ),
        RecordField("hour", "meetings.hour", "time", meeting.hour, meeting.hour),
        RecordField(
            "venue", "meetings.venue", "place", meeting.venue, meeting.venue or meeting.place
        ),
    )
    return tuple(replace(field, allowed=meeting.state in OPEN) for field in fields)


def _columns(meeting: VoterMeeting, values: Mapping[str, str]) -> dict[str, Any]:
    """Return the meeting's columns with the requested day, hour and venue."""
    hour = values.get("hour", meeting.hour)
    if meeting.ends and meeting.ends <= hour:
        raise UserError("meetings.ends_early")
    return {
        "day": date.fromisoformat(values["day"]) if "day" in values else meeting.day,
        "hour": hour,
        "venue": within(values.get("venue", meeting.venue), LONGEST_VENUE),
    }


def issued(tx: Change, paper: OutgoingPaper) -> None:
    """Apply the changes that an issued invitation asks for, and tell the commune of a new time."""
    subject = Subject.parse(first_subject(tx.connection, paper.subject))
    if subject.kind != papers.SUBJECT:
        return
    if not (requests := take_requests(tx.connection, paper.subject)):
        return
    meeting = store.read(tx.connection, subject.id)
    for name, request in requests.items():
        request.require_unchanged(str(getattr(meeting, name)))
    store.amend(
        tx, meeting, **_columns(meeting, {name: asked.value for name, asked in requests.items()})
    )
    if requests.keys() & {"day", "hour"}:
        host_views.ask_commune(tx, store.read(tx.connection, meeting.id))
