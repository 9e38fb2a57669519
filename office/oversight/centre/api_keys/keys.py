"""Makes and checks the API keys with which other systems call the portal."""

import secrets
from datetime import date
from enum import StrEnum, auto

from sqlalchemy import ColumnElement, Connection, Text, func, select

from hub.auth.posts import PostRole
from hub.clock import localtime, machine_time
from office.casework.feedback.store import today_of
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.database.tables import changed_rows, changes
from office.kit.fingerprints import digest_of
from office.kit.rights import Actor, Policy, actor_of
from office.kit.rights.closed_accounts import account_is_open
from office.kit.rights.departures import unit_heads
from office.kit.rights.tables import post
from office.kit.roles import ADMINISTRATOR
from office.oversight.centre.api_keys.tables import ApiKey, api_keys

ENDING = 4  # characters by which a person tells keys apart
USUAL_AN_HOUR, MOST_AN_HOUR = 600, 100_000
KEEP = Policy(all=ADMINISTRATOR | {PostRole.OFFICE_HEAD})

# The person who made a key: the actor of its first entry in the change log.
MAKER = (
    select(changes.c.actor)
    .join_from(changed_rows, changes)
    .where(
        changed_rows.c.table_name == api_keys.name,
        changed_rows.c.row_id == api_keys.c.id.cast(Text),
    )
    .order_by(changes.c.id)
    .limit(1)
    .scalar_subquery()
)


class Purpose(StrEnum):
    """What a key opens. An app's key lies on many phones, so it must not open the figures."""

    DATA = auto()
    OPEN311 = auto()


def new_secret() -> str:
    return f"nt_{secrets.token_hex(24)}"


def add(tx: Change, secret: str, name: str, purpose: str, an_hour: int = USUAL_AN_HOUR) -> int:
    """Store the digest of a new key, owned by the acting user, and return its id."""
    kept = {"digest": digest_of(secret), "ending": secret[-ENDING:], "made_on": today_of(tx)}
    owner = {"owner": tx.by.actor, "owner_unit": tx.request and unit_of(actor_of(tx.request))}
    return int(tx.insert(api_keys, name=name, purpose=purpose, an_hour=an_hour, **kept, **owner))


def holder() -> ColumnElement[str]:
    """Select who answers for a key: its owner, or the maker of an older one."""
    return func.coalesce(api_keys.c.owner, MAKER)


def unit_of(actor: Actor) -> int | None:
    """Return the Office's unit id if somebody may manage keys only as its head, or else None.

    The keys of such an owner lapse when that post ends.
    """
    heads = (
        held.unit for held in actor.posts if held.role in KEEP.all and held.holder == actor.person
    )
    return None if actor.roles & KEEP.all else next(heads, None)


def has_lapsed(day: date) -> ColumnElement[bool]:
    """Match the keys whose owner's account is closed, or who no longer heads the Office."""
    heads = unit_heads(day).where(post.c.person == api_keys.c.owner).correlate(api_keys)
    has_stepped_down = (
        api_keys.c.owner_unit.is_not(None)
        & ~heads.where(post.c.unit == api_keys.c.owner_unit).exists()
    )
    return api_keys.c.owner.is_not(None) & (~account_is_open(api_keys.c.owner) | has_stepped_down)


def find_valid(connection: Connection, secret: str, purpose: Purpose) -> ApiKey | None:
    """Return the valid key with this secret and purpose, or None.

    It is read for every request, so that revoking takes effect at once.
    """
    wanted = {"digest": digest_of(secret.strip()), "purpose": purpose, "revoked_on": None}
    query = (
        select(api_keys).filter_by(**wanted).where(~has_lapsed(localtime(machine_time()).date()))
    )
    return fetch_first(connection, ApiKey, query)
