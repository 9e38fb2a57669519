"""The column and the condition that keep the two bodies' rows apart in one table."""

from sqlalchemy import Boolean, Column, ColumnElement, FromClause, Text, bindparam, select

from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace import (
    COUNCIL_WORK,
    DELEGATION_WORK,
    current_workspace,
    for_delegation,
)


def workspace_column() -> Column[str]:
    """Return the column `workspace`, which a new row fills with the current workspace."""
    return Column(
        "workspace",
        Text,
        nullable=False,
        default=current_workspace,
        server_default=COUNCIL_WORK,
        index=True,
    )


@cached_sql
def in_workspace(table: FromClause) -> ColumnElement[bool]:
    """Match the workspace that is current when the query runs, so the result may be cached.

    It tests only the id, so that the database can still answer lists from their indexes.
    """
    other = table.alias()
    delegated = select(other.c.id).where(other.c.workspace == DELEGATION_WORK)
    return table.c.id.in_(delegated) == bindparam(None, callable_=for_delegation, type_=Boolean)
