"""Keeps the latest totals that each commune has shared with its province.

The totals count its sessions, resolutions and petitions. They arrive in a package, a message of the
document exchange, and a higher `revision` is newer.
"""

from msgspec.structs import asdict
from sqlalchemy import select

from office.kit.changes import Change
from office.papers.exchange.level_messages import Totals
from office.papers.exchange.levels import Relation, is_listed_as
from office.papers.exchange.outbox import update_package
from office.papers.exchange.tables import InboxMessage, State, totals


def take_totals(tx: Change, package: InboxMessage, shared: Totals) -> State | None:
    """Store a commune's totals unless newer ones are known, and return the package's new state.

    Return None if the sender is not one of our communes.
    """
    if not is_listed_as(tx.connection, Relation.COMMUNE, package.sender):
        return None
    update_package(
        tx.connection, package.id, raw=None
    )  # so that withdrawn totals cannot be looked up
    last = tx.connection.scalar(select(totals.c.revision).filter_by(code=package.sender))
    if shared.revision <= (last or 0):
        return State.IGNORED
    tx.connection.execute(totals.delete().filter_by(code=package.sender))
    tx.connection.execute(totals.insert().values(code=package.sender, **asdict(shared)))
    return State.NOTED
