"""Calendar files, as another library reads them."""

from datetime import UTC, date, datetime, timedelta

import pytest
import vobject
from msgspec.structs import replace

from office.kit.ical import Appointment, build_calendar

LINK = "https://hdnd.example.test/ky-hop?a=1,2;b#c"
SITTING = Appointment(
    uid="u-B%201@hdnd.example.test",
    sequence=3,
    changed_at=0,
    summary="Thảo luận; chất vấn, trả lời",
    starts="2026-12-08T06:30",
    ends="",
    place="P.201\\Nhà A",
    link=LINK,
    details=("Mang\x07 theo\r\ntài liệu", "ế" * 80),
)


def read(*appointments: Appointment, **options: str):
    return vobject.readOne(build_calendar("Test", appointments, **options).decode())


def test_an_event_keeps_its_identity_times_and_words() -> None:
    event = read(SITTING).vevent
    assert (event.uid.value, event.sequence.value) == (SITTING.uid, "3")
    assert event.dtstart.value == datetime(2026, 12, 7, 23, 30, tzinfo=UTC)
    assert event.dtend.value == datetime(2026, 12, 8, 2, 30, tzinfo=UTC)
    assert (event.summary.value, event.location.value) == (SITTING.summary, SITTING.place)
    assert event.description.value == f"Mang theo tài liệu\n{'ế' * 80}\n{LINK}"


def test_whole_days_end_on_the_day_after() -> None:
    event = read(replace(SITTING, starts="2026-12-08", ends="2026-12-09")).vevent
    assert (event.dtstart.value, event.dtend.value) == (date(2026, 12, 8), date(2026, 12, 10))


@pytest.mark.parametrize(
    ("cancelled", "method", "status"),
    [(False, "REQUEST", "CONFIRMED"), (True, "CANCEL", "CANCELLED")],
)
def test_an_invitation_asks_for_no_reply(cancelled: bool, method: str, status: str) -> None:
    sitting = replace(SITTING, cancelled=cancelled)
    calendar = read(sitting, organizer="vp@example.test", attendee="an@example.test")
    event = calendar.vevent
    assert (calendar.method.value, event.status.value) == (method, status)
    assert event.organizer.value == "mailto:vp@example.test"
    assert event.attendee.value == "mailto:an@example.test"
    assert event.attendee.params == {"RSVP": ["FALSE"]}


def test_an_empty_subscription_has_its_name_and_zone() -> None:
    calendar = read(name="Lịch họp, tiếp dân")
    assert calendar.x_wr_calname.value == "Lịch họp, tiếp dân"
    assert calendar.vtimezone.tzinfo.utcoffset(datetime(2026, 12, 8, tzinfo=UTC)) == timedelta(
        hours=7
    )
