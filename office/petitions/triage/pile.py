"""The petitions that wait to be classified, and a clerk's way through them."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import func, select

from hub.catalogue import text
from hub.meeting.base import Refused
from hub.web.rendering import may_see
from office.kit.lists.page import ids_in
from office.kit.rights import actor_of, require
from office.kit.today import Todo
from office.kit.written import id_in
from office.petitions import records
from office.petitions.likeness.lineage import is_free
from office.petitions.rights import KEEP
from office.petitions.rules import State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from sqlalchemy import ColumnElement, Connection, RowMapping

    from hub.web.asking import Ask

PILE = f"{records.PATH}/triage"
MOST_CHOSEN = 200  # their numbers travel in the address
WAITING = (petitions.c.state == State.RECEIVED) & records.LIVE


class Place(NamedTuple):
    at: int
    of: int


def chosen(ask: Ask) -> list[int]:
    """Return the petitions that were ticked in the list; none stands for all that wait."""
    return ids_in((ask.form.get("only") or ask.query.get("only", "")).split(",")[:MOST_CHOSEN])


def _among(only: Sequence[int]) -> ColumnElement[bool]:
    return WAITING & petitions.c.id.in_(only) if only else WAITING


def next_after(connection: Connection, petition: int, only: Sequence[int]) -> RowMapping | None:
    later = select(petitions).where(_among(only), petitions.c.id > petition)
    return connection.execute(later.order_by(petitions.c.id).limit(1)).mappings().first()


def place_of(connection: Connection, petition: int, settled: int, only: Sequence[int] = ()) -> Place:
    """Count those that the clerk has `settled` on the way, so that the total stands still."""
    counts = select(func.count().filter(petitions.c.id <= petition), func.count())
    before, waiting = connection.execute(counts.where(_among(only))).one()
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
