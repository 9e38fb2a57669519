"""Sittings and meetings with voters as iCalendar files.

Publishing a new version of a session or meeting updates the same events.
"""

from collections.abc import Iterable, Iterator
from datetime import datetime
from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.base import SECOND
from office.kit.ical import Appointment, build_calendar
from office.kit.search.sources import joined

if TYPE_CHECKING:
    from office.public.publishing.meetings.public import Meeting
    from office.public.publishing.sessions.public import Session, Sitting
    from portal.opendata.published import PublicData


def sittings(public: PublicData) -> bytes:
    events = (
        appointment for session in public.sessions for appointment in _sittings(public, session)
    )
    return _calendar(public, public.request.t("feeds.sittings"), events)


def meetings(public: PublicData, title: str, some: Iterable[Meeting]) -> bytes:
    return _calendar(public, title, (_meeting(public, meeting) for meeting in some))


def _calendar(public: PublicData, title: str, events: Iterable[Appointment]) -> bytes:
    return build_calendar("Portal", events, name=f"{title} · {public.council}")


def _sittings(public: PublicData, session: Session) -> Iterator[Appointment]:
    """Yield an event for each of a session's sittings that has a time.

    Until a sitting has a time, the session stands in the calendar as a whole.
    """
    whole = _event(public, session, session.cited_name, session.starts, session.ends)
    timed = [entry for entry in session.sittings if entry.starts or entry.opened_at]
    if session.starts and not timed:
        yield whole
    for sitting in timed:
        title = public.request.t("feeds.closed") if sitting.closed else sitting.title
        yield replace(
            whole,
            uid=public.url(f"{session.path}#sitting-{sitting.id}"),
            summary=" · ".join(filter(None, (title, session.cited_name, session.mark))),
            starts=sitting.starts or _iso(sitting.opened_at),
            ends=_end_of(sitting),
        )


def _end_of(sitting: Sitting) -> str:
    """Return when a sitting ends, as ISO text; empty if that is unknown.

    A planned start has its planned end, or else the actual one if that fell on its day.
    """
    closed = _iso(sitting.closed_at)
    if not sitting.starts:
        return closed
    return sitting.ends or (closed if closed[:10] == sitting.starts[:10] else "")


def _meeting(public: PublicData, meeting: Meeting) -> Appointment:
    starts = f"{meeting.day}T{meeting.starts}" if meeting.starts else str(meeting.day)
    title = joined(public.request.t("feeds.moved") if meeting.moved else "", meeting.title)
    event = _event(public, meeting, title, starts, meeting.ends and f"{meeting.day}T{meeting.ends}")
    online = public.request.t("feeds.online") if meeting.online else ""
    where = meeting.venue, "" if meeting.place in meeting.venue else meeting.place, online
    return replace(event, place=", ".join(filter(None, where)), cancelled=meeting.cancelled)


def _event(
    public: PublicData, published: Session | Meeting, title: str, starts: str, ends: str
) -> Appointment:
    """Return the event for a session or meeting. Its version is the event's sequence number."""
    assert published.published
    return Appointment(
        uid=public.url(published.path),
        sequence=published.version,
        changed_at=int(published.published.timestamp()) * SECOND,
        summary=title,
        starts=starts,
        ends=ends,
        place=published.venue,
        link=public.url(published.path),
    )


def _iso(at: datetime | None) -> str:
    return at.isoformat(timespec="seconds") if at else ""
