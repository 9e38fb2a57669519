"""Turns an access policy into a WHERE clause: the SQL equivalent of `rules.may`."""

from msgspec.structs import replace
from sqlalchemy import ColumnElement, FromClause, and_, false, func, or_, true

from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace_sql import in_workspace
from office.kit.rights.rules import Actor, Policy, grants


@cached_sql
def permitted(actor: Actor, policy: Policy, table: FromClause) -> ColumnElement[bool]:
    """Return a WHERE clause for exactly the rows that the policy permits to the actor."""
    granted = _granted(actor, policy, table)
    if not (policy.meeting_column and actor.hidden_meetings):
        return granted
    not_hidden = func.coalesce(table.c[policy.meeting_column], 0).not_in(actor.hidden_meetings)
    by_unit_or_owner = _granted(actor, replace(policy, all=frozenset()), table)
    return (granted & not_hidden) | by_unit_or_owner


def _granted(actor: Actor, policy: Policy, table: FromClause) -> ColumnElement[bool]:
    granted = tuple(tuple(grant.items()) for grant in grants(actor, policy))
    return _matching(table, granted, bool(policy.delegation))


@cached_sql
def _matching(
    table: FromClause, granted: tuple[tuple[tuple[str, object], ...], ...], by_workspace: bool
) -> ColumnElement[bool]:
    """Return the condition that a row has all column values of any grant.

    With `by_workspace`, the row must also be in the current workspace.
    """
    conditions = (
        and_(true(), *(table.c[column] == value for column, value in grant)) for grant in granted
    )
    if by_workspace and "workspace" in table.c:
        return or_(false(), *conditions) & in_workspace(table)
    return or_(false(), *conditions)
