"""Describes a departure: the loss of somebody's account, role, post or mandate."""

from collections import defaultdict
from datetime import date

from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.auth import accounts, identities
from hub.auth.posts import Post
from hub.meeting.people import Role
from hub.meeting.sitting.lapses import DUTIES
from hub.meeting.sitting.membership import STAFF
from hub.meeting.sitting.names import sort_key
from hub.meeting.sitting.suspensions import WITHHELD
from hub.web.requests import PageRequest
from office.kit.holdings import Departure
from office.kit.rights.ability import Action, Obstacle, find_unable, get_obstacle, leaving_delegates
from office.kit.rights.actors import post_in_force, post_role
from office.kit.rights.groups import COMMITTEES, GROUPS
from office.kit.rights.rules import Actor
from office.kit.rights.tables import post, unit


def departure_of(
    connection: Connection,
    request: PageRequest,
    person: str,
    *,
    day: date | None = None,
    roles: frozenset[Role] | None = None,
    closing: bool = False,
) -> Departure:
    """Describe what a person loses, and which colleagues could take their work.

    This compares the committed posts with those that `connection` has for `day`, by default today.
    `roles` are those that remain, by default all.
    """
    site, day = request.site, max(day or request.today, request.today)
    users = sorted(accounts.list_accounts(site.auth), key=lambda user: sort_key(user.name))
    closing = closing or any(user.person == person and user.closed for user in users)
    posts = _posts_on(connection, day)
    own_posts = tuple(held for held in site.posts_of(person) if held.holder == person)
    units = {held.unit for held in own_posts}
    # Colleagues of the same unit come first.
    users.sort(key=lambda user: units.isdisjoint(held.unit for held in posts[user.person]))
    roles_before = accounts.standing_roles(site.auth, person) | site.roles_of(person)
    before = Actor(person, roles_before, own_posts)
    kept_roles = before.roles if roles is None else roles
    obstacle = get_obstacle(connection, Action.SERVE, person, day)
    is_suspended = obstacle is Obstacle.SUSPENDED and not closing
    if is_suspended:
        kept_roles -= WITHHELD
    elif obstacle is Obstacle.NO_MANDATE:  # the last session may still list them
        kept_roles &= site.roles_today(person) | accounts.standing_roles(site.auth, person) | STAFF
    remaining = Actor(person, kept_roles, tuple(posts[person]))
    unable = find_unable(connection, site, Action.WORK, day)
    leaving = leaving_delegates(connection, day)
    others = [
        Actor(user.person, user.standing | site.roles_of(user.person), tuple(posts[user.person]))
        for user in users
        if not user.closed and user.person not in (person, *unable)
    ]
    others = [_without_mandate(who) if who.person in leaving else who for who in others]
    departure = Departure(
        request=request,
        day=day,
        closing=closing,
        suspended=is_suspended,
        work_only=is_suspended,
        before=before,
        after=Actor(person) if closing else remaining,
        colleagues={
            who.person: who for who in others if who.person not in leaving or who.roles or who.posts
        },
        leaving=leaving,
        names={user.person: user.name for user in users},
        without_password=identities.without_password(site.auth, request.now),
    )
    if departure.leaves_staff:
        return replace(departure, after=replace(remaining, roles=remaining.roles - DUTIES))
    return departure


def _without_mandate(delegate: Actor) -> Actor:
    posts = tuple(held for held in delegate.posts if held.role not in COMMITTEES | GROUPS)
    return Actor(delegate.person, delegate.roles - WITHHELD, posts)


def _posts_on(connection: Connection, day: date) -> defaultdict[str, list[Post]]:
    query = select(post, unit.c.kind, unit.c.name).join_from(post, unit).where(post_in_force(day))
    posts = defaultdict(list)
    for row in connection.execute(query.order_by(post.c.id)):
        role = post_role(row.kind, row.rank)
        posts[row.person].append(Post(role, row.unit, row.person, row.title, row.name))
    return posts
