"""List all sessions without replaying their journals."""

from collections.abc import Iterable
from threading import Lock

from msgspec.structs import replace
from sqlalchemy import Connection, Engine

from db.journal import Row
from db.summaries import JournalSummary, read_item_rows, read_outline_rows, read_summaries
from hub.auth.given_roles import read_origins, read_unchecked
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.meeting.sitting.outline import Outline, outline_of
from hub.meeting.state.meeting import Item, Meeting
from hub.record.sketch import sketch_in

STAGES = {
    "SessionPlanned": Stage.PLANNED,
    "SittingOpened": Stage.OPEN,
    "SessionClosed": Stage.CLOSED,
}


class SessionIndex:
    """A cache of session summaries read from the journal."""

    def __init__(self, engine: Engine) -> None:
        self.glances: dict[int, JournalSummary] = {}
        self.known: dict[int, Outline] = {}  # as of the last refresh, with deleted sessions
        self._engine = engine
        self._outlines: dict[int, tuple[bytes, Outline]] = {}  # with the digest that validates each
        self._items: dict[int, tuple[JournalSummary | None, list[Item]]] = {}
        self._unchecked: dict[str, frozenset[Role]] | None = None  # the accounts' duties
        self._lock = Lock()

    def refresh(self, after: int = 0) -> None:
        """Refresh all sessions, or only those numbered above `after`."""
        with self._engine.connect() as connection:
            latest = read_summaries(connection, after)
            with self._lock:
                if not after:
                    self._refresh_unchecked(connection)
                outlines = {
                    number: self._outline(connection, number, latest[number]) for number in latest
                }
                self._outlines = self._outlines | outlines if after else outlines
                if outlines or not after:
                    self.known = {
                        number: outline for number, (_, outline) in self._outlines.items()
                    }
                self.glances = self.glances | latest if after else latest

    def outlines(self) -> dict[int, Outline]:
        """Refresh, and return the sessions that are not deleted."""
        self.refresh()
        return {number: outline for number, outline in self.known.items() if not outline.deleted}

    def items(self, number: int) -> list[Item]:
        """Return a session's agenda items, cached until its journal grows."""
        glance = self.glances.get(number)
        cached = self._items.get(number)
        if cached is None or cached[0] != glance:
            with self._engine.connect() as connection:
                sketch = sketch_in(read_item_rows(connection, number)) or Meeting()
            cached = self._items[number] = glance, list(sketch.items.values())
        return cached[1]

    def _outline(
        self, connection: Connection, number: int, glance: JournalSummary
    ) -> tuple[bytes, Outline]:
        cached = self._outlines.get(number)
        if cached is not None and cached[0] == glance.outline_digest:
            return cached
        outline = outline_from_rows(read_outline_rows(connection, number))
        return glance.outline_digest, self._with_origins(connection, number, outline)

    def _refresh_unchecked(self, connection: Connection) -> None:
        """Read the unchecked accounts while there are any, and update the outlines by them."""
        before = self._unchecked
        if before == {}:
            return
        self._unchecked = read_unchecked(connection)
        if self._unchecked == before:
            return
        for number, (digest, outline) in list(self._outlines.items()):
            if outline.origins.by_duty:
                self._outlines[number] = digest, self._with_origins(connection, number, outline)

    def _with_origins(self, connection: Connection, number: int, outline: Outline) -> Outline:
        if outline.host:
            return outline
        origins = read_origins(connection, number, outline.roles, self._unchecked or {})
        return replace(outline, origins=origins)


def outline_from_rows(rows: Iterable[Row]) -> Outline:
    """Summarize a session. A damaged one gets an empty outline, so that it is still listed.

    The journal is verified only when the session is opened.
    """
    meeting = sketch_in(rows)
    return Outline() if meeting is None else outline_of(meeting)
