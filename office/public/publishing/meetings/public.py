"""What the portal may read of the occasions to meet delegates."""

from collections.abc import Iterator, Sequence
from datetime import date, datetime, timedelta
from functools import cache
from typing import Literal, NamedTuple

from msgspec import UNSET, Struct, UnsetType
from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.clock import localtime
from office.casework.letters.reception.tables import days
from office.casework.petitions.meetings.rules import Stage
from office.casework.petitions.tables import meetings as voter_meetings
from office.council.places.queries import gazetteer
from office.kit.rights.ability import Action, list_obstacles
from office.public.publishing.editions import Edition
from office.public.publishing.reading import PublicKind, Reading
from office.public.publishing.sessions.public import delegate_key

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
    moved: bool | UnsetType = UNSET  # to another time or venue since; set on reading too

    @property
    def path(self) -> str:
        return f"/meetings/{self.key}"


def meetings(connection: Connection, now: int) -> list[Meeting]:
    """Return all public meetings in the order of time, past and cancelled ones too."""
    result = _KIND.every(connection, now)
    return sorted(result, key=lambda entry: (entry.day, entry.starts, entry.key))


def upcoming_meetings(connection: Connection, now: int) -> list[Meeting]:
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
    return _KIND.one(connection, key, now, version)


def communes_meant(connection: Connection, raw_value: str, day: date) -> set[str]:
    """Return the present titles of the communes that a name, a former one or an address means."""
    known = gazetteer(connection)
    named = known.candidates(raw_value, day) or filter(None, [known.in_address(raw_value, day)])
    return {known.on(commune, day).title for commune in named}


class _Plan(NamedTuple):
    day: date
    starts: str
    ends: str
    venue: str
    cancelled: bool


def _plans(connection: Connection) -> dict[str, _Plan]:
    cancelled = voter_meetings.c.state.in_((Stage.CANCELLED, Stage.DECLINED))
    queries = {
        "voters": select(*voter_meetings.c["id", "day", "hour", "ends", "venue"], cancelled),
        "reception": select(*days.c["id", "day", "starts", "ends", "place", "cancelled"]),
    }
    return {
        f"{kind}-{id}": _Plan(*plan)
        for kind, query in queries.items()
        for id, *plan in connection.execute(query)
    }


def _check(reading: Reading, stored: Sequence[Edition[Meeting]]) -> Iterator[Meeting]:
    """Yield each meeting, marked if it was called off or moved. The office deletes none.

    A coming reception does not name a host who cannot hold it.
    """
    connection, today = reading.connection, localtime(reading.now).date()
    plans = _plans(connection)
    unable = cache(
        lambda day: set(map(delegate_key, list_obstacles(connection, Action.SERVE, day)))
    )
    for edition in stored:
        meeting = edition.content
        as_published = _Plan(meeting.day, meeting.starts, meeting.ends, meeting.venue, False)
        plan = plans.get(edition.key, as_published)
        cancelled = meeting.cancelled or plan.cancelled
        meeting = replace(
            meeting,
            version=edition.version,
            published=localtime(edition.shows_at),
            cancelled=cancelled,
            moved=UNSET if cancelled or plan == as_published else True,
        )
        if meeting.delegate and meeting.day >= today and meeting.delegate in unable(meeting.day):
            meeting = replace(meeting, hosts="", delegate="")
        yield meeting


_KIND = PublicKind(MEETINGS, Meeting, _check)
