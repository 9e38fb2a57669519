"""Store import drafts. Each belongs to its user until it is imported or discarded."""

import zlib
from collections.abc import Sequence

import msgspec
from sqlalchemy import ColumnElement, Connection, RowMapping, Select, select

from hub.auth.keys import Key
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.council.cached_sql import cached_sql
from office.kit.imports.draft import ImportDraft
from office.kit.imports.tables import drafts
from office.kit.lists.page import parse_ids

MAX_DRAFTS = 10  # per user and list
MAX_BYTES = 8 * 2**20


@cached_sql
def _owned(kind: str, owner: str) -> ColumnElement[bool]:
    return (drafts.c.kind == kind) & (drafts.c.owner == owner)


@cached_sql
def _names(owned: ColumnElement[bool]) -> Select[int, str]:
    return (
        select(drafts.c.id, drafts.c.name).where(owned, ~drafts.c.nothing_new).order_by(drafts.c.id)
    )


class DraftStore:
    """The user's drafts of one kind. `load`, `save` and `delete` use the URL's `{draft}`.

    With a `key`, the drafts are encrypted, except for their names.
    """

    def __init__(
        self, connection: Connection, request: PageRequest, kind: str, key: Key | None = None
    ) -> None:
        self._connection = connection
        self._key = key
        self._owner_values = {"kind": kind, "owner": request.session.person}
        self._is_owned = _owned(kind, request.acting_user.actor)
        self._requested = parse_ids([request.path.get("draft", "")])

    @property
    def _is_requested(self) -> ColumnElement[bool]:
        return self._is_owned & drafts.c.id.in_(self._requested)

    def waiting(self) -> Sequence[RowMapping]:
        return self._connection.execute(_names(self._is_owned)).mappings().all()

    def add(self, draft: ImportDraft) -> int:
        """Store a draft unless an identical one exists, and return its id."""
        packed = _pack(draft)
        query = select(drafts.c.id, drafts.c.packed).filter_by(name=draft.name)
        for id, stored in self._connection.execute(query.where(self._is_owned)).all():
            if self._unsealed(stored) == packed:
                return int(id)
        if len(self.waiting()) >= MAX_DRAFTS:
            raise UserError("parts.drafts_full", limit=MAX_DRAFTS)
        # No list shows a draft with nothing new, so nobody would discard it.
        self._connection.execute(drafts.delete().where(self._is_owned, drafts.c.nothing_new))
        statement = drafts.insert().values(
            **self._owner_values,
            name=draft.name,
            packed=self._sealed(packed),
            nothing_new=draft.nothing_new,
        )
        return int(self._connection.execute(statement.returning(drafts.c.id)).scalar_one())

    def load(self) -> ImportDraft:
        """Return the URL's draft. Raise UserError if it is gone, unreadable or another user's."""
        packed = self._connection.scalar(select(drafts.c.packed).where(self._is_requested))
        if packed is None or not (packed := self._unsealed(packed)):
            raise UserError("parts.draft_gone")
        return msgspec.msgpack.decode(zlib.decompress(packed), type=ImportDraft)

    def save(self, draft: ImportDraft) -> None:
        values = {"packed": self._sealed(_pack(draft)), "nothing_new": draft.nothing_new}
        self._connection.execute(drafts.update().where(self._is_requested).values(values))

    def delete(self) -> None:
        self._connection.execute(drafts.delete().where(self._is_requested))

    def _sealed(self, packed: bytes) -> bytes:
        return self._key.seal(packed) if self._key else packed

    def _unsealed(self, stored: bytes) -> bytes:
        """Decrypt a stored draft. Return no bytes if another installation's key encrypted it."""
        try:
            return self._key.unseal(stored) if self._key else stored
        except ValueError:
            return b""


def _pack(draft: ImportDraft) -> bytes:
    """Encode and compress a draft. Raise UserError if it is still too large."""
    packed = zlib.compress(msgspec.msgpack.encode(draft), 1)
    if len(packed) > MAX_BYTES:
        raise UserError("office.upload_too_large")
    return packed
