"""Write appointments as an iCalendar file (RFC 5545). A later file updates the same events."""

from collections.abc import Iterable
from datetime import UTC, date, datetime, timedelta
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.clock import localtime
from hub.meeting.rules.day_count import HALL_ZONE

if TYPE_CHECKING:
    from icalendar import Component

USUAL_LENGTH = timedelta(hours=3)
# icalendar takes the "\N" of "P.201\Nhà A" for a line break, unless something stands between them.
_SPACER = "\0"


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
    from icalendar import Calendar, vText  # slow to import

    appointments = list(appointments)
    calendar = Calendar(version="2.0", prodid=f"-//Nghi Truong//{product}//VI")
    if attendee:
        calendar.add("method", "CANCEL" if appointments[0].cancelled else "REQUEST")
    elif organizer:  # required for publishing (RFC 5546, 3.2.1)
        calendar.add("method", "PUBLISH")
    if name:
        calendar.add("x-wr-calname", vText(_one_line(name)))  # names a subscription
    events = [_event(appointment, organizer, attendee) for appointment in appointments]
    # A calendar needs one component (RFC 5545, 3.6), so one without events names its zone.
    for component in events or [_zone()]:
        calendar.add_component(component)
    content: bytes = calendar.to_ical(sorted=False)
    return content.replace(_SPACER.encode(), b"")


def _event(appointment: Appointment, organizer: str, attendee: str) -> Component:
    from icalendar import Event

    event = Event()
    event.add("uid", appointment.uid)
    event.add("sequence", appointment.sequence)
    event.add("dtstamp", _in_utc(localtime(appointment.changed_at)))
    event.add("summary", _one_line(appointment.summary))
    start, end = _span(appointment.starts, appointment.ends)
    event.add("dtstart", start)
    event.add("dtend", end)
    event.add("url", appointment.link)
    event.add("description", "\n".join(map(_one_line, (*appointment.details, appointment.link))))
    event.add("location", _one_line(appointment.place))
    if organizer:
        event.add("organizer", f"mailto:{organizer}")
    status = "TENTATIVE" if appointment.tentative else "CONFIRMED"
    event.add("status", "CANCELLED" if appointment.cancelled else status)
    if attendee:  # nobody reads replies by mail
        event.add("attendee", f"mailto:{attendee}", {"RSVP": "FALSE"})
    return event


def _zone() -> Component:
    from icalendar import Timezone, TimezoneStandard

    standard = TimezoneStandard()
    standard.add("dtstart", datetime.fromisoformat("1975-06-13T00:00"))
    standard.add("tzoffsetfrom", timedelta(hours=8))
    standard.add("tzoffsetto", timedelta(hours=7))
    zone = Timezone(tzid="Asia/Ho_Chi_Minh")
    zone.add_component(standard)
    return zone


def _span(starts: str, ends: str) -> tuple[date, date]:
    """Return an event's start and end: whole days if it has no hour, or else times in UTC."""
    if "T" not in starts:
        last = date.fromisoformat(max(starts, ends)[:10])
        return date.fromisoformat(starts), last + timedelta(days=1)
    end = end_of(starts, ends)
    return _in_utc(datetime.fromisoformat(starts)), _in_utc(datetime.fromisoformat(end))


def end_of(starts: str, ends: str) -> str:
    """Return an event's end. One with an hour but no later end lasts `USUAL_LENGTH`.

    Calendar apps would otherwise draw it as an instant.
    """
    if "T" not in starts:
        return ends
    if ends > starts:
        return ends if "T" in ends else f"{ends}T23:59"
    return (datetime.fromisoformat(starts) + USUAL_LENGTH).isoformat(timespec="minutes")


def _in_utc(local: datetime) -> datetime:
    return local.replace(tzinfo=local.tzinfo or HALL_ZONE).astimezone(UTC)


def _one_line(value: str) -> str:
    line = "".join(filter(str.isprintable, " ".join(value.split())))
    return line.replace("\\N", f"\\{_SPACER}N")
