"""Visits with their state and counts, the same on the supervision's page and on their own."""

from __future__ import annotations

from datetime import date, timedelta
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from sqlalchemy import Row, func, select

from office.deadlines.calculator import Deadlines, entered_before_upgrade
from office.kit.formats import format_weekday
from office.supervision.visits import notifications, store
from office.supervision.visits.devices import Holder, holders
from office.supervision.visits.notes import NOTE, PHOTO
from office.supervision.visits.rules import Hold, look_of, sites_in
from office.supervision.visits.tables import entries, visits

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection

    from hub.web.requests import PageRequest


class VisitView(Struct, frozen=True, kw_only=True):
    """One visit, for the macros of `visits/parts.html`."""

    row: Row[Any]
    today: date
    when: str
    host_due: date
    notes: int
    photos: int
    holders: dict[str, Holder]

    @property
    def path(self) -> str:
        return f"{store.PATH}/{self.row.id}"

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

    def names(self, hold: str) -> list[str]:
        return [holder.name for holder in self.holders.values() if holder.hold == hold]

    def owes(self, audience: str) -> bool:
        return self.ahead and notifications.is_owed(self.row, audience)


class Overview(Struct, frozen=True):
    """The visits of one supervision."""

    supervision: int
    every: list[VisitView]
    keeps: bool

    @property
    def next(self) -> VisitView | None:
        return next(
            (visit_view for visit_view in self.every if visit_view.look in ("today", "coming")),
            None,
        )


def overview(connection: Connection, request: PageRequest, supervision: int) -> Overview:
    query = store.with_subject().where(visits.c.supervision == supervision)
    rows = connection.execute(query.order_by(visits.c.day, visits.c.departure, visits.c.id)).all()
    keeps = store.keeps(connection, request, supervision)
    return Overview(supervision, build_visit_views(connection, request, rows), keeps)


def _host_due(deadlines: Deadlines, day: date) -> date:
    """Calendar days are not moved off a weekend, which would shift the dates already shown."""
    due = deadlines.before("supervision_visit", day)
    return due.day if due.rule.working else day - timedelta(days=due.rule.days)


def build_visit_views(
    connection: Connection, request: PageRequest, rows: Sequence[Row[Any]]
) -> list[VisitView]:
    held, by = holders(connection, rows, request.today), (entries.c.visit, entries.c.kind)
    counted = select(*by, func.count()).where(entries.c.visit.in_(held), ~entries.c.removed)
    counts = {(id, kind): count for id, kind, count in connection.execute(counted.group_by(*by))}
    deadlines, older = Deadlines(connection), entered_before_upgrade(connection, visits)
    return [
        VisitView(
            row=row,
            today=request.today,
            when=format_weekday(request.user.language, row.day, request.today.year),
            host_due=_host_due(
                deadlines.before_upgrade() if row.id in older else deadlines, row.day
            ),
            notes=counts.get((row.id, NOTE), 0),
            photos=counts.get((row.id, PHOTO), 0),
            holders=held[row.id],
        )
        for row in rows
    ]
