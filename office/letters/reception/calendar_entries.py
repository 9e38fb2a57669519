"""Days of reception in the calendars. They name no visitor."""

from collections.abc import Iterator

from sqlalchemy import Connection, select

from hub.catalogue import text
from office.kit.calendar_entries import Audience, CalendarEntry, CalendarQuery
from office.kit.database.records import fetch_all
from office.kit.rights import may
from office.letters.permissions import KEEP, READ
from office.letters.reception.paths import DAYS, OWN
from office.letters.reception.tables import ReceptionDay, days


def calendar_entries(connection: Connection, query: CalendarQuery) -> Iterator[CalendarEntry]:
    in_period = select(days).where(days.c.day.between(query.first, query.last))
    for reception in fetch_all(connection, ReceptionDay, in_period):
        yield CalendarEntry(
            key=f"reception-{reception.id}",
            title=text(query.language, "reception.title"),
            starts=f"{reception.day}T{reception.starts}",
            ends=f"{reception.day}T{reception.ends}",
            place=reception.place,
            chair=reception.host,
            cancelled=reception.cancelled,
            uid=reception.uid,
            sequence=reception.sequence,
            path=f"{DAYS}/{reception.id}",
            own_path=OWN,
            audience=Audience.COUNCIL,
            mine=reception.person == query.actor.person,
            readable=may(query.actor, READ, reception),
            shareable=may(query.actor, KEEP, reception),
        )
