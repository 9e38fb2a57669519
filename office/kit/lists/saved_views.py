"""Saved views: a list's search, filters and order under a name, either private or shared."""

from typing import TYPE_CHECKING, Any

from sqlalchemy import Connection, Select, select
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import within
from office.kit.changes import Change, change
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_all
from office.kit.lists.tables import SavedView, saved_views
from office.kit.roles import ORGANIZERS_AND_CHAIR
from office.kit.tabular.cells import tidy

if TYPE_CHECKING:
    from office.kit.lists.listing import Listing

MAX_VIEWS = 20  # each view is counted whenever the list is rendered


def may_share_views(request: PageRequest) -> bool:
    """Return whether the user may see and save shared views: organizers and the chair may.

    A shared view may reveal rows that users from other units cannot see.
    """
    return bool(request.user.roles & ORGANIZERS_AND_CHAIR)


def get_saved_views(
    connection: Connection, request: PageRequest, listing: Listing
) -> list[SavedView]:
    """Return the user's own views of a list, and the shared ones if they may see those."""
    query = _views_of(request.session.person, listing.path, may_share_views(request))
    return fetch_all(connection, SavedView, query)


@cached_sql
def _views_of(person: str, path: str, with_shared: bool) -> Select[Any]:
    is_owner = saved_views.c.owner == person
    visible = is_owner | saved_views.c.shared if with_shared else is_owner
    return select(saved_views).where(saved_views.c.path == path, visible).order_by(saved_views.c.id)


def update_saved_views(request: PageRequest, listing: Listing) -> Response:
    """Save or delete a view. Anybody who sees a shared view may delete it."""
    query = listing.selection(request.form.get("query", "")).query()
    with change(request.site.office, request.acting_user, request.now) as tx:
        views = {str(view.id): view for view in get_saved_views(tx.connection, request, listing)}
        if "drop" not in request.form:
            _save_view(tx, request, listing.path, query, list(views.values()))
        elif dropped := views.get(request.form["drop"]):
            tx.delete(saved_views, dropped.id)
    return request.redirect(f"{listing.path}?{query}")


def _save_view(
    tx: Change, request: PageRequest, path: str, query: str, views: list[SavedView]
) -> None:
    name = within(tidy(request.form.get("name", "")), 60)
    owner = request.session.person
    values = {"query": query, "shared": "shared" in request.form and may_share_views(request)}
    if not name:
        raise UserError("parts.view_unnamed")
    if existing := [view for view in views if (view.name, view.owner) == (name, owner)]:
        tx.update(saved_views, existing[0].id, **values)
    elif len(views) < MAX_VIEWS:
        tx.insert(saved_views, path=path, owner=owner, name=name, **values)
    else:
        raise UserError("parts.views_full", limit=MAX_VIEWS)
