"""Finds the outgoing papers that rest on closed business, with their letters of correction."""

from sqlalchemy import ColumnElement, Connection, Select, Text, cast, false, or_, select

from office.kit.council.cached_sql import cached_sql
from office.kit.hooks import Hook
from office.kit.registry import implementations_of
from office.papers.outgoing.errata import ERRATUM
from office.papers.outgoing.tables import outgoing

# Selects the subjects, such as `resolution:3:44`, whose papers rest on closed business.
CLOSED_SUBJECTS: Hook[Select[str]] = Hook()


@cached_sql
def is_closed_paper() -> ColumnElement[bool]:
    own, letter = outgoing.alias(), outgoing.alias()
    listed = (own.c.subject.in_(subjects) for subjects in implementations_of(CLOSED_SUBJECTS))
    closed = select(own.c.id).where(or_(false(), *listed)).cte(recursive=True, nesting=True)
    about = (f"{kind}:" + cast(closed.c.id, Text) for kind in (ERRATUM, "correction"))
    letters = select(letter.c.id).join(closed, letter.c.subject.in_(list(about)))
    return outgoing.c.id.in_(select(closed.union(letters).c.id))


def rests_on_closed(connection: Connection, paper: int) -> bool:
    query = select(outgoing.c.id).filter_by(id=paper).where(is_closed_paper())
    return connection.scalar(query) is not None
