"""Which of the two workspaces a user may enter."""

from sqlalchemy import Connection, select
from sqlalchemy.exc import SQLAlchemyError

from hub.auth.posts import DELEGATION_POSTS
from hub.web.requests import PageRequest
from office.kit.council.workspace import (
    COUNCIL_WORK,
    DELEGATION_WORK,
)
from office.kit.rights.groups import DELEGATION_STAFF
from office.kit.rights.tables import unit

_DELEGATION = (
    select(unit.c.id)
    .filter_by(kind="delegation")
    .order_by(unit.c.last_day.desc().nulls_first())
    .limit(1)
)


def delegation_unit(connection: Connection) -> int | None:
    """Return the National Assembly delegation's unit; of several terms, the latest."""
    unit_id: int | None = connection.scalar(_DELEGATION)
    return unit_id


def serves_delegation(request: PageRequest) -> bool:
    """Return whether there is a delegation, and the user is its member or works in the Office."""
    if not request.user.may(DELEGATION_STAFF):
        return False
    if request.user.has_delegation is None:
        try:
            request.user.has_delegation = delegation_unit(request.db) is not None
        except SQLAlchemyError:  # pages needed in a sitting must work without this database
            request.user.has_delegation = False
    return request.user.has_delegation


def workspaces_at(request: PageRequest, path: str) -> list[str]:
    """Return the workspaces in which the user may open a page that both bodies use."""
    rule = request.site.pages.rule_for(path.partition("#")[0].partition("?")[0])
    if rule is None or not serves_delegation(request):
        return [COUNCIL_WORK]
    allowed = rule.allowed
    if isinstance(allowed, frozenset):
        council_roles = type(allowed)(allowed - DELEGATION_POSTS)
        if not request.user.may(council_roles):
            return [DELEGATION_WORK]
    return [COUNCIL_WORK, DELEGATION_WORK]


def preferred_workspace(request: PageRequest, path: str) -> str:
    """Return the workspace that this browser used last, if the page is open to the user there."""
    offered = workspaces_at(request, path)
    return request.user.workspace if request.user.workspace in offered else offered[0]


def menu_workspace(request: PageRequest, path: str) -> str:
    """Return the workspace in which the menu opens a page: the one chosen with the switch."""
    offered, chosen = workspaces_at(request, path), request.user.menu_workspace
    return chosen if chosen in offered else offered[0]


def each_workspace(request: PageRequest) -> list[str]:
    return [COUNCIL_WORK, DELEGATION_WORK] if serves_delegation(request) else [COUNCIL_WORK]
