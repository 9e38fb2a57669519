"""Offers the team of each open supervision as a body that can meet."""

from collections.abc import Iterator
from datetime import date
from itertools import groupby

from sqlalchemy import Connection, Select, select

from hub.catalogue import text
from hub.meeting.state.host_state import Body, BodyKind
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace import DELEGATION_WORK
from office.roster.in_office import has_left_council
from office.supervision.tables import members, supervisions


def is_assembly_team(connection: Connection, body: Body) -> bool:
    """Return whether a body is a supervision team of the National Assembly delegation."""
    workspace = select(supervisions.c.workspace).filter_by(id=body.unit)
    return body.kind is BodyKind.TEAM and connection.scalar(workspace) == DELEGATION_WORK


@cached_sql
def _members_on(day: date) -> Select[int, str, str, str]:
    return (
        select(supervisions.c.id, supervisions.c.title, members.c.person, members.c.rank)
        .join_from(supervisions, members)
        .where(members.c.person != "", ~has_left_council(members.c.person, day))
        .where(supervisions.c.closed_on.is_(None) | (supervisions.c.closed_on >= day))
        .order_by(supervisions.c.id, members.c.rank != "head", members.c.rank, members.c.id)
    )


def list_teams(connection: Connection, day: date) -> Iterator[Body]:
    """Yield the teams of a day. Only members with an account can take part."""
    for (key, title), rows in groupby(
        connection.execute(_members_on(day)).all(), lambda row: row[:2]
    ):
        ranks = {row.person: row.rank for row in rows}
        yield Body(
            kind=BodyKind.TEAM,
            unit=key,
            name=text("vi", "bodies.team_name", title=title),
            members=tuple(ranks),
            heads=tuple(person for person, rank in ranks.items() if rank != "member"),
        )
