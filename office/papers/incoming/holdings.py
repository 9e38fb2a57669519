"""Hands over the incoming papers of somebody who leaves."""

from collections.abc import Iterator

from sqlalchemy import Connection, select

from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.holdings import Departure, Held, Holding
from office.kit.rights import Policy, actor_of, may
from office.kit.text import gist
from office.papers.incoming import book
from office.papers.incoming.book import assign
from office.papers.incoming.tables import READ, IncomingPaper, State, incoming
from office.papers.registers.books import IN

_POSSIBLE_HANDLERS = Policy(all=READ.allowed)


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    query = select(incoming).filter_by(assignee=departure.person, state=State.ASSIGNED)
    able = departure.able(_POSSIBLE_HANDLERS)
    for paper in fetch_all(connection, IncomingPaper, query.order_by(incoming.c.id)):
        shown = gist(paper.title) if may(actor_of(departure.request), READ, paper) else ""
        yield Held(
            id=str(paper.id),
            title=f"{paper.serial}/{paper.year} {shown}".strip(),
            path=f"{IN}/{paper.id}",
            lost=not departure.keeps(READ.allowed),
            receivers=able,
            heir=departure.head(able),
            otherwise="end",
        )


def _hand_over(tx: Change, departure: Departure, id: str, person: str) -> None:
    paper = book.read_paper(tx.connection, int(id))
    assign(tx, paper, assignee=person, handler=departure.names[person], due=paper.due)


def _take_back(tx: Change, _: Departure, id: str) -> None:
    paper = book.read_paper(tx.connection, int(id))
    book.amend(tx, paper, state=State.NEW, assignee="", handler="", receipt="", passed_on=None)


HOLDING = Holding(
    label="incoming.title",
    find=_find,
    columns=[incoming.c.assignee],
    hand_over=_hand_over,
    end=_take_back,
    ending="incoming.held_back",
)
