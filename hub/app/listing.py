"""Every session there is, as lists tell of it: none has to be opened for that."""

from __future__ import annotations

from threading import Lock
from typing import TYPE_CHECKING

from db.glances import glances, telling, wording_items
from hub.meeting.kinds import Stage
from hub.meeting.sitting.outline import Outline, outline_of
from hub.meeting.state.meeting import Item, Meeting
from hub.record.sketch import sketch_in

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from sqlalchemy import Connection, Engine

    from db.glances import Glance
    from db.journal import Row

STAGES = {
    "SessionPlanned": Stage.PLANNED,
    "SittingOpened": Stage.OPEN,
    "SessionClosed": Stage.CLOSED,
}
RANK = {Stage.OPEN: 2, Stage.SUSPENDED: 2, Stage.PLANNED: 1, Stage.CLOSED: 0}


class Listing:
    """What the journal says of all sessions; the facts kept here are only those it told last."""

    def __init__(self, engine: Engine) -> None:
        self.glances: dict[int, Glance] = {}
        self._engine = engine
        self._outlines: dict[int, tuple[bytes, Outline]] = {}  # under the digest they are good for
        self._items: dict[int, tuple[Glance | None, list[Item]]] = {}
        self._reading = Lock()

    def look(self, after: int = 0) -> None:
        """Ask the journal how all sessions stand, or only whether there are any after one."""
        with self._engine.connect() as connection:
            found = glances(connection, after)
        self.glances = self.glances | found if after else found

    def outlines(self) -> dict[int, Outline]:
        """Return every session in a few lines; only what is new since is read."""
        self.look()
        now = self.glances
        with self._reading, self._engine.connect() as connection:
            kept = {number: self._outline(connection, number, now[number]) for number in now}
            self._outlines = kept
        return {number: outline for number, (_, outline) in kept.items()}

    def items(self, number: int) -> list[Item]:
        """Return a session's items as they are worded; read again only when it has gone on."""
        glance, known = self.glances.get(number), self._items.get(number)
        if known is None or known[0] != glance:
            with self._engine.connect() as connection:
                sketch = sketch_in(wording_items(connection, number)) or Meeting()
            known = self._items[number] = glance, list(sketch.items.values())
        return known[1]

    def foremost(self, stages: Mapping[int, Stage]) -> int | None:
        """Return the session pages lead to: the latest under way, else not closed, else of all.

        `stages` are those that are known better than by the last look.
        """
        known = {number: STAGES[glance.turned] for number, glance in self.glances.items()}
        return foremost({**known, **stages})

    def _outline(
        self, connection: Connection, number: int, glance: Glance
    ) -> tuple[bytes, Outline]:
        known = self._outlines.get(number)
        if known is not None and known[0] == glance.told:
            return known
        return glance.told, outline_in(telling(connection, number))


def outline_in(rows: Iterable[Row]) -> Outline:
    """Return what the rows tell of a session; a damaged one is listed all the same, by its number.

    Whether the journal is sound is asked when somebody opens it.
    """
    meeting = sketch_in(rows)
    return Outline() if meeting is None else outline_of(meeting)


def foremost(stages: Mapping[int, Stage]) -> int | None:
    """Return the number of the session that comes first.

    A session prepared for next month takes nothing away from the one that is sitting.
    """
    return max(stages, key=lambda number: (RANK[stages[number]], number), default=None)
