"""What a notice says and keeps back, and its calendar file."""

from datetime import date

import pytest
from msgspec.structs import replace

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.agenda.insertion import InsertItem
from hub.meeting.kinds import AttendanceKind, ItemStage
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.session import OpenSitting
from office.planning.convening.calendar_file import calendar_file
from office.planning.convening.queries import SentNotice
from office.planning.convening.rules import AgendaEntry, Event, agenda_entries, events_of, readiness
from tests.hub.meeting.sentences import CHAIR, CLERK, Sitting85
from tests.office.planning.convening.notices import MEETING, SUMMONS
from tests.office.sessions.members.council import SIX, at, council


def test_a_secret_item_and_its_parts_are_neutral_lines_and_a_dropped_one_is_none():
    items = MEETING.items | {
        "2": replace(MEETING.items["2"], stage=ItemStage.DROPPED),
        "6": replace(MEETING.items["6"], parent="5"),
    }
    lines = agenda_entries(replace(MEETING, items=items), {"5"})
    assert [line.number for line in lines] == [1, 3, 4, 5, 6]
    assert lines[3:] == tuple(
        AgendaEntry(item=f"{n}", number=n, sitting="B2", secret=True) for n in (5, 6)
    )


def test_a_title_from_a_closed_sitting_stays_neutral_afterwards():
    sitting = Sitting85(council())
    sitting.given(
        (CLERK, RecordAttendance(sitting="B1", people=tuple(SIX), kind=AttendanceKind.PRESENT)),
        (CHAIR, OpenSitting(sitting="B1")),
        (CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự")),
        (CHAIR, StartItem(item="1")),
        (CHAIR, InsertItem(title="Kỷ luật ông X", sitting="B1", reason="Gấp")),
    )
    during = agenda_entries(sitting.meeting, ())
    sitting.ask(CHAIR, DecidePrivacy(sitting="B1", closed=False, reason="Xong"))
    after = agenda_entries(sitting.meeting, ())
    assert [sum(line.secret for line in lines) for lines in (during, after)] == [2, 1]
    assert "ông X" not in f"{during}{after}"


def test_without_dated_sittings_the_sessions_own_days_count():
    bare = replace(MEETING, sittings={})
    assert events_of(bare) == ()
    session = replace(bare.session, starts="2026-12-08", ends="2026-12-10")
    summons = replace(SUMMONS, events=events_of(replace(bare, session=session)))
    assert summons.last_day == date(2026, 12, 10)
    assert [len(lines) for _, lines in summons.by_event()] == [0, 6]
    assert b"DTSTART;VALUE=DATE:20261208\r\nDTEND;VALUE=DATE:20261211" in calendar_of(summons)


@pytest.mark.parametrize(
    ("lacks", "issued", "total", "late", "state"),
    [
        (False, 0, 0, 3, "none"),
        (False, 2, 2, 3, "ready"),
        (True, 0, 0, 0, "missing"),
        (True, 1, 1, 0, "missing"),  # a submission without its draft
        (False, 1, 2, 0, "unissued"),
        (True, 0, 0, 1, "late"),
        (True, 0, 0, None, "none"),
        (False, 0, 1, None, "unissued"),
        (True, 1, 1, None, "none"),  # the opening does not make up for the draft
    ],
)
def test_an_item_needs_a_look_while_documents_are_to_come(lacks, issued, total, late, state):
    assert readiness(SUMMONS.lines[0], issued, total, late, lacks=lacks) == state
    assert readiness(SUMMONS.lines[5], issued, total, late, lacks=lacks) == "secret"


def calendar_of(summons) -> bytes:
    issue = SentNotice(session=1, uid="u", sequence=0, sent_at=at("11-18T09:00"), summons=summons)
    return calendar_file(issue, "https://hdnd.example.test/my/convening/1", "")


def test_the_calendar_file_is_in_utc_folded_and_escaped():
    title = "Thảo luận; chất vấn, a\\b\r\nEND:VEVENT " + "ế" * 80
    event = Event(id="B 1", title=title, starts="2026-12-08T06:30", ends="")
    content = calendar_of(replace(SUMMONS, events=(event,)))
    assert all(len(line) <= 75 and line.decode() for line in content.split(b"\r\n")[:-1])
    lines = content.replace(b"\r\n ", b"").decode().split("\r\n")
    assert lines[3:11] == [
        "BEGIN:VEVENT",
        "UID:u-B%201",
        "SEQUENCE:0",
        "DTSTAMP:20261118T020000Z",
        rf"SUMMARY:Thảo luận\; chất vấn\, a\\b END:VEVENT {'ế' * 80} · Kỳ họp thứ 31",
        "DTSTART:20261207T233000Z",
        "DTEND:20261208T023000Z",
        "URL:https://hdnd.example.test/my/convening/1",
    ]
    assert lines[-3:] == ["END:VEVENT", "END:VCALENDAR", ""]


def test_an_item_whose_draft_went_to_some_delegates_says_so_even_when_late():
    assert readiness(SUMMONS.lines[0], 1, 2, 3, lacks=False, partial=True) == "partial"
