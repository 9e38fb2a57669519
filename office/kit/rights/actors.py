"""Look up the posts that a person holds or deputizes for at a given time."""

import logging
from datetime import date
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Connection,
    Engine,
    FromClause,
    Select,
    and_,
    bindparam,
    exists,
    or_,
    select,
)
from sqlalchemy.exc import SQLAlchemyError

from db.reader import read_connection, read_scope
from hub.auth.posts import Post, PostRole
from hub.clock import localtime
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.kit.council.cached_sql import cached_sql
from office.kit.rights.closed_accounts import account_is_open
from office.kit.rights.rules import Actor
from office.kit.rights.tables import BODY_KINDS, RIGHTS_OF, deputy, mandates, post, suspension, unit

log = logging.getLogger(__name__)

Day = date | ColumnElement[date]


def actor_of(request: PageRequest) -> Actor:
    """Return the request's actor. Posts are loaded once per request."""
    user = request.user
    return Actor(request.session.person, user.roles, user.posts(), user.hidden_meetings())


def actor(
    connection: Connection, person: str, now: int, roles: frozenset[Role] = frozenset()
) -> Actor:
    """Return a person with the posts in force at `now`: their own first, then those as a deputy."""
    rows = connection.execute(_posts_on(localtime(now).date()), {"person": person})
    posts = (
        Post(post_role(row.kind, row.rank), row.unit, row.person, row.title, row.name)
        for row in rows
    )
    return Actor(person, roles, tuple(posts))


@cached_sql
def _posts_on(day: date) -> Select[Any]:
    person = bindparam("person", type_=post.c.person.type)
    deputised = exists().where(
        deputy.c.post == post.c.id, deputy.c.person == person, deputy_in_force(day)
    )
    return (
        select(post, unit.c.kind, unit.c.name)
        .join(unit)
        .where(post_in_force(day))
        .where(or_(post.c.person == person, deputised))
        .order_by(post.c.person != person, post.c.id)
    )


def post_role(kind: str, rank: str) -> PostRole:
    return PostRole(f"{RIGHTS_OF.get(kind, kind)}_{rank}")


def people_in_units(
    connection: Connection, units: ColumnElement[bool], now: int, *, include_closed: bool = False
) -> list[str]:
    """Return the post holders and deputies of the matching units whose accounts are open."""
    day = localtime(now).date()
    holders = select(post.c.person).join(unit).where(units, post_in_force(day))
    deputies = select(deputy.c.person).join_from(deputy, post).join(unit)
    deputies = deputies.where(units, post_in_force(day), deputy_in_force(day))
    if not include_closed:
        holders = holders.where(account_is_open(post.c.person))
    return sorted(connection.scalars(holders.union(deputies)))


def posts_of(office: Engine, person: str, now: int) -> tuple[Post, ...]:
    """Return a person's posts for the access check of pages, or none if the database fails."""
    try:
        with read_scope(office):
            return actor(read_connection(office), person, now).posts
    except SQLAlchemyError:
        log.warning("posts could not be read")
        return ()


@cached_sql
def post_is_held(day: Day) -> ColumnElement[bool]:
    """Return the condition, on `post` joined with `unit`, that both exist on a day.

    In one of the council's bodies, its holder must also be a delegate.
    """
    return covers(post, day) & covers(unit, day) & has_needed_mandate(post.c.person, day)


def has_needed_mandate(person: ColumnElement[str], day: Day) -> ColumnElement[bool]:
    """Return the condition, on `post`, that a person has the mandate that its unit may need.

    Until the roster's first day, nobody knows who is a delegate.
    """
    serving = select(mandates.c.person).where(covers(mandates, day)).correlate_except(mandates)
    begun = select(mandates.c.id).where(mandates.c.first_day <= day).correlate_except(mandates)
    return post.c.unit.not_in(_bodies()) | person.in_(serving) | ~exists(begun)


@cached_sql
def post_in_force(day: Day) -> ColumnElement[bool]:
    """Return the condition that a post is held on a day, and no suspension blocks its holder."""
    return post_is_held(day) & _may_act(post.c.person, day)


@cached_sql
def suspended_on(day: Day) -> Select[str]:
    return select(suspension.c.person).where(covers(suspension, day)).correlate_except(suspension)


def _may_act(person: ColumnElement[str], day: Day) -> ColumnElement[bool]:
    """Return the condition, on `post`, that no suspension keeps a person from its unit.

    A suspended delegate loses only their posts in the council's own bodies.
    """
    return person.not_in(suspended_on(day)) | post.c.unit.not_in(_bodies())


def _bodies() -> Select[int]:
    body = unit.alias()
    return select(body.c.id).where(body.c.kind.in_(BODY_KINDS))


@cached_sql
def post_is_staffed(day: date) -> ColumnElement[bool]:
    """Return the condition that a post is in force on a day, and its holder's account is open."""
    return post_in_force(day) & account_is_open(post.c.person)


@cached_sql
def deputy_in_force(day: date) -> ColumnElement[bool]:
    """Return the condition, on `deputy` joined with `post`, that a deputy acts on a day.

    The deputy must have an open account, and still hold a post of their own in the unit.
    """
    own_post = post.alias()
    belongs = (
        own_post.c.person == deputy.c.person,
        own_post.c.unit == post.c.unit,
        covers(own_post, day),
    )
    is_colleague = exists().where(*belongs).correlate_except(own_post)
    is_able = _may_act(deputy.c.person, day) & account_is_open(deputy.c.person)
    return covers(deputy, day) & is_colleague & is_able & has_needed_mandate(deputy.c.person, day)


def lasts(table: FromClause, day: date) -> ColumnElement[bool]:
    """Return the condition that a row's `last_day` is not before a day. It may begin later."""
    return table.c.last_day.is_(None) | (table.c.last_day >= day)


def covers(table: FromClause, day: Day) -> ColumnElement[bool]:
    """Return the condition that a day lies between a row's `first_day` and `last_day`."""
    first = table.c.first_day
    last = table.c.last_day
    return and_(or_(first.is_(None), first <= day), or_(last.is_(None), last >= day))
