"""The one decision: what a policy grants to a person's roles and posts."""

from collections.abc import Iterator, Mapping
from typing import TypeVar

from msgspec import Struct

from hub.auth.posts import Post, PostRole
from hub.meeting.base import Refused
from hub.meeting.people import Role

Roles = frozenset[Role | PostRole]
Thing = TypeVar("Thing")


class Actor(Struct, frozen=True):
    """A person with the roles and posts in force, those held as a deputy among them."""

    person: str
    roles: frozenset[Role] = frozenset()
    posts: tuple[Post, ...] = ()


class Policy(Struct, frozen=True, kw_only=True):
    """Who may do one action: to `all` things, to their `unit`'s, or to their own (`mine`).

    The columns say whose a thing is. `unit_column` is None for things that belong to no unit.
    """

    all: Roles = frozenset()
    unit: Roles = frozenset()
    mine: Roles = frozenset()
    owner_column: str = "owner"
    unit_column: str | None = "unit"

    @property
    def allowed(self) -> Roles:
        """Everybody who may do it to something: whom the guard lets through to the page."""
        return self.all | self.unit | self.mine


def grants(actor: Actor, action: Policy) -> Iterator[dict[str, object]]:
    """Yield each set of column values that opens a thing to the actor; an empty one opens all."""
    held = actor.roles | {post.role for post in actor.posts}
    if held & action.all:
        yield {}
        return
    if held & action.mine:
        yield {action.owner_column: actor.person}
    if action.unit_column is None:
        return
    for post in actor.posts:
        if post.role in action.unit:
            yield {action.unit_column: post.unit}
        elif post.role in action.mine:
            # A deputy stands in for one post, not for what its holder does in other units.
            yield {action.unit_column: post.unit, action.owner_column: post.holder}


def may(actor: Actor, action: Policy, thing: object) -> bool:
    """Say whether the actor may do this to a row, a mapping or an object."""
    return any(
        all(_value(thing, column) == value for column, value in grant.items())
        for grant in grants(actor, action)
    )


def require(actor: Actor, action: Policy, thing: Thing | None) -> Thing:
    """Return the thing, or refuse: what is somebody else's looks like what does not exist."""
    if thing is None or not may(actor, action, thing):
        raise Refused("doors.no_page")
    return thing


def _value(thing: object, column: str) -> object:
    return thing[column] if isinstance(thing, Mapping) else getattr(thing, column)
