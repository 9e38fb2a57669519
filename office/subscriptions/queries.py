"""The counts that the clerk sees. None of them names an address."""

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, func, select

from office.kit.zalo.tables import consents
from office.subscriptions import store
from office.subscriptions.planning import IS_OPEN
from office.subscriptions.tables import Channel, State, digests, subscribers, subscriptions


class Counts(Struct, frozen=True, kw_only=True):
    confirmed: int
    unconfirmed: int
    sent: int
    waiting: int
    failed: int
    unreachable: int


def counts(connection: Connection, channel: Channel) -> Counts:
    def count(*where: ColumnElement[bool], of_digests: bool = False) -> int:
        source = digests.join(subscribers) if of_digests else subscribers
        query = select(func.count()).select_from(source).where(subscribers.c.channel == channel)
        return connection.execute(query.where(*where)).scalar_one()

    refused = select(consents.c.recipient).where(consents.c.refused)
    recipient = store.ZALO_PREFIX + subscribers.c.id.cast(consents.c.recipient.type)
    return Counts(
        confirmed=count(store.IS_CONFIRMED),
        unconfirmed=count(~store.IS_CONFIRMED),
        sent=count(digests.c.state == State.SENT, of_digests=True),
        waiting=count(IS_OPEN, of_digests=True) + count(subscribers.c.invite_at >= 0),
        failed=count(digests.c.state == State.FAILED, of_digests=True),
        unreachable=count((subscribers.c.failures > 0) | recipient.in_(refused)),
    )


def counts_by_kind(connection: Connection) -> dict[str, int]:
    """Count the confirmed subscriptions to each kind of subject."""
    query = select(subscriptions.c.kind, func.count()).where(~store.PENDING)
    return {row[0]: row[1] for row in connection.execute(query.group_by(subscriptions.c.kind))}
