"""Drafts in the database. Each stays its clerk's until it is stored or given up."""

from __future__ import annotations

import zlib
from typing import TYPE_CHECKING

import msgspec
from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.imports.draft import Draft
from office.kit.imports.tables import drafts
from office.kit.lists.page import ids_in

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, RowMapping

    from hub.web.asking import Ask

MOST = 10  # of one person for one list
LARGEST = 8 * 2**20


class Drafts:
    """The visitor's drafts of one kind; the address names one as `{draft}`."""

    def __init__(self, connection: Connection, ask: Ask, kind: str) -> None:
        self._connection, self._whose = connection, {"kind": kind, "owner": ask.session.person}
        self._own = (drafts.c.kind == kind) & (drafts.c.owner == ask.by.actor)
        self._named = self._own & drafts.c.id.in_(ids_in([ask.path.get("draft", "")]))

    def waiting(self) -> Sequence[RowMapping]:
        listed = select(drafts.c.id, drafts.c.name).where(self._own).order_by(drafts.c.id)
        return self._connection.execute(listed).mappings().all()

    def add(self, draft: Draft) -> int:
        """Keep a draft, unless the very same waits already; return its id."""
        packed = _pack(draft)
        same = select(drafts.c.id).where(self._own, drafts.c.packed == packed)
        if found := self._connection.scalar(same):
            return int(found)
        if len(self.waiting()) >= MOST:
            raise Refused("parts.drafts_full", limit=MOST)
        added = drafts.insert().values(**self._whose, name=draft.name, packed=packed)
        return int(self._connection.execute(added.returning(drafts.c.id)).scalar_one())

    def load(self) -> Draft:
        packed = self._connection.scalar(select(drafts.c.packed).where(self._named))
        if packed is None:
            raise Refused("parts.draft_gone")
        return msgspec.msgpack.decode(zlib.decompress(packed), type=Draft)

    def save(self, draft: Draft) -> None:
        self._connection.execute(drafts.update().where(self._named).values(packed=_pack(draft)))

    def delete(self) -> None:
        self._connection.execute(drafts.delete().where(self._named))


def _pack(draft: Draft) -> bytes:
    packed = zlib.compress(msgspec.msgpack.encode(draft), 1)
    if len(packed) > LARGEST:
        raise Refused("office.upload_too_large")
    return packed
