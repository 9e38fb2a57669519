"""Where and when a citizen can come in person, from what the council has published."""

from typing import NamedTuple

from sqlalchemy import Connection

from hub.catalogue import text
from hub.clock import localtime
from office.kit.formats import format_weekday
from office.public.publishing.look.public import look_of
from office.public.publishing.meetings.public import meetings_not_over

MAX_DAYS = 3


class Reception(NamedTuple):
    """The address and the next days for visits in person, in the reader's language."""

    address: str
    days: list[str]


def reception(connection: Connection, language: str, now: int) -> Reception:
    look, year = look_of(connection), localtime(now).year
    address = text(language, "citizen_inbox.address", address=look.address)
    upcoming = [
        day
        for day in meetings_not_over(connection, now)
        if day.kind == "reception" and day.venue and not day.cancelled
    ]
    days = [
        f"{format_weekday(language, day.day, year)}, {day.starts}: {day.venue}"
        for day in upcoming[:MAX_DAYS]
    ]
    return Reception(address if look.address else text(language, "citizen_inbox.no_address"), days)
