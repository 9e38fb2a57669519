"""Visits with their state and counts, the same on the supervision's page and on their own."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import Row, func, select

from office.kit.written import weekday
from office.supervision.visits import records, telling
from office.supervision.visits.holding import Holder, holders
from office.supervision.visits.noting import NOTE, PHOTO
from office.supervision.visits.rules import NOTICE_DAYS, Hold, look_of, sites_in
from office.supervision.visits.tables import entries, visits

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection

    from hub.web.asking import Ask


class Shown(Struct, frozen=True, kw_only=True):
    """One visit, for the macros of `visits/parts.html`."""

    row: Row[Any]
    today: date
    when: str
    notes: int
    photos: int
    holders: dict[str, Holder]

    @property
    def path(self) -> str:
        return f"{records.PATH}/{self.row.id}"

    @property
    def sites(self) -> list[str]:
        return sites_in(self.row.sites)

    @property
    def look(self) -> str:
        awaited = bool(self.names(Hold.HOLDS) or self.names(Hold.UNHEARD))
        return look_of(self.row.state, self.row.day, self.today, awaited=awaited)

    @property
    def ahead(self) -> bool:
        return bool(self.row.day >= self.today and self.row.closed_at is None)

    @property
    def host_due(self) -> date:
        day: date = self.row.day
        return day - timedelta(days=NOTICE_DAYS)

    def names(self, hold: str) -> list[str]:
        return [one.name for one in self.holders.values() if one.hold == hold]

    def owes(self, audience: str) -> bool:
        return self.ahead and telling.is_owed(self.row, audience)


class Overview(Struct, frozen=True):
    """The visits of one supervision."""

    supervision: int
    every: list[Shown]
    keeps: bool

    @property
    def next(self) -> Shown | None:
        return next((one for one in self.every if one.look in ("today", "coming")), None)


def overview(connection: Connection, ask: Ask, supervision: int) -> Overview:
    own = records.with_subject().where(visits.c.supervision == supervision)
    rows = connection.execute(own.order_by(visits.c.day, visits.c.departure, visits.c.id)).all()
    keeps = records.keeps(connection, ask, supervision)
    return Overview(supervision, shown(connection, ask, rows), keeps)


def shown(connection: Connection, ask: Ask, rows: Sequence[Row[Any]]) -> list[Shown]:
    held, by = holders(connection, rows, ask.today), (entries.c.visit, entries.c.kind)
    counted = select(*by, func.count()).where(entries.c.visit.in_(held), ~entries.c.removed)
    counts = {(id, kind): count for id, kind, count in connection.execute(counted.group_by(*by))}
    return [
        Shown(
            row=row,
            today=ask.today,
            when=weekday(ask.here.language, row.day, ask.today.year),
            notes=counts.get((row.id, NOTE), 0),
            photos=counts.get((row.id, PHOTO), 0),
            holders=held[row.id],
        )
        for row in rows
    ]
