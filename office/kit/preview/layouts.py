"""Stores the column layouts confirmed in one import for reuse in the next."""

from collections.abc import Collection, Mapping

import msgspec
from sqlalchemy import Engine, Table, delete, insert, select

from db.engine import write
from db.layouts import layout
from office.kit.tabular.review import Layout

MAX_LAYOUTS = 200


class LayoutStore:
    """The layouts of one kind of import, by signature. The least recently used are evicted."""

    def __init__(self, engine: Engine, kind: str, layout: Table = layout) -> None:
        self._engine = engine
        self._kind = kind
        self._table = layout
        self._of_kind = layout.c.kind == kind

    def recall(self) -> dict[str, Layout]:
        with self._engine.connect() as connection:
            rows = connection.execute(select(self._table).where(self._of_kind))
            return {row.signature: msgspec.json.decode(row.layout, type=Layout) for row in rows}

    def keep(self, layouts: Mapping[str, Layout], now: int) -> None:
        if not layouts:
            return
        layout = self._table
        rows = [
            {"signature": signature, "layout": msgspec.json.encode(value).decode()}
            for signature, value in layouts.items()
        ]
        latest = select(layout.c.signature).where(self._of_kind).order_by(layout.c.used_at.desc())
        drop = delete(layout).where(self._of_kind)
        with write(self._engine) as connection:
            connection.execute(drop.where(layout.c.signature.in_(layouts)))
            connection.execute(insert(layout).values(kind=self._kind, used_at=now), rows)
            connection.execute(drop.where(layout.c.signature.not_in(latest.limit(MAX_LAYOUTS))))

    def forget(self, signatures: Collection[str]) -> None:
        layout = self._table
        with write(self._engine) as connection:
            connection.execute(
                delete(layout).where(self._of_kind, layout.c.signature.in_(signatures))
            )
