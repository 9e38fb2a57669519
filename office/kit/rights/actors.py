"""Who somebody is at a moment: the posts they hold, and those they stand in for."""

import logging
from datetime import date

from sqlalchemy import ColumnElement, Connection, Engine, FromClause, and_, exists, or_, select
from sqlalchemy.exc import SQLAlchemyError

from hub.auth.posts import Post, PostRole
from hub.clock import hall_time
from hub.meeting.people import Role
from hub.web.asking import Ask
from office.kit.rights.rules import Actor
from office.kit.rights.tables import deputy, post, unit

log = logging.getLogger(__name__)


def actor_of(ask: Ask) -> Actor:
    """Return who asks for a page. Their posts are read once a request."""
    return Actor(ask.session.person, ask.here.roles, ask.here.posts())


def actor(
    connection: Connection, person: str, now: int, roles: frozenset[Role] = frozenset()
) -> Actor:
    """Return a person with the posts in force at `now`, their own before those as a deputy."""
    day = hall_time(now).date()
    deputised = exists().where(
        deputy.c.post == post.c.id, deputy.c.person == person, deputy_in_force(day)
    )
    rows = connection.execute(
        select(post, unit.c.kind, unit.c.name)
        .join(unit)
        .where(post_in_force(day))
        .where(or_(post.c.person == person, deputised))
        .order_by(post.c.person != person, post.c.id)
    )
    posts = (
        Post(PostRole(f"{row.kind}_{row.rank}"), row.unit, row.person, row.title, row.name)
        for row in rows
    )
    return Actor(person, roles, tuple(posts))


def people_of(connection: Connection, units: ColumnElement[bool], now: int) -> list[str]:
    """Return who holds a post in some units at `now`, or stands in for one."""
    day = hall_time(now).date()
    holders = select(post.c.person).join(unit).where(units, post_in_force(day))
    deputies = select(deputy.c.person).join_from(deputy, post).join(unit)
    deputies = deputies.where(units, post_in_force(day), deputy_in_force(day))
    return sorted(connection.scalars(holders.union(deputies)))


def posts_of(office: Engine, person: str, now: int) -> tuple[Post, ...]:
    """Return a person's posts for the guard; none while the office's database is broken."""
    try:
        with office.connect() as connection:
            return actor(connection, person, now).posts
    except SQLAlchemyError:
        log.warning("posts could not be read")
        return ()


def titles_of(office: Engine, person: str, now: int) -> list[tuple[str, int, str]]:
    """Return title, unit and its name for a person's own posts; none if they can't be read."""
    held = select(post.c.title, unit.c.id, unit.c.name).join_from(post, unit).order_by(post.c.id)
    own = held.where(post.c.person == person, post_in_force(hall_time(now).date()))
    try:
        with office.connect() as connection:
            return [(title, id, name) for title, id, name in connection.execute(own)]
    except SQLAlchemyError:
        log.warning("posts could not be read")
        return []


def post_in_force(day: date) -> ColumnElement[bool]:
    """Say of `post` joined with `unit` that it gives rights on a day."""
    return _covers(post, day) & _covers(unit, day)


def deputy_in_force(day: date) -> ColumnElement[bool]:
    """Say of `deputy` joined with `post` that it counts: not once they have left the unit."""
    own = post.alias()
    belongs = own.c.person == deputy.c.person, own.c.unit == post.c.unit, _covers(own, day)
    return _covers(deputy, day) & exists().where(*belongs).correlate_except(own)


def _covers(table: FromClause, day: date) -> ColumnElement[bool]:
    first, last = table.c.first_day, table.c.last_day
    return and_(or_(first.is_(None), first <= day), or_(last.is_(None), last >= day))
