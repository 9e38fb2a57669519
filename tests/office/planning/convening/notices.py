"""A notice of the small council, and templates as Word writes them."""

import io
from datetime import date

import docx

from office.planning.convening.rules import Details, Summons, agenda_entries, events_of
from tests.hub.meeting.sentences import Sitting85
from tests.office.sessions.members.council import council

MEETING = Sitting85(council()).meeting
SUMMONS = Summons(
    council="HĐND tỉnh",
    session="Kỳ họp thứ 31",
    venue="Số 1, Trầm Hương",
    mark="",
    details=Details(day=date(2026, 11, 18), answer_by=date(2026, 11, 27), number="12/GTT"),
    events=events_of(MEETING),
    lines=agenda_entries(MEETING, {"6"}),
)


def template(*paragraphs: str) -> docx.Document:
    """Return a document in which `|` is where Word has begun a new run."""
    document = docx.Document()
    for text in paragraphs:
        paragraph = document.add_paragraph()
        for run in text.split("|"):
            paragraph.add_run(run)
    return document


def saved(document: docx.Document) -> bytes:
    document.save(made := io.BytesIO())
    return made.getvalue()
