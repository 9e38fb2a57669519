"""Decide what a policy grants to a person's roles and posts."""

from collections.abc import Iterator, Mapping

from msgspec import Struct
from msgspec.structs import replace

from hub.auth.posts import Post, PostRole
from hub.errors import NotFound
from hub.meeting.people import Role
from office.kit.council.workspace import (
    for_delegation,
)

Roles = frozenset[Role | PostRole]


class Actor(Struct, frozen=True):
    """A person with their current roles and posts, including those held as a deputy."""

    person: str
    roles: frozenset[Role] = frozenset()
    posts: tuple[Post, ...] = ()
    hidden_meetings: frozenset[int] = frozenset()


class Policy(Struct, frozen=True, kw_only=True):
    """Who may perform an action on `all` rows, on their `unit`'s, or on their own (`mine`).

    The two columns identify a row's owner. `unit_column` is None if rows have no unit.
    `delegation` replaces `all` in the delegation's workspace, and keeps both bodies' rows apart.
    With a `meeting_column`, `all` leaves out the rows of meetings that are hidden from the actor.
    """

    all: Roles = frozenset()
    unit: Roles = frozenset()
    mine: Roles = frozenset()
    delegation: Roles | None = None
    owner_column: str = "owner"
    unit_column: str | None = "unit"
    meeting_column: str | None = None

    @property
    def allowed(self) -> Roles:
        """The roles with access to any row, which may therefore open the page."""
        return self.all | self.unit | self.mine


def grants(actor: Actor, policy: Policy) -> Iterator[dict[str, object]]:
    """Yield each set of column values that gives the actor access. An empty one matches all."""
    roles = actor.roles | {post.role for post in actor.posts}
    unlimited = policy.all
    if policy.all and policy.delegation and for_delegation():
        unlimited = policy.delegation
    if roles & unlimited:
        yield {}
        return
    if roles & policy.mine:
        yield {policy.owner_column: actor.person}
    if policy.unit_column is None:
        return
    for post in actor.posts:
        if post.role in policy.unit:
            yield {policy.unit_column: post.unit}
        elif post.role in policy.mine:
            # A deputy stands in for one post, not for what its holder does in other units.
            yield {policy.unit_column: post.unit, policy.owner_column: post.holder}


def may(actor: Actor, policy: Policy, row: object) -> bool:
    """Return whether the policy gives the actor access to a row, a mapping or an object."""
    meeting = policy.meeting_column if row and actor.hidden_meetings else None
    if meeting and _value(row, meeting) in actor.hidden_meetings:
        policy = replace(policy, all=frozenset())
    return any(
        all(_value(row, column) == value for column, value in grant.items())
        for grant in grants(actor, policy)
    )


def require[RowT](actor: Actor, policy: Policy, row: RowT | None) -> RowT:
    """Return the row, or raise UserError. A forbidden row is reported as not found."""
    if row is None or not may(actor, policy, row):
        raise NotFound
    return row


def _value(row: object, column: str) -> object:
    return row[column] if isinstance(row, Mapping) else getattr(row, column)
