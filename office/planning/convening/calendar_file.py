"""A session for calendars: its sittings as a file, and the whole as one invitation."""

from urllib.parse import quote

from office.kit.ical import Appointment, build_calendar, end_of
from office.kit.rendering import format_iso_date, hours
from office.planning.convening.queries import SentNotice
from office.planning.convening.rules import Event


def calendar_file(issue: SentNotice, link: str, organizer: str) -> bytes:
    """Return an iCalendar file with an event for each sitting, including cancelled ones.

    It names no agenda item, because calendars are copied to their makers' clouds.
    """
    summons = issue.summons
    sittings = (
        Appointment(
            uid=f"{issue.uid}-{quote(event.id, safe='')}",
            sequence=issue.sequence,
            changed_at=issue.sent_at,
            summary=" · ".join(filter(None, (summons.mark, event.title, summons.session))),
            starts=event.starts,
            ends=event.ends,
            place=summons.venue,
            link=link,
            cancelled=cancelled,
        )
        for cancelled, events in ((False, summons.events), (True, issue.cancelled))
        for event in events
    )
    return build_calendar("Convening", sittings, organizer)


def invitation(
    issue: SentNotice, link: str, organizer: str, attendee: str, *, cancelled: bool = False
) -> bytes:
    """Return one event that spans the sittings, because a mail can invite to only one."""
    summons = issue.summons
    ends = [end_of(event.starts, event.ends) or event.starts for event in summons.events]
    session = Appointment(
        uid=issue.uid,
        sequence=issue.sequence,
        changed_at=issue.sent_at,
        summary=" · ".join(filter(None, (summons.mark, summons.session))),
        starts=summons.events[0].starts,
        ends=max(end if "T" in end else f"{end}T23:59" for end in ends),
        place=summons.venue,
        link=link,
        cancelled=cancelled,
        details=tuple(map(_describe, summons.events)),
    )
    return build_calendar("Convening", [session], organizer, attendee=attendee)


def _describe(event: Event) -> str:
    parts = (event.title, format_iso_date(event.starts), hours(event.starts, event.ends))
    return " · ".join(filter(None, parts))
