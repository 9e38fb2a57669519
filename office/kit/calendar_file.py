"""Appointments as an iCalendar file (RFC 5545). A later file updates the same events."""

from collections.abc import Iterable, Iterator
from datetime import UTC, date, datetime, timedelta

from msgspec import Struct

from hub.clock import hall_time
from hub.meeting.rules.day_count import HALL_ZONE

LINE_OCTETS = 75
# A calendar needs one component (RFC 5545, 3.6), so one without events names its zone.
_ZONE = (
    "BEGIN:VTIMEZONE", "TZID:Asia/Ho_Chi_Minh", "BEGIN:STANDARD", "DTSTART:19750613T000000",
    "TZOFFSETFROM:+0800", "TZOFFSETTO:+0700", "END:STANDARD", "END:VTIMEZONE",
)  # fmt: skip


class Appointment(Struct, frozen=True, kw_only=True):
    """Times are ISO texts in the hall's zone, with or without an hour."""

    uid: str
    sequence: int  # grows with each change
    changed_at: int
    summary: str
    starts: str
    ends: str
    place: str
    link: str
    cancelled: bool = False
    tentative: bool = False


def as_calendar(
    product: str, appointments: Iterable[Appointment], organizer: str = "", *, name: str = ""
) -> bytes:
    """Return the file. Calendars are copied to their makers' clouds: say nothing confidential."""
    lines = ["BEGIN:VCALENDAR", "VERSION:2.0", f"PRODID:-//Nghi Truong//{product}//VI"]
    # Publishing needs an organizer (RFC 5546, 3.2.1).
    lines += ["METHOD:PUBLISH"] if organizer else []
    lines += [f"X-WR-CALNAME:{_text(name)}"] if name else []  # what a subscription is called
    events = []
    for one in appointments:
        events += ["BEGIN:VEVENT", *_event(one, organizer), "END:VEVENT"]
    return b"".join(map(_folded, [*lines, *(events or _ZONE), "END:VCALENDAR"]))


def _event(one: Appointment, organizer: str) -> Iterator[str]:
    yield f"UID:{one.uid}"
    yield f"SEQUENCE:{one.sequence}"
    yield f"DTSTAMP:{_utc(hall_time(one.changed_at))}"
    yield f"SUMMARY:{_text(one.summary)}"
    yield from _times(one.starts, one.ends)
    yield f"URL:{one.link}"
    yield f"DESCRIPTION:{_text(one.link)}"
    yield f"LOCATION:{_text(one.place)}"
    if organizer:
        yield f"ORGANIZER:mailto:{organizer}"
    standing = "TENTATIVE" if one.tentative else "CONFIRMED"
    yield f"STATUS:{'CANCELLED' if one.cancelled else standing}"


def _times(starts: str, ends: str) -> Iterator[str]:
    if "T" not in starts:
        last = date.fromisoformat(max(starts, ends)[:10])
        yield f"DTSTART;VALUE=DATE:{date.fromisoformat(starts):%Y%m%d}"
        yield f"DTEND;VALUE=DATE:{last + timedelta(days=1):%Y%m%d}"
        return
    yield f"DTSTART:{_utc(datetime.fromisoformat(starts))}"
    if ends > starts:
        yield f"DTEND:{_utc(datetime.fromisoformat(ends))}"


def _utc(local: datetime) -> str:
    return f"{local.replace(tzinfo=local.tzinfo or HALL_ZONE).astimezone(UTC):%Y%m%dT%H%M%SZ}"


def _text(value: str) -> str:
    escaped = value.replace("\\", "\\\\").replace(";", "\\;").replace(",", "\\,")
    return "".join(filter(str.isprintable, " ".join(escaped.split())))


def _folded(line: str) -> bytes:
    """Break a long line between letters, never within the bytes of one."""
    pieces = [b""]
    for letter in map(str.encode, line):
        if len(pieces[-1] + letter) > LINE_OCTETS:
            pieces.append(b" ")
        pieces[-1] += letter
    return b"\r\n".join(pieces) + b"\r\n"
