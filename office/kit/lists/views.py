"""Saved views: a name for a list's search, filters and order, one's own or the office's."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.changes import change
from office.kit.lists.tables import saved_views
from office.kit.roles import SETTLING
from office.kit.tables.cells import tidy

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.lists.listing import Listing

MOST = 20  # each is counted whenever the list is shown


def shares_views(ask: Ask) -> bool:
    """A view's name and words may tell of rows that a unit or an outside body can't see."""
    return bool(ask.here.roles & SETTLING)


def views_of(connection: Connection, ask: Ask, listing: Listing) -> Sequence[RowMapping]:
    own = saved_views.c.owner == ask.session.person
    seen = own | saved_views.c.shared if shares_views(ask) else own
    found = select(saved_views).where(saved_views.c.path == listing.path, seen)
    return connection.execute(found.order_by(saved_views.c.id)).mappings().all()


def change_views(ask: Ask, listing: Listing) -> Response:
    """Answer the forms that save a view and drop one. A shared one is the office's to drop."""
    query = listing.selection(ask.form.get("query", "")).query()
    with change(ask.site.office, ask.by, ask.now) as c:
        views = {str(it["id"]): it for it in views_of(c.connection, ask, listing)}
        if "drop" not in ask.form:
            _save_view(c, ask, listing.path, query, list(views.values()))
        elif dropped := views.get(ask.form["drop"]):
            c.delete(saved_views, dropped["id"])
    return ask.go(f"{listing.path}?{query}")


def _save_view(c: Change, ask: Ask, path: str, query: str, views: list[RowMapping]) -> None:
    name, owner = tidy(ask.form.get("name", ""))[:60], ask.session.person
    values = {"query": query, "shared": "shared" in ask.form and shares_views(ask)}
    if not name:
        raise Refused("parts.view_unnamed")
    if same := [it for it in views if (it["name"], it["owner"]) == (name, owner)]:
        c.update(saved_views, same[0]["id"], **values)
    elif len(views) < MOST:
        c.insert(saved_views, path=path, owner=owner, name=name, **values)
    else:
        raise Refused("parts.views_full", limit=MOST)
