"""Holds the portal after a restore that could not see what was taken off it since the backup.

The hold and its end are logged as acts on no edition, so they travel with the office's data.
"""

from sqlalchemy import Connection, select

from office.kit.changes import Change
from office.public.publishing.editions import State
from office.public.publishing.tables import acts

_PORTAL = {"kind": "portal", "key": "", "version": 0, "digest": ""}
_LAST = select(acts.c.state).filter_by(kind="portal").order_by(acts.c.id.desc()).limit(1)


def is_held(connection: Connection) -> bool:
    """Return whether the public must wait for what the council has published."""
    return bool(connection.scalar(_LAST) == State.PREPARED)


def set_held(tx: Change, held: bool) -> None:
    if held != is_held(tx.connection):
        state = State.PREPARED if held else State.PUBLISHED
        tx.insert(acts, **_PORTAL, state=state, actor=tx.by.actor, at=tx.now)
