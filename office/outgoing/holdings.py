"""The papers that wait for somebody's signature. They print the name, so nobody else can sign."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import Connection, Select, select

from hub.catalogue import text
from office.kit.changes import Change
from office.kit.holdings import Departure, Held, Holding
from office.kit.notices import notify
from office.kit.rights.ability import Action, can_act
from office.kit.rights.departures import owner_or_clerks
from office.outgoing.operations import State, give_back
from office.outgoing.queries import heading_of, hidden
from office.outgoing.tables import outgoing, signers
from office.registers.books import OUT


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    """Yield the papers that wait for the leaver's signature.

    Who keeps some duty may still have to sign, as an outgoing chair signs the last minutes.
    """
    request = departure.request
    unsigned = select(signers.c.outgoing).filter_by(person=departure.person, signed_at=None)
    query = select(outgoing, hidden(request).label("is_hidden")).order_by(outgoing.c.id)
    query = query.where(outgoing.c.state == State.SIGNING, outgoing.c.id.in_(unsigned))
    has_lost_duty = bool(departure.left_units or departure.before.roles - departure.after.roles)
    for row in connection.execute(query).all():
        unnamed = text(request.user.language, "outgoing.held_hidden")
        yield Held(
            id=str(row.id),
            title=unnamed if row.is_hidden else heading_of(row.series, row.title),
            path="" if row.is_hidden else f"{OUT}/{row.id}",
            lost=departure.keeps_nothing or has_lost_duty,
            otherwise="end" if departure.keeps_nothing else "keep",
        )


def _return(tx: Change, departure: Departure, id: str) -> None:
    reason = text("vi", "outgoing.signer_left", name=departure.names[departure.person])
    give_back(tx, int(id), reason)
    owner = tx.connection.execute(select(outgoing.c.owner).filter_by(id=int(id))).scalar_one()
    for person in set(owner_or_clerks(tx, owner)) - {departure.person, tx.by.actor}:
        name = departure.names[departure.person]
        notify(
            tx.connection, person, "outgoing.notice_signer_left", tx.now, link="/office", name=name
        )


def _unattended(day: date) -> Select[str]:
    waiting = select(signers.c.person).join_from(signers, outgoing)
    waiting = waiting.where(outgoing.c.state == State.SIGNING, signers.c.signed_at.is_(None))
    return waiting.where(signers.c.person != "", ~can_act(Action.WORK, signers.c.person, day))


HOLDING = Holding(
    label="outgoing.held",
    find=_find,
    columns=[signers.c.person],
    end=_return,
    ending="outgoing.held_return",
    unowned="outgoing.held_waits",
    unattended=_unattended,
)
