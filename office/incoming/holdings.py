"""The incoming documents that somebody has yet to deal with."""

from collections.abc import Iterator

from sqlalchemy import Connection, select

from office.incoming import book
from office.incoming.book import assign
from office.incoming.tables import READ, State, incoming
from office.kit.changes import Change
from office.kit.holdings import Departure, Held, Holding
from office.kit.rights import Policy, actor_of, may
from office.kit.text import gist
from office.registers.books import IN

_POSSIBLE_HANDLERS = Policy(all=READ.allowed)


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    query = select(incoming).filter_by(assignee=departure.person, state=State.ASSIGNED)
    able = departure.able(_POSSIBLE_HANDLERS)
    for row in connection.execute(query.order_by(incoming.c.id)).all():
        shown = gist(row.title) if may(actor_of(departure.request), READ, row) else ""
        yield Held(
            id=str(row.id),
            title=f"{row.serial}/{row.year} {shown}".strip(),
            path=f"{IN}/{row.id}",
            lost=not departure.keeps(READ.allowed),
            receivers=able,
            heir=departure.head(able),
            otherwise="end",
        )


def _hand_over(tx: Change, departure: Departure, id: str, person: str) -> None:
    row = tx.connection.execute(select(incoming).filter_by(id=int(id))).mappings().one()
    order = {"assignee": person, "handler": departure.names[person], "due": row["due"]}
    assign(tx, row, order)


def _take_back(tx: Change, _: Departure, id: str) -> None:
    row = tx.connection.execute(select(incoming).filter_by(id=int(id))).mappings().one()
    book.amend(tx, row, state=State.NEW, assignee="", handler="", receipt="", passed_on=None)


HOLDING = Holding(
    label="incoming.title",
    find=_find,
    columns=[incoming.c.assignee],
    hand_over=_hand_over,
    end=_take_back,
    ending="incoming.held_back",
)
