"""The petitions that wait to be classified, and a clerk's way through them."""

from collections.abc import Iterator
from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, func, select

from hub.catalogue import text
from hub.errors import UserError
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.casework.petitions import store
from office.casework.petitions.likeness.lineage import is_free
from office.casework.petitions.permissions import KEEP
from office.casework.petitions.rules import State
from office.casework.petitions.tables import Petition, petitions
from office.kit.database.records import fetch_first
from office.kit.formats import parse_id
from office.kit.lists.page import parse_ids
from office.kit.today import Todo

PILE = f"{store.PATH}/triage"
MOST_CHOSEN = 200  # their ids travel in the address


class Position(NamedTuple):
    at: int
    of: int


class Progress(NamedTuple):
    """A clerk's progress through the queue.

    `settled` counts the petitions classified so far. `only` holds the ids chosen in a list, if any.
    """

    settled: int = 0
    only: str = ""

    @classmethod
    def of(cls, request: PageRequest) -> Progress:
        sent = request.form or request.query
        ids = parse_ids(sent.get("only", "").split(",")[:MOST_CHOSEN])
        return cls(parse_id(sent.get("settled", "")), ",".join(map(str, ids)))

    def query(self, step: int = 0) -> str:
        """Return the progress as a query string, with `step` more petitions settled."""
        return f"settled={max(self.settled + step, 0)}" + (self.only and f"&only={self.only}")

    def next_after(self, connection: Connection, petition: int) -> Petition | None:
        later = select(petitions).where(self._pile(), petitions.c.id > petition)
        return fetch_first(connection, Petition, later.order_by(petitions.c.id).limit(1))

    def place_of(self, connection: Connection, petition: int) -> Position:
        """Return a petition's position and the total. Both include the settled petitions."""
        counts = select(func.count().filter(petitions.c.id <= petition), func.count())
        before, left = connection.execute(counts.where(self._pile())).one()
        return Position(self.settled + before, self.settled + left)

    def left(self, connection: Connection) -> int:
        return connection.execute(select(func.count()).where(self._pile())).scalar_one()

    def _pile(self) -> ColumnElement[bool]:
        """Match the waiting petitions. An archived one is included only if it was chosen."""
        chosen = petitions.c.id.in_(parse_ids(self.only.split(",")))
        return (
            store.OWN
            & (petitions.c.state == State.RECEIVED)
            & (chosen if self.only else store.LIVE)
        )


def get_unsent_petition(connection: Connection, request: PageRequest) -> Petition:
    """Return the petition that the URL names, or raise UserError if it is too late for triage."""
    petition = store.get_petition(connection, request, KEEP)
    if not is_free(petition):
        raise UserError("triage.too_late", code=petition.code)
    return petition


def waiting(request: PageRequest) -> int:
    return Progress().left(request.db)


def today(request: PageRequest) -> Iterator[Todo]:
    if may_see(request.site, request.user, PILE) and (left := waiting(request)):
        language = request.user.language
        title, action = text(language, "triage.todo", count=left), text(language, "triage.title")
        yield Todo(title=title, path=PILE, act=action)
