"""Hands over or revokes the API keys of a person who leaves.

Each key has an owner who is responsible for it. It ends with that person unless it is handed over.
"""

from collections.abc import Iterator

from sqlalchemy import Connection, select

from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.holdings import Departure, Held, Holding
from office.oversight.centre.api_keys import keys
from office.oversight.centre.api_keys.tables import ApiKey, api_keys
from office.oversight.centre.api_keys.views import PATH


class _HeldKey(ApiKey, frozen=True):
    has_lapsed: bool


def _find(connection: Connection, departure: Departure) -> Iterator[Held]:
    if departure.work_only:
        return
    may_hand_over = departure.request.user.may(keys.KEEP.allowed)
    query = select(api_keys, keys.has_lapsed(departure.day).label("has_lapsed"))
    query = query.where(keys.holder() == departure.person, api_keys.c.revoked_on.is_(None))
    for key in fetch_all(connection, _HeldKey, query.order_by(api_keys.c.id)):
        yield Held(
            id=str(key.id),
            title=f"{key.name} (…{key.ending})",
            path=PATH,
            lost=key.has_lapsed or not departure.keeps(keys.KEEP.allowed),
            receivers=departure.able(keys.KEEP) if may_hand_over else (),
            otherwise="end",
        )


def _hand_over(tx: Change, departure: Departure, id: str, person: str) -> None:
    unit = keys.unit_of(departure.colleagues[person])
    tx.update(api_keys, int(id), owner=person, owner_unit=unit)


def _revoke(tx: Change, departure: Departure, id: str) -> None:
    tx.update(api_keys, int(id), revoked_on=departure.request.today)


# Not `is_access`: reopening an account must not stop a key that outlived it in an older version.
HOLDING = Holding(
    label="api_keys.title",
    find=_find,
    columns=[api_keys.c.owner],
    hand_over=_hand_over,
    end=_revoke,
    ending="api_keys.revoke",
)
