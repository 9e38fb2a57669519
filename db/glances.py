"""How every session stands, at a glance: told from the few events that say so, whatever it holds.

The journal is the only place where this is kept; a session is opened to know more of it.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import select, text

from db.journal import SESSIONS, TELLING, Row, event

if TYPE_CHECKING:
    from sqlalchemy import Connection


class Glance(NamedTuple):
    """One session as it stands in the journal."""

    head: int  # the number of its last event
    at: int  # and when that was (µs)
    turned: str  # the event that planned, opened or closed it last
    told: bytes  # the digest of the last event that lists tell of: it seals all before it


def glances(connection: Connection, after: int = 0) -> dict[int, Glance]:
    """Return how each session stands, by its number, or only those after one."""
    rows = connection.execute(_GLANCES[connection.dialect.name], {"after": after})
    return {number: Glance(*glance) for number, *glance in rows}


def telling(connection: Connection, meeting: int) -> list[Row]:
    """Return the events of a session that lists are told from, in order."""
    rows = connection.execute(_TELLING[connection.dialect.name], {"meeting": meeting})
    return [Row(*row) for row in rows]


def wording_items(connection: Connection, meeting: int) -> list[Row]:
    """Return the events of a session that give its agenda items their words, in order."""
    rows = select(*event.c[Row._fields]).where(
        event.c.meeting == meeting, event.c.name.in_(WORDING)
    )
    return [Row(*row) for row in connection.execute(rows.order_by(event.c.number))]


WORDING = ("SessionPlanned", "ItemInserted", "ItemChanged")
# Left to itself SQLite would rather read a session backwards until it comes upon such an event.
_INDEXES = {"sqlite": "INDEXED BY ix_event_telling", "postgresql": ""}
_TURNED = "name IN ('SessionPlanned', 'SittingOpened', 'SessionClosed')"
_LAST = "WHERE event.meeting = session.meeting ORDER BY number DESC LIMIT 1"
_LAST_TOLD = f"WHERE event.meeting = session.meeting AND {TELLING}"
_GLANCES = {
    name: text(f"""
        {SESSIONS}
        SELECT meeting, (SELECT number FROM event {_LAST}), (SELECT at FROM event {_LAST}),
        (SELECT name FROM event {index} {_LAST_TOLD} AND {_TURNED} ORDER BY number DESC LIMIT 1),
        (SELECT digest FROM event {index} {_LAST_TOLD} ORDER BY number DESC LIMIT 1)
        FROM session WHERE meeting IS NOT NULL
    """)
    for name, index in _INDEXES.items()
}
_TELLING = {
    name: text(f"""
        SELECT number, at, actor, command_id, name, body, salt, digest FROM event {index}
        WHERE meeting = :meeting AND {TELLING} ORDER BY number
    """)
    for name, index in _INDEXES.items()
}
