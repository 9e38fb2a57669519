"""The answer of `may` for a whole table."""

from sqlalchemy import ColumnElement, FromClause, and_, false, or_, true

from office.kit.rights.rules import Actor, Policy, grants


def permitted(actor: Actor, action: Policy, table: FromClause) -> ColumnElement[bool]:
    """Return the WHERE clause for exactly those rows to which the actor may do this."""
    ways = (
        and_(true(), *(table.c[column] == value for column, value in grant.items()))
        for grant in grants(actor, action)
    )
    return or_(false(), *ways)
