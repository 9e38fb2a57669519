"""The voters' messages that a delegate has yet to answer. None of their words is shown."""

from collections.abc import Iterator

from sqlalchemy import Connection

from hub.catalogue import text
from office.delegate_messages import operations, queries
from office.delegate_messages.rules import OWED, PATH
from office.delegate_messages.tables import ReceivedMessage, messages
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.holdings import Departure, Held, Holding
from office.kit.tables.cells import format_value
from office.publishing.sessions.public import delegate_key


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    """Yield the messages that a departing delegate owes, and who could take them over."""
    key = delegate_key(departure.person)
    owed = queries.MESSAGES.where(messages.c.delegate == key, messages.c.state.in_(OWED))
    unanswered = fetch_all(connection, ReceivedMessage, owed.order_by(messages.c.id))
    if not unanswered:
        return
    reachable = queries.recipients(connection, departure.request.now)
    able = [person for person in departure.colleagues if delegate_key(person) in reachable]
    lost = departure.closing or bool(queries.departed(connection, departure.at, {key}))
    language = departure.request.user.language
    for message in unanswered:
        title = text(
            language, "delegate_messages.held_one", id=message.id, day=format_value(message.due)
        )
        yield Held(
            id=str(message.id), title=title, path=f"{PATH}/{message.id}", lost=lost, receivers=able
        )


def _hand_over(tx: Change, _: Departure, id: str, person: str) -> None:
    operations.deliver(tx, int(id), delegate_key(person))


HOLDING = Holding(
    label="delegate_messages.title",
    find=_find,
    columns=[messages.c.delegate],
    hand_over=_hand_over,
    unowned="holdings.to_office",
)
