"""The petitions that wait to be classified, and a clerk's way through them."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import func, select

from hub.catalogue import text
from hub.meeting.base import Refused
from hub.web.rendering import may_see
from office.kit.rights import actor_of, require
from office.kit.today import Todo
from office.kit.written import id_in
from office.petitions import records
from office.petitions.likeness.lineage import is_free
from office.petitions.rights import KEEP
from office.petitions.rules import State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, RowMapping

    from hub.web.asking import Ask

PILE = f"{records.PATH}/triage"
WAITING = (petitions.c.state == State.RECEIVED) & records.LIVE


class Place(NamedTuple):
    at: int
    of: int


def next_after(connection: Connection, petition: int) -> RowMapping | None:
    later = select(petitions).where(WAITING, petitions.c.id > petition).order_by(petitions.c.id)
    return connection.execute(later.limit(1)).mappings().first()


def place_of(connection: Connection, petition: int, settled: int) -> Place:
    """Count those that the clerk has `settled` on the way, so that the total stands still."""
    counts = select(func.count().filter(petitions.c.id <= petition), func.count()).where(WAITING)
    before, waiting = connection.execute(counts).one()
    return Place(settled + before, settled + waiting)


def open_row(connection: Connection, ask: Ask) -> RowMapping:
    """Return the petition of the address, while no letter of transfer names it."""
    row = require(actor_of(ask), KEEP, records.read(connection, id_in(ask.path["id"])))
    if not is_free(row):
        raise Refused("triage.too_late", code=row["code"])
    return row


def waiting(ask: Ask) -> int:
    with ask.site.office.connect() as connection:
        return place_of(connection, 0, 0).of


def today(ask: Ask) -> Iterator[Todo]:
    if may_see(ask.site, ask.here, PILE) and (left := waiting(ask)):
        language = ask.here.language
        title, act = text(language, "triage.todo", count=left), text(language, "triage.title")
        yield Todo(title=title, path=PILE, act=act)
