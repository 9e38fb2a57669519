"""Visits with their state and counts, the same on the supervision's page and on their own."""

from collections.abc import Sequence
from datetime import date, timedelta

from msgspec import Struct
from sqlalchemy import func, select

from hub.web.requests import PageRequest
from office.council.deadlines.calculator import Deadlines, entered_before_upgrade, load_deadlines
from office.kit.database.records import fetch_all
from office.kit.formats import format_weekday
from office.oversight.supervision.visits import notifications, store
from office.oversight.supervision.visits.devices import Holder, holders
from office.oversight.supervision.visits.notes import NOTE, PHOTO
from office.oversight.supervision.visits.rules import DeviceState, sites_in, status_of
from office.oversight.supervision.visits.store import Visit
from office.oversight.supervision.visits.tables import entries, visits


class VisitView(Struct, frozen=True, kw_only=True):
    """One visit, for the macros of `visits/parts.html`."""

    stored: Visit
    today: date
    when: str
    host_due: date
    notes: int
    photos: int
    holders: dict[str, Holder]

    @property
    def path(self) -> str:
        return f"{store.PATH}/{self.stored.id}"

    @property
    def sites(self) -> list[str]:
        return sites_in(self.stored.sites)

    @property
    def status(self) -> str:
        awaited = bool(self.names(DeviceState.HOLDS) or self.names(DeviceState.UNHEARD))
        return status_of(self.stored.state, self.stored.day, self.today, awaited=awaited)

    @property
    def ahead(self) -> bool:
        """Whether the visit's day has not passed and its record is not closed."""
        return bool(self.stored.day >= self.today and self.stored.closed_at is None)

    def names(self, state: str) -> list[str]:
        return [holder.name for holder in self.holders.values() if holder.state == state]

    def owes(self, audience: str) -> bool:
        """Return whether an audience must still be notified of the coming visit."""
        return self.ahead and notifications.is_owed(self.stored, audience)


class Overview(Struct, frozen=True):
    """The visits of one supervision. `keeps` says that the user manages it."""

    supervision: int
    every: list[VisitView]
    keeps: bool

    @property
    def next(self) -> VisitView | None:
        return next(
            (visit_view for visit_view in self.every if visit_view.status in ("today", "coming")),
            None,
        )


def overview(request: PageRequest, supervision: int) -> Overview:
    query = store.select_visits().where(visits.c.supervision == supervision)
    loaded = fetch_all(
        request.db, Visit, query.order_by(visits.c.day, visits.c.departure, visits.c.id)
    )
    keeps = store.keeps(request.db, request, supervision)
    return Overview(supervision, build_visit_views(request, loaded), keeps)


def _host_due(deadlines: Deadlines, day: date) -> date:
    """Return the day by which the host must be told of a visit.

    Calendar days are not moved off a weekend, which would shift the dates already shown.
    """
    due = deadlines.before("supervision_visit", day)
    return due.day if due.rule.working else day - timedelta(days=due.rule.days)


def build_visit_views(request: PageRequest, loaded: Sequence[Visit]) -> list[VisitView]:
    """Return the views of some visits, with a few queries for all of them."""
    held, by = holders(request.db, loaded, request.today), (entries.c.visit, entries.c.kind)
    counted = select(*by, func.count()).where(entries.c.visit.in_(held), ~entries.c.removed)
    counts = {(id, kind): count for id, kind, count in request.db.execute(counted.group_by(*by))}
    deadlines, older = load_deadlines(request.db), entered_before_upgrade(request.db, visits)
    return [
        VisitView(
            stored=visit,
            today=request.today,
            when=format_weekday(request.user.language, visit.day, request.today.year),
            host_due=_host_due(
                deadlines.before_upgrade() if visit.id in older else deadlines, visit.day
            ),
            notes=counts.get((visit.id, NOTE), 0),
            photos=counts.get((visit.id, PHOTO), 0),
            holders=held[visit.id],
        )
        for visit in loaded
    ]
