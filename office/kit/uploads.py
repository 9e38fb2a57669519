"""Files handed in and looked over, kept in the record until they are stored or forgotten.

Whichever hub is asked next finds them, also one that was started meanwhile.
"""

from __future__ import annotations

import secrets
import zlib
from typing import TYPE_CHECKING, Generic, TypeVar

import msgspec
from msgspec import Struct
from sqlalchemy import delete, insert, select, update

from db.engine import write
from db.uploads import upload
from hub.auth.doors import MINUTE
from hub.meeting.base import Refused

if TYPE_CHECKING:
    from sqlalchemy import ColumnElement, Connection

    from hub.web.asking import Ask

KEPT_FOR = 30 * MINUTE
MOST = 20
LARGEST = 4 * 2**20  # packed; a province's session takes a hundredth of it
QUICK = 1

Read = TypeVar("Read")


class Upload(Struct, Generic[Read], frozen=True):
    """What was read of a file, and what that was called."""

    name: str
    read: Read


class Uploads(Generic[Read]):
    """The files of one kind: one for each signed-in session, twenty in all, for a time."""

    def __init__(self, kind: str, read: type[Read], kept_for: int = KEPT_FOR) -> None:
        self._kind, self._kept_for = kind, kept_for
        self._decode = msgspec.msgpack.Decoder(read).decode

    def keep(self, ask: Ask, name: str, read: Read) -> str:
        """Keep what was read in place of what this session handed in before; return its name."""
        kept = {
            "id": secrets.token_urlsafe(16),
            "kind": self._kind,
            "session": ask.session.id,
            "name": name[:200],
            **self._packed(ask, read),
        }
        with write(ask.site.doors.engine) as connection:
            self._make_room(connection, ask)
            connection.execute(insert(upload).values(kept))
        return str(kept["id"])

    def change(self, ask: Ask, read: Read) -> None:
        """Keep something else under the same name; its time begins anew."""
        changed = update(upload).where(self._named(ask)).values(self._packed(ask, read))
        with write(ask.site.doors.engine) as connection:
            connection.execute(changed)

    def find(self, ask: Ask) -> Upload[Read]:
        """Return what the address names; somebody else's is as good as gone."""
        with ask.site.doors.engine.connect() as connection:
            found = connection.execute(
                select(upload.c.name, upload.c.read).where(self._named(ask))
            ).one_or_none()
        try:
            if found is not None:
                return Upload(found.name, self._decode(zlib.decompress(found.read)))
        except (msgspec.DecodeError, zlib.error):
            pass  # a hub of another version has read it otherwise
        raise Refused("office.upload_gone")

    def forget(self, ask: Ask) -> None:
        """Let go of what was stored, or is not wanted any more."""
        with write(ask.site.doors.engine) as connection:
            connection.execute(delete(upload).where(upload.c.id == ask.path.get("upload", "")))

    def _named(self, ask: Ask) -> ColumnElement[bool]:
        named = (upload.c.id == ask.path.get("upload", "")) & (upload.c.kind == self._kind)
        return named & (upload.c.session == ask.session.id) & (upload.c.expires_at >= ask.now)

    def _packed(self, ask: Ask, read: Read) -> dict[str, object]:
        packed = zlib.compress(msgspec.msgpack.encode(read), QUICK)
        if len(packed) > LARGEST:
            raise Refused("office.upload_too_large")
        return {"read": packed, "expires_at": ask.now + self._kept_for}

    def _make_room(self, connection: Connection, ask: Ask) -> None:
        """Drop what is too old, what this session handed in before, and the oldest of too many."""
        ours = upload.c.kind == self._kind
        latest = select(upload.c.id).where(ours).order_by(upload.c.expires_at.desc())
        connection.execute(delete(upload).where(upload.c.expires_at < ask.now))
        connection.execute(delete(upload).where(ours, upload.c.session == ask.session.id))
        connection.execute(
            delete(upload).where(ours, upload.c.id.not_in(latest.limit(MOST - 1).scalar_subquery()))
        )
