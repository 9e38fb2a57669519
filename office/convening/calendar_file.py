"""The sittings as an iCalendar file (RFC 5545). A later file updates the same events."""

from collections.abc import Iterator
from datetime import UTC, date, datetime, timedelta
from urllib.parse import quote

from hub.clock import hall_time
from hub.meeting.rules.day_count import HALL_ZONE
from office.convening.records import Issue
from office.convening.rules import Event

LINE_OCTETS = 75


def calendar_file(issue: Issue, link: str, organizer: str) -> bytes:
    """Return the file. It names no agenda item: calendars are copied to their makers' clouds."""
    lines = ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Nghi Truong//Convening//VI"]
    # Publishing needs an organizer (RFC 5546, 3.2.1).
    lines += ["METHOD:PUBLISH"] if organizer else []
    common = [f"URL:{link}", f"DESCRIPTION:{_text(link)}", f"LOCATION:{_text(issue.summons.venue)}"]
    common += [f"ORGANIZER:mailto:{organizer}"] if organizer else []
    for status, events in (("CONFIRMED", issue.summons.events), ("CANCELLED", issue.cancelled)):
        for event in events:
            lines += [
                "BEGIN:VEVENT",
                *_own(issue, event),
                *common,
                f"STATUS:{status}",
                "END:VEVENT",
            ]
    return b"".join(map(_folded, [*lines, "END:VCALENDAR"]))


def _own(issue: Issue, event: Event) -> Iterator[str]:
    summary = filter(None, (issue.summons.mark, event.title, issue.summons.session))
    yield f"UID:{issue.uid}-{quote(event.id, safe='')}"
    yield f"SEQUENCE:{issue.sequence}"
    yield f"DTSTAMP:{_utc(hall_time(issue.sent_at))}"
    yield f"SUMMARY:{_text(' · '.join(summary))}"
    if "T" not in event.starts:
        last = date.fromisoformat(max(event.starts, event.ends)[:10])
        yield f"DTSTART;VALUE=DATE:{event.day:%Y%m%d}"
        yield f"DTEND;VALUE=DATE:{last + timedelta(days=1):%Y%m%d}"
        return
    yield f"DTSTART:{_utc(datetime.fromisoformat(event.starts))}"
    if event.ends > event.starts:
        yield f"DTEND:{_utc(datetime.fromisoformat(event.ends))}"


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
