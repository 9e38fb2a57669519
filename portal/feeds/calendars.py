"""Sittings and meetings with voters as calendars. A new edition updates the same events."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.base import SECOND
from office.kit.calendar_file import Appointment, as_calendar

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator
    from datetime import datetime

    from office.publishing.meetings.public import Meeting
    from office.publishing.sessions.public import Session
    from portal.opendata.published import Published


def sittings(public: Published) -> bytes:
    events = (it for one in public.sessions for it in _sittings(public, one))
    return _calendar(public, public.visit.t("feeds.sittings"), events)


def meetings(public: Published, title: str, some: Iterable[Meeting]) -> bytes:
    return _calendar(public, title, (_meeting(public, it) for it in some))


def _calendar(public: Published, title: str, events: Iterable[Appointment]) -> bytes:
    return as_calendar("Portal", events, name=f"{title} · {public.council}")


def _sittings(public: Published, session: Session) -> Iterator[Appointment]:
    """Until a sitting has a time, the session stands in the calendar as a whole."""
    whole = _event(public, session, session.name, session.starts, session.ends)
    timed = [it for it in session.sittings if it.starts or it.opened_at]
    if session.starts and not timed:
        yield whole
    for it in timed:
        title = public.visit.t("feeds.closed") if it.closed else it.title
        yield replace(
            whole,
            uid=public.url(f"{session.path}#sitting-{it.id}"),
            summary=" · ".join(filter(None, (title, session.name, session.mark))),
            starts=it.starts or _iso(it.opened_at),
            ends=it.ends if it.starts else _iso(it.closed_at),
        )


def _meeting(public: Published, one: Meeting) -> Appointment:
    starts = f"{one.day}T{one.starts}" if one.starts else str(one.day)
    event = _event(public, one, one.title, starts, one.ends and f"{one.day}T{one.ends}")
    online = public.visit.t("feeds.online") if one.online else ""
    where = one.venue, "" if one.place in one.venue else one.place, online
    return replace(event, place=", ".join(filter(None, where)), cancelled=one.cancelled)


def _event(
    public: Published, one: Session | Meeting, title: str, starts: str, ends: str
) -> Appointment:
    assert one.published
    return Appointment(
        uid=public.url(one.path),
        sequence=one.version,
        changed_at=int(one.published.timestamp()) * SECOND,
        summary=title,
        starts=starts,
        ends=ends,
        place=one.venue,
        link=public.url(one.path),
    )


def _iso(at: datetime | None) -> str:
    return at.isoformat(timespec="seconds") if at else ""
