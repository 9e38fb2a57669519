"""The permit to see denouncers, which ends with its holder's post or account."""

from collections.abc import Iterator

from sqlalchemy import Connection

from hub.auth.posts import DELEGATION_POSTS
from hub.catalogue import text
from office.kit.changes import Change
from office.kit.holdings import Departure, Held, Holding
from office.letters.permissions import READ, has_permit, is_granted, permit_units
from office.letters.tables import permits


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    """Yield the leaver's permit, if they have one, and say whether they lose it."""
    if not is_granted(connection, departure.person):
        return
    has_moved = departure.left_units & permit_units(connection)
    keeps_access = departure.keeps(READ.allowed | DELEGATION_POSTS) and not has_moved
    yield Held(
        id=departure.person,
        title=text(departure.request.user.language, "letters.held_permit"),
        lost=not (keeps_access and has_permit(connection, departure.person, departure.day)),
        otherwise="end",
    )


def _revoke(tx: Change, _: Departure, person: str) -> None:
    tx.delete(permits, person)


HOLDING = Holding(
    label="letters.held_permits", find=_find, columns=[permits.c.id], end=_revoke, is_access=True
)
