"""Handles the papers that wait for the signature of somebody who leaves.

The signer's name is printed on them, so nobody else can sign instead.
"""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import Connection, Select, select

from hub.catalogue import text
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.holdings import Departure, Held, Holding
from office.kit.notices import notify
from office.kit.rights.ability import Action, can_act
from office.kit.rights.departures import owner_or_clerks
from office.papers.outgoing.operations import State, give_back
from office.papers.outgoing.queries import heading_of, hidden
from office.papers.outgoing.tables import OutgoingPaper, outgoing, signers
from office.papers.registers.books import OUT


class _WaitingPaper(OutgoingPaper, frozen=True):
    is_hidden: bool  # from the user who handles the departure


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    """Yield the papers that wait for the leaver's signature.

    A leaver who keeps some duty may still have to sign, as an outgoing chair signs the last
    minutes.
    """
    request = departure.request
    unsigned = select(signers.c.outgoing).filter_by(person=departure.person, signed_at=None)
    query = select(outgoing, hidden(request).label("is_hidden")).order_by(outgoing.c.id)
    query = query.where(outgoing.c.state == State.SIGNING, outgoing.c.id.in_(unsigned))
    has_lost_duty = bool(departure.left_units or departure.before.roles - departure.after.roles)
    for paper in fetch_all(connection, _WaitingPaper, query):
        unnamed = text(request.user.language, "outgoing.held_hidden")
        yield Held(
            id=str(paper.id),
            title=unnamed if paper.is_hidden else heading_of(paper.series, paper.title),
            path="" if paper.is_hidden else f"{OUT}/{paper.id}",
            lost=departure.keeps_nothing or has_lost_duty,
            otherwise="end" if departure.keeps_nothing else "keep",
        )


def _return_to_author(tx: Change, departure: Departure, id: str) -> None:
    """Return a paper to its author because its signer has left, and notify the author."""
    reason = text("vi", "outgoing.signer_left", name=departure.names[departure.person])
    give_back(tx, int(id), reason)
    owner = tx.connection.execute(select(outgoing.c.owner).filter_by(id=int(id))).scalar_one()
    for person in set(owner_or_clerks(tx, owner)) - {departure.person, tx.by.actor}:
        name = departure.names[departure.person]
        notify(
            tx.connection, person, "outgoing.notice_signer_left", tx.now, link="/office", name=name
        )


def _unattended(day: date) -> Select[str]:
    """Select the people for whose signature a paper waits, but who cannot work on that day."""
    waiting = select(signers.c.person).join_from(signers, outgoing)
    waiting = waiting.where(outgoing.c.state == State.SIGNING, signers.c.signed_at.is_(None))
    return waiting.where(signers.c.person != "", ~can_act(Action.WORK, signers.c.person, day))


HOLDING = Holding(
    label="outgoing.held",
    find=_find,
    columns=[signers.c.person],
    end=_return_to_author,
    ending="outgoing.held_return",
    unowned="outgoing.held_waits",
    unattended=_unattended,
)
