"""Keeps the council's rows apart from the National Assembly delegation's in one table."""

from sqlalchemy import Boolean, Column, ColumnElement, FromClause, Text, bindparam, select

from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace import (
    COUNCIL_WORK,
    DELEGATION_WORK,
    current_workspace,
    for_delegation,
)


def workspace_column() -> Column[str]:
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
    """Return the condition that a row belongs to the current workspace.

    The workspace is read when the query runs, so the condition may be cached. It tests only the id,
    so that the database can still answer lists from their indexes.
    """
    other = table.alias()
    delegated = select(other.c.id).where(other.c.workspace == DELEGATION_WORK)
    return table.c.id.in_(delegated) == bindparam(None, callable_=for_delegation, type_=Boolean)
