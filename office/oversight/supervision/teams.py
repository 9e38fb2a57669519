"""Offers the team of each open supervision as a body that can meet, and finds its leavers."""

from collections.abc import Iterator
from datetime import date
from itertools import groupby
from typing import NamedTuple

from sqlalchemy import Connection, Select, select

from hub.catalogue import text
from hub.meeting.state.host_state import Body, BodyKind
from hub.web.requests import PageRequest
from office.council.roster.in_office import has_left_council
from office.kit.council.cached_sql import cached_sql
from office.kit.council.workspace import DELEGATION_WORK
from office.oversight.supervision.permissions import readable
from office.oversight.supervision.tables import members, supervisions


def is_assembly_team(connection: Connection, body: Body) -> bool:
    """Return whether a body is a supervision team of the National Assembly delegation."""
    workspace = select(supervisions.c.workspace).filter_by(id=body.unit)
    return body.kind is BodyKind.TEAM and connection.scalar(workspace) == DELEGATION_WORK


@cached_sql
def _members_on(day: date) -> Select[int, str, str, str]:
    """Select the members of the teams that exist on a day, each team's head first."""
    return (
        select(supervisions.c.id, supervisions.c.title, members.c.person, members.c.rank)
        .join_from(supervisions, members)
        .where(members.c.person != "", ~has_left_council(members.c.person, day))
        .where(supervisions.c.closed_on.is_(None) | (supervisions.c.closed_on > day))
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


def leavers_in(connection: Connection, supervision: int, day: date) -> list[str]:
    query = select(members.c.name).filter_by(supervision=supervision).order_by(members.c.id)
    return list(connection.scalars(query.where(has_left_council(members.c.person, day))))


class TeamWithLeavers(NamedTuple):
    id: int
    title: str
    leavers: list[str]
    loses_head: bool


def teams_with_leavers(request: PageRequest, day: str) -> list[TeamWithLeavers] | None:
    """Return the open supervisions whose team names somebody who has left by an ISO day."""
    query = (
        select(supervisions.c.id, supervisions.c.title, members.c.name, members.c.rank)
        .join_from(supervisions, members)
        .where(supervisions.c.closed_on.is_(None), supervisions.c.id.in_(readable(request)))
        .where(has_left_council(members.c.person, date.fromisoformat(day)))
        .order_by(supervisions.c.id, members.c.id)
    )
    rows = request.db.execute(query).all()
    teams = []
    for (id, title), group in groupby(rows, lambda row: row[:2]):
        gone = list(group)
        loses_head = any(row.rank == "head" for row in gone)
        teams.append(TeamWithLeavers(id, title, [row.name for row in gone], loses_head))
    return teams or None
