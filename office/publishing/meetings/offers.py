"""The meetings and days of reception that the office can publish."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any

from hub.catalogue import LANGUAGES, text
from hub.clock import hall_time
from office.kit.search.sources import joined
from office.kit.tables.cells import written
from office.letters.reception.schedule import days_where
from office.letters.reception.tables import days
from office.petitions.meetings import records
from office.petitions.meetings.rules import Stage
from office.petitions.tables import meetings
from office.publishing.editions import Draft
from office.publishing.kinds import Kind, offering
from office.publishing.meetings.public import MEETINGS, Meeting, coming
from office.publishing.sessions.public import delegate_key

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row, RowMapping


AHEAD = timedelta(days=92)  # a series of reception days may fill a year


def planned(connection: Connection, now: int) -> list[Meeting]:
    """Return what is settled for the next months, and what is public, as it stands now."""
    today, shown = hall_time(now).date(), {it.key for it in coming(connection, now)}
    rows = records.where(connection, meetings.c.day >= today)
    found = [(_voters(it), it.state != Stage.PLANNED or not it.commune) for it in rows]
    found += [(_reception(it), True) for it in days_where(connection, days.c.day >= today)]
    offered = (
        it
        for it, settled in found
        if it.key in shown or (settled and not it.cancelled and it.day <= today + AHEAD)
    )
    return sorted(offered, key=lambda it: (it.day, it.starts))


def draft_of(meeting: Meeting) -> Draft:
    title = joined(meeting.title, f"{meeting.starts} {written(meeting.day)}")
    return Draft(title=title, day=meeting.day, content=meeting)


def _voters(row: Row[Any]) -> Meeting:
    return Meeting(
        key=f"voters-{row.id}",
        kind="voters",
        title=records.title_of(LANGUAGES[0], row),
        day=row.day,
        starts=row.hour,
        venue=row.venue,
        place=row.place,
        online=row.online,
        group=row.group or "",
        hosts=row.delegates,
        cancelled=row.state in (Stage.CANCELLED, Stage.DECLINED),
    )


def _reception(row: RowMapping) -> Meeting:
    return Meeting(
        key=f"reception-{row['id']}",
        kind="reception",
        title=text(LANGUAGES[0], "reception.title"),
        day=row["day"],
        starts=row["starts"],
        ends=row["ends"],
        venue=row["place"],
        hosts=row["host"],
        delegate=delegate_key(row["person"]),
        cancelled=row["cancelled"],
    )


offers = offering(lambda connection, ask: planned(connection, ask.now), draft_of)
KIND = Kind(MEETINGS, "delegates.meet", offers, preview="publishing/meeting.html")
