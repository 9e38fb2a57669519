"""Summarize every session from a few indexed events, without replaying its journal."""

from typing import NamedTuple

from sqlalchemy import Connection, or_, select, text

from db.journal import OUTLINE_EVENTS, SESSIONS, Row, event


class JournalSummary(NamedTuple):
    """The latest state of one session's journal."""

    head: int  # the number of its last event
    at: int  # the time of that event (µs)
    stage_event: str  # the name of the last event that planned, opened or closed it
    outline_digest: bytes  # the digest of the last outline event, which covers all before it


def read_summaries(connection: Connection, after: int = 0) -> dict[int, JournalSummary]:
    """Return the summaries of the sessions numbered above `after`."""
    rows = connection.execute(_SUMMARY_QUERIES[connection.dialect.name], {"after": after})
    return {number: JournalSummary(*fields) for number, *fields in rows}


def read_outline_rows(connection: Connection, meeting: int) -> list[Row]:
    """Return the events that a session's outline is built from, in order."""
    rows = connection.execute(_OUTLINE_QUERIES[connection.dialect.name], {"meeting": meeting})
    return [Row(*row) for row in rows]


def read_respondent_rows(connection: Connection, meeting: int) -> list[Row]:
    """Return the outline's events with those that list or unlist a respondent, in order."""
    listing = event.c.name.in_(("OfficeHolderListed", "OfficeHolderUnlisted"))
    query = select(*event.c[Row._fields]).where(
        event.c.meeting == meeting, or_(text(OUTLINE_EVENTS), listing)
    )
    return [Row(*row) for row in connection.execute(query.order_by(event.c.number))]


def read_item_rows(connection: Connection, meeting: int) -> list[Row]:
    """Return the events that word a session's agenda items or drop them, in order."""
    query = select(*event.c[Row._fields]).where(
        event.c.meeting == meeting, event.c.name.in_(ITEM_EVENTS)
    )
    return [Row(*row) for row in connection.execute(query.order_by(event.c.number))]


ITEM_EVENTS = (
    "SessionPlanned",
    "ItemInserted",
    "ItemChanged",
    "ItemMoved",
    "ItemDropped",
    "ItemReopened",
)
# Without the hint, SQLite scans a session backwards until it finds such an event.
_INDEXES = {"sqlite": "INDEXED BY ix_event_telling", "postgresql": ""}
_STAGES = "name IN ('SessionPlanned', 'SittingOpened', 'SessionClosed')"
_LAST = "WHERE event.meeting = session.meeting ORDER BY number DESC LIMIT 1"
_OUTLINED = f"WHERE event.meeting = session.meeting AND {OUTLINE_EVENTS}"
_SUMMARY_QUERIES = {
    name: text(f"""
        {SESSIONS}
        SELECT meeting, (SELECT number FROM event {_LAST}), (SELECT at FROM event {_LAST}),
        (SELECT name FROM event {index} {_OUTLINED} AND {_STAGES} ORDER BY number DESC LIMIT 1),
        (SELECT digest FROM event {index} {_OUTLINED} ORDER BY number DESC LIMIT 1)
        FROM session WHERE meeting IS NOT NULL
    """)
    for name, index in _INDEXES.items()
}
_OUTLINE_QUERIES = {
    name: text(f"""
        SELECT number, at, actor, command_id, name, body, salt, digest FROM event {index}
        WHERE meeting = :meeting AND {OUTLINE_EVENTS} ORDER BY number
    """)
    for name, index in _INDEXES.items()
}
