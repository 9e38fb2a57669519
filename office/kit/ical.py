"""Write appointments as an iCalendar file (RFC 5545). A later file updates the same events."""

from collections.abc import Iterable, Iterator
from datetime import UTC, date, datetime, timedelta

from msgspec import Struct

from hub.clock import localtime
from hub.meeting.rules.day_count import HALL_ZONE

LINE_OCTETS = 75
USUAL_LENGTH = timedelta(hours=3)
# A calendar needs one component (RFC 5545, 3.6), so one without events names its zone.
_ZONE = (
    "BEGIN:VTIMEZONE", "TZID:Asia/Ho_Chi_Minh", "BEGIN:STANDARD", "DTSTART:19750613T000000",
    "TZOFFSETFROM:+0800", "TZOFFSETTO:+0700", "END:STANDARD", "END:VTIMEZONE",
)  # fmt: skip


class Appointment(Struct, frozen=True, kw_only=True):
    """A calendar event. Times are ISO dates or datetimes in local time."""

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
    details: tuple[str, ...] = ()  # lines of the description, above the link


def build_calendar(
    product: str,
    appointments: Iterable[Appointment],
    organizer: str = "",
    *,
    name: str = "",
    attendee: str = "",
) -> bytes:
    """Return the file. Calendar apps sync to the cloud, so include nothing confidential.

    With an `attendee`, it is an invitation to one event, or its cancellation (RFC 5546).
    """
    appointments = list(appointments)
    lines = ["BEGIN:VCALENDAR", "VERSION:2.0", f"PRODID:-//Nghi Truong//{product}//VI"]
    if attendee:
        lines.append("METHOD:CANCEL" if appointments[0].cancelled else "METHOD:REQUEST")
    elif organizer:  # required for publishing (RFC 5546, 3.2.1)
        lines.append("METHOD:PUBLISH")
    if name:
        lines.append(f"X-WR-CALNAME:{_escape(name)}")  # names a subscription
    # Nobody reads replies by mail.
    invited = [f"ATTENDEE;RSVP=FALSE:mailto:{attendee}"] if attendee else []
    events = []
    for appointment in appointments:
        events += ["BEGIN:VEVENT", *_event_lines(appointment, organizer), *invited, "END:VEVENT"]
    return b"".join(map(_fold_line, [*lines, *(events or _ZONE), "END:VCALENDAR"]))


def _event_lines(appointment: Appointment, organizer: str) -> Iterator[str]:
    yield f"UID:{appointment.uid}"
    yield f"SEQUENCE:{appointment.sequence}"
    yield f"DTSTAMP:{_format_utc(localtime(appointment.changed_at))}"
    yield f"SUMMARY:{_escape(appointment.summary)}"
    yield from _time_lines(appointment.starts, appointment.ends)
    yield f"URL:{appointment.link}"
    yield "DESCRIPTION:" + "\\n".join(map(_escape, (*appointment.details, appointment.link)))
    yield f"LOCATION:{_escape(appointment.place)}"
    if organizer:
        yield f"ORGANIZER:mailto:{organizer}"
    status = "TENTATIVE" if appointment.tentative else "CONFIRMED"
    yield f"STATUS:{'CANCELLED' if appointment.cancelled else status}"


def _time_lines(starts: str, ends: str) -> Iterator[str]:
    """Yield an event's start and end: whole days if it has no hour, or else times in UTC."""
    if "T" not in starts:
        last = date.fromisoformat(max(starts, ends)[:10])
        yield f"DTSTART;VALUE=DATE:{date.fromisoformat(starts):%Y%m%d}"
        yield f"DTEND;VALUE=DATE:{last + timedelta(days=1):%Y%m%d}"
        return
    yield f"DTSTART:{_format_utc(datetime.fromisoformat(starts))}"
    yield f"DTEND:{_format_utc(datetime.fromisoformat(end_of(starts, ends)))}"


def end_of(starts: str, ends: str) -> str:
    """Return an event's end. One with an hour but no later end lasts `USUAL_LENGTH`.

    Calendar apps would otherwise draw it as an instant.
    """
    if "T" not in starts:
        return ends
    if ends > starts:
        return ends if "T" in ends else f"{ends}T23:59"
    return (datetime.fromisoformat(starts) + USUAL_LENGTH).isoformat(timespec="minutes")


def _format_utc(local: datetime) -> str:
    return f"{local.replace(tzinfo=local.tzinfo or HALL_ZONE).astimezone(UTC):%Y%m%dT%H%M%SZ}"


def _escape(value: str) -> str:
    """Return a text as one iCalendar value, on a single line."""
    escaped = value.replace("\\", "\\\\").replace(";", "\\;").replace(",", "\\,")
    return "".join(filter(str.isprintable, " ".join(escaped.split())))


def _fold_line(line: str) -> bytes:
    """Fold a long line without splitting a multi-byte character."""
    pieces = [b""]
    for character in map(str.encode, line):
        if len(pieces[-1] + character) > LINE_OCTETS:
            pieces.append(b" ")
        pieces[-1] += character
    return b"\r\n".join(pieces) + b"\r\n"
