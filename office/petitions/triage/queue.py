"""The petitions that wait to be classified, and a clerk's way through them."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import func, select

from hub.catalogue import text
from hub.errors import UserError
from hub.web.rendering import may_see
from office.kit.formats import parse_id
from office.kit.lists.page import parse_ids
from office.kit.rights import actor_of, require
from office.kit.today import Todo
from office.petitions import store
from office.petitions.likeness.lineage import is_free
from office.petitions.permissions import KEEP
from office.petitions.rules import State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import ColumnElement, Connection, RowMapping

    from hub.web.requests import PageRequest

PILE = f"{store.PATH}/triage"
MOST_CHOSEN = 200  # their ids travel in the address


class Place(NamedTuple):
    at: int
    of: int


class Way(NamedTuple):
    """How many the clerk has `settled` so far, and the petitions chosen in a list, if any."""

    settled: int = 0
    only: str = ""

    @classmethod
    def of(cls, request: PageRequest) -> Way:
        said = request.form or request.query
        ids = parse_ids(said.get("only", "").split(",")[:MOST_CHOSEN])
        return cls(parse_id(said.get("settled", "")), ",".join(map(str, ids)))

    def query(self, step: int = 0) -> str:
        return f"settled={max(self.settled + step, 0)}" + (self.only and f"&only={self.only}")

    def next_after(self, connection: Connection, petition: int) -> RowMapping | None:
        later = select(petitions).where(self._pile(), petitions.c.id > petition)
        return connection.execute(later.order_by(petitions.c.id).limit(1)).mappings().first()

    def place_of(self, connection: Connection, petition: int) -> Place:
        """The settled ones count, so that the total stands still."""
        counts = select(func.count().filter(petitions.c.id <= petition), func.count())
        before, left = connection.execute(counts.where(self._pile())).one()
        return Place(self.settled + before, self.settled + left)

    def left(self, connection: Connection) -> int:
        return connection.execute(select(func.count()).where(self._pile())).scalar_one()

    def _pile(self) -> ColumnElement[bool]:
        """An archived petition comes up only when it is chosen."""
        chosen = petitions.c.id.in_(parse_ids(self.only.split(",")))
        return (
            store.OWN
            & (petitions.c.state == State.RECEIVED)
            & (chosen if self.only else store.LIVE)
        )


def open_row(connection: Connection, request: PageRequest) -> RowMapping:
    """Return the petition of the address, while no letter of transfer names it."""
    row = require(actor_of(request), KEEP, store.read(connection, parse_id(request.path["id"])))
    if not is_free(row):
        raise UserError("triage.too_late", code=row["code"])
    return row


def waiting(request: PageRequest) -> int:
    with request.site.office.connect() as connection:
        return Way().left(connection)


def today(request: PageRequest) -> Iterator[Todo]:
    if may_see(request.site, request.user, PILE) and (left := waiting(request)):
        language = request.user.language
        title, action = text(language, "triage.todo", count=left), text(language, "triage.title")
        yield Todo(title=title, path=PILE, act=action)
