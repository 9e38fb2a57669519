"""Layouts that were settled in one import, kept in the record for the next."""

from __future__ import annotations

from typing import TYPE_CHECKING

import msgspec
from sqlalchemy import delete, insert, select

from db.engine import write
from db.layouts import layout
from office.kit.tables.review import Layout

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from sqlalchemy import Engine, Table

MOST = 200


class Memory:
    """The layouts of one kind of import, by signature; the longest unused go first."""

    def __init__(self, engine: Engine, kind: str, layout: Table = layout) -> None:
        self._engine, self._kind, self._table = engine, kind, layout
        self._ours = layout.c.kind == kind

    def recall(self) -> dict[str, Layout]:
        """Return all that are kept."""
        with self._engine.connect() as connection:
            rows = connection.execute(select(self._table).where(self._ours))
            return {row.signature: msgspec.json.decode(row.layout, type=Layout) for row in rows}

    def keep(self, layouts: Mapping[str, Layout], now: int) -> None:
        """Keep these in place of what was known of the same headings."""
        if not layouts:
            return
        layout = self._table
        rows = [
            {"signature": signature, "layout": msgspec.json.encode(one).decode()}
            for signature, one in layouts.items()
        ]
        latest = select(layout.c.signature).where(self._ours).order_by(layout.c.used_at.desc())
        drop = delete(layout).where(self._ours)
        with write(self._engine) as connection:
            connection.execute(drop.where(layout.c.signature.in_(layouts)))
            connection.execute(insert(layout).values(kind=self._kind, used_at=now), rows)
            connection.execute(drop.where(layout.c.signature.not_in(latest.limit(MOST))))

    def forget(self, signatures: Collection[str]) -> None:
        """Let tables with these headings be read afresh."""
        layout = self._table
        with write(self._engine) as connection:
            connection.execute(delete(layout).where(self._ours, layout.c.signature.in_(signatures)))
