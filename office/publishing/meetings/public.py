"""What the portal may read of the occasions to meet delegates.

These are voters' meetings, and the days on which a delegate receives citizens. An edition is one
stored, unchangeable version of something published on the portal.
"""

from collections.abc import Iterable
from datetime import date, datetime, timedelta
from functools import cache
from typing import Literal

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection

from hub.clock import localtime
from office.kit.rights.ability import Action, list_obstacles
from office.places.queries import gazetteer
from office.publishing import editions
from office.publishing.sessions.public import delegate_key

HALF_A_WORKING_DAY = timedelta(hours=4)
MEETINGS = "meetings"


class Meeting(Struct, frozen=True, kw_only=True):
    """A voters' meeting or a day of reception. Editions store it: a new field needs a default."""

    key: str
    kind: Literal["voters", "reception"]
    title: str
    day: date
    starts: str  # an hour, `14:00`
    ends: str = ""
    venue: str = ""  # empty if it is only online
    place: str = ""  # the commune
    online: bool = False  # the way in stays behind the sign-in
    group: str = ""
    hosts: str = ""  # the delegates' names, as the office wrote them
    delegate: str = ""  # the key of the one who receives
    cancelled: bool = False
    version: int = 0  # these two are its edition's, set on reading
    published: datetime | None = None

    @property
    def path(self) -> str:
        return f"/meetings/{self.key}"


def meetings(connection: Connection, now: int) -> list[Meeting]:
    """Return all public meetings in the order of time, past and cancelled ones too."""
    if not editions.kind_on(MEETINGS):
        return []
    result = _read(connection, editions.every(connection, MEETINGS, now, Meeting), now)
    return sorted(result, key=lambda entry: (entry.day, entry.starts, entry.key))


def upcoming_meetings(connection: Connection, now: int) -> list[Meeting]:
    """Return the public meetings of today and later."""
    today = localtime(now).date()
    return [entry for entry in meetings(connection, now) if entry.day >= today]


def meetings_not_over(connection: Connection, now: int) -> list[Meeting]:
    """Return the public meetings that have not ended.

    One without an end stays for half a working day, and one without an hour all day.
    """

    def is_ahead(meeting: Meeting) -> bool:
        moment = localtime(now) if meeting.ends else localtime(now) - HALF_A_WORKING_DAY
        hour = meeting.ends or meeting.starts or "24:00"
        return (meeting.day, hour) > (moment.date(), f"{moment:%H:%M}")

    return list(filter(is_ahead, upcoming_meetings(connection, now)))


def meeting(connection: Connection, key: str, now: int, version: int = 0) -> Meeting | None:
    """Return a public meeting, in its newest version unless one is named, or None."""
    edition = editions.one(connection, MEETINGS, key, now, Meeting, version)
    return _read(connection, [edition], now)[0] if edition else None


def communes_meant(connection: Connection, raw_value: str, day: date) -> set[str]:
    """Return the present titles of the communes that a name, a former one or an address means."""
    known = gazetteer(connection)
    named = known.candidates(raw_value, day) or filter(None, [known.in_address(raw_value, day)])
    return {known.on(commune, day).title for commune in named}


def _read(
    connection: Connection, stored: Iterable[editions.Edition[Meeting]], now: int
) -> list[Meeting]:
    """Return the editions' meetings. A coming reception does not name a host who cannot hold it."""
    today = localtime(now).date()
    unable = cache(
        lambda day: set(map(delegate_key, list_obstacles(connection, Action.SERVE, day)))
    )
    result = []
    for edition in stored:
        published = localtime(edition.shows_at)
        meeting = replace(edition.content, version=edition.version, published=published)
        if meeting.delegate and meeting.day >= today and meeting.delegate in unable(meeting.day):
            meeting = replace(meeting, hosts="", delegate="")
        result.append(meeting)
    return result
