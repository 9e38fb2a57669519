"""When and where delegates can be met."""

from __future__ import annotations

from datetime import timedelta
from functools import lru_cache
from typing import TYPE_CHECKING

from hub.clock import hall_time
from hub.web.download import file_answer
from office.kit.tables.words import plain
from office.publishing.meetings import public
from portal.council.paging import Paged
from portal.feeds import calendars
from portal.kit.spelling import found
from portal.opendata.published import Published
from portal.sessions.seeking import LONGEST
from portal.sessions.showing import asked_version, required, show_worded

if TYPE_CHECKING:
    from collections.abc import Iterable

    from starlette.responses import Response

    from office.publishing.meetings.public import Meeting
    from office.publishing.sessions.public import Delegate
    from portal.kit.visit import Visit

HALF_A_WORKING_DAY = timedelta(hours=4)


def coming(visit: Visit) -> list[Meeting]:
    """A meeting without an end stays for half a working day; without an hour, all day."""
    now = visit.today, f"{hall_time(visit.now):%H:%M}"
    earlier = hall_time(visit.now) - HALF_A_WORKING_DAY
    begun = earlier.date(), f"{earlier:%H:%M}"
    with visit.office.connect() as connection:
        ahead = public.coming(connection, visit.now)
    return [
        it
        for it in ahead
        if ((it.day, it.ends) > now if it.ends else (it.day, it.starts or "24:00") > begun)
    ]


def attended_by(who: Delegate, meetings: Iterable[Meeting]) -> list[Meeting]:
    return [it for it in meetings if who.in_office and _attends(who, it)]


def _attends(who: Delegate, meeting: Meeting) -> bool:
    """A whole group goes unless the office has named some. The group tells namesakes apart."""
    if meeting.delegate:
        return meeting.delegate == who.key
    if not meeting.hosts:
        return bool(who.group) and meeting.group == who.group
    return meeting.group in ("", who.group) and _words(who.name) in _words(meeting.hosts)


@lru_cache(maxsize=2048)
def _words(text: str) -> str:
    return f" {plain(text)} "


def every(visit: Visit) -> Response:
    typed = visit.query.get("place", "").strip()[:LONGEST]
    with visit.office.connect() as connection:
        meant = public.communes_meant(connection, typed, visit.today)
    rows = [
        it
        for it in coming(visit)
        if it.place in meant
        or any(found(plain(typed), text) for text in (it.place, it.venue, *it.hosts.split(",")))
    ]
    return show_worded(visit, "delegates/meetings.html", paged=Paged(visit, rows), typed=typed)


def one(visit: Visit) -> Response:
    meeting, newest = _asked(visit, asked_version(visit)), _asked(visit)
    return show_worded(visit, "delegates/meeting.html", meeting=meeting, newest=newest.version)


def calendar(visit: Visit) -> Response:
    meeting = _asked(visit)
    return as_file(visit, [meeting], meeting.title)


def as_file(visit: Visit, meetings: Iterable[Meeting], name: str) -> Response:
    with visit.office.connect() as connection:
        content = calendars.meetings(Published(visit, connection), name, meetings)
    return file_answer(content, f"{name}.ics")


def _asked(visit: Visit, version: int = 0) -> Meeting:
    with visit.office.connect() as connection:
        return required(public.meeting(connection, visit.path["key"], visit.now, version))
