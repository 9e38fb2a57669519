"""Counts the wall's figures once for all screens, and seldom enough not to slow a sitting.

After each count the hub must rest in proportion to the time that the count took.
"""

from datetime import date
from threading import Lock
from time import perf_counter
from typing import NamedTuple
from weakref import WeakKeyDictionary

from sqlalchemy import Connection, Engine, func, select

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.conditions import has_open_vote
from hub.web.users import Site
from office.council.maps.svg import Sketch, sketch_of
from office.council.places.queries import gazetteer
from office.kit.database.tables import changes
from office.oversight.centre.decisions import Decision, decisions
from office.oversight.centre.figures import Figures
from office.oversight.centre.overview import Overview, count_overview
from office.oversight.centre.rules import Category, Work
from office.oversight.centre.wall.rules import SOONEST, owed_after, wait_for
from office.oversight.centre.work_kinds import shape_of

FIRST_WAIT_SECONDS = 20


class Board(NamedTuple):
    overview: Overview
    decisions: list[Decision]
    overdue: dict[int | None, int]  # feedback of any month by commune, the most first
    communes: dict[int, str]
    sketch: Sketch | None


class BoardSnapshot(NamedTuple):
    board: Board
    at: int
    mark: int | None  # the last change that it knows
    owed: int  # microseconds of rest, for this count and those before
    wait: int = 0  # until a change that it may lack can be counted


def board_of(connection: Connection, today: date) -> Board:
    figures = Figures(connection, today)
    commune = shape_of(Work.FEEDBACK, today).commune
    overdue = figures.cases(Work.FEEDBACK, None, Category.OVERDUE, commune, func.count())
    ranked = overdue.group_by(commune).order_by(func.count().desc(), commune)
    return Board(
        overview=count_overview(figures),
        decisions=decisions(connection, today),
        overdue={row[0]: row[1] for row in connection.execute(ranked)},
        communes={id: entry.name for id, entry in gazetteer(connection).by_id.items()},
        sketch=sketch_of(connection),
    )


class BoardCache:
    """Keeps the latest figures. While one wall waits for new ones, the others get the old ones."""

    def __init__(self) -> None:
        self._lock = Lock()
        self._last: BoardSnapshot | None = None

    def latest(self, site: Site) -> BoardSnapshot:
        """Return the figures, renewed if it is time. Refuse if the first count takes too long."""
        wait = SOONEST
        if self._lock.acquire(timeout=0 if self._last else FIRST_WAIT_SECONDS):
            try:
                wait = self._renew(site)
            finally:
                self._lock.release()
        if self._last is None:
            raise UserError("wall.busy")
        return self._last._replace(wait=wait)

    def _renew(self, site: Site) -> int:
        """Count again if it is time.

        Return how long a change must still wait, or 0 if none does.
        """
        now, last, voting = site.now(), self._last, has_open_vote(site.at_hand())
        age, owed = (now - last.at, last.owed) if last else (0, 0)
        with site.office.connect() as connection:
            mark = connection.scalar(select(func.max(changes.c.id)))
            if last and (wait := wait_for(age, owed, mark != last.mark, voting)):
                return wait if mark != last.mark else 0
            begun = perf_counter()
            board = board_of(connection, localtime(now).date())
        cost = round((perf_counter() - begun) * SECOND)
        self._last = BoardSnapshot(board, now, mark, owed_after(age, owed, cost))
        return 0


_caches: WeakKeyDictionary[Engine, BoardCache] = WeakKeyDictionary()


def latest(site: Site) -> BoardSnapshot:
    return _caches.setdefault(site.office, BoardCache()).latest(site)
