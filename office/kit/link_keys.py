"""The keys of links that need no account. Only the digest of a key is kept."""

from __future__ import annotations

import secrets
from hashlib import sha256
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import BigInteger, Column, ForeignKey, Table, Text, select

from db.tables import office
from hub.auth.doors import DAY

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection

    from hub.settings import Settings

DAYS = 90


def key_table(name: str, links: Table) -> Table:
    """Each mail brings a key of its own, since none can be read back. Not in the change log."""
    return Table(
        name,
        office,
        Column("digest", Text, primary_key=True),
        Column("link", ForeignKey(links.c.id), nullable=False, index=True),
        Column("expires_at", BigInteger, nullable=False),
    )


class Keys(Struct, frozen=True):
    """The keys in a `key_table`, which open the pages below `<path>/<key>`."""

    table: Table
    path: str

    def new(self, connection: Connection, link: int, now: int) -> str:
        key, keys = secrets.token_urlsafe(32), self.table
        connection.execute(keys.delete().where(keys.c.link == link, keys.c.expires_at <= now))
        row = {"digest": _digest(key), "link": link, "expires_at": now + DAYS * DAY}
        connection.execute(keys.insert().values(row))
        return key

    def drop(self, connection: Connection, key: str) -> None:
        connection.execute(self.table.delete().filter_by(digest=_digest(key)))

    def url(self, settings: Settings, key: str) -> str:
        return f"{settings.public_origins[0]}{self.path}/{key}"

    def opens(self, links: Table, key: str, now: int) -> ColumnElement[bool]:
        """Say of a link that this is one of its keys and has not expired."""
        own = select(self.table.c.link).filter_by(digest=_digest(key))
        return links.c.id.in_(own.where(self.table.c.expires_at > now))


def _digest(key: str) -> str:
    return sha256(key.encode(errors="replace")).hexdigest()
