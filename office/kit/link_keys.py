"""Secret keys for links that work without an account. Only their digests are stored."""

import secrets

from msgspec import Struct
from sqlalchemy import (
    BigInteger,
    Column,
    ColumnElement,
    Connection,
    ForeignKey,
    Table,
    Text,
    select,
)

from db.tables import office
from hub.auth.service import DAY
from hub.settings import Settings
from office.kit.fingerprints import digest_of

VALID_DAYS = 90


def key_table(name: str, links: Table) -> Table:
    """Define an unlogged table of keys. Keys cannot be read back, so each mail gets a new one."""
    return Table(
        name,
        office,
        Column("digest", Text, primary_key=True),
        Column("link", ForeignKey(links.c.id), nullable=False, index=True),
        Column("expires_at", BigInteger, nullable=False),
    )


class LinkKeys(Struct, frozen=True):
    """The keys in a `key_table`, which grant access to the pages under `<path>/<key>`."""

    table: Table
    path: str

    def new(self, connection: Connection, link: int, now: int) -> str:
        key = secrets.token_urlsafe(32)
        row = {"digest": digest_of(key), "link": link, "expires_at": now + VALID_DAYS * DAY}
        connection.execute(self.table.insert().values(row))
        return key

    def drop(self, connection: Connection, key: str) -> None:
        """Delete a key, so that it opens nothing any more."""
        connection.execute(self.table.delete().filter_by(digest=digest_of(key)))

    def url(self, settings: Settings, key: str) -> str:
        return f"{settings.public_origins[0]}{self.path}/{key}"

    def opens(self, links: Table, key: str | None, now: int) -> ColumnElement[bool]:
        """Return a condition that matches the key's link, unless the key has expired by `now`.

        Without a key, it matches the links that have any such key.
        """
        query = select(self.table.c.link).where(self.table.c.expires_at > now)
        if key is None:
            return query.where(self.table.c.link == links.c.id).exists()
        return links.c.id.in_(query.filter_by(digest=digest_of(key)))
