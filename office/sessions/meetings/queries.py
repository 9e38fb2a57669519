"""The bodies that can meet on a day, with their members and rules."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from datetime import date
from typing import Any

from msgspec.structs import replace
from sqlalchemy import Connection, Select, select

from hub.meeting.rules.settings import USUAL_SETTINGS
from hub.meeting.state.host_state import Body, BodyKind, BodyRules, Host, Threshold
from office.council.roster.bodies import proposed_heads
from office.council.roster.queries import acting_delegates, bodies_on, members_on, seniority
from office.kit.council.cached_sql import cached_sql
from office.kit.database.records import fetch_all
from office.kit.hooks import Hook
from office.kit.registry import implementations_of
from office.kit.rights.actors import post_is_held, post_is_staffed, suspended_on
from office.kit.rights.tables import HeldPost, post, unit
from office.kit.tabular.words import normalize_text
from office.sessions.meetings.rules import (
    DEFAULT_RULES,
    Guest,
    standing_invitees,
    without_suspended,
)
from office.sessions.meetings.tables import SWITCHES, StoredBodyRules, body_rules
from office.sessions.session.settings.store import COUNCIL, saved_rules

UNIT_KINDS = [kind.value for kind in BodyKind if kind is not BodyKind.TEAM]
_INVITED_KINDS = ("peoples_committee", "department")
# Yields the bodies of a day that can meet although they are no unit.
TEAMS: Hook[Callable[[Connection, date], Iterable[Body]]] = Hook()


class _PostInUnit(HeldPost, frozen=True):
    name: str  # the unit's


def list_bodies(connection: Connection, day: date) -> dict[str, Body]:
    posts = defaultdict(list)
    for held in sorted(fetch_all(connection, HeldPost, _posts_on(day)), key=seniority):
        posts[held.unit].append(held)
    units = bodies_on(connection, day, *UNIT_KINDS, *_INVITED_KINDS)
    outside = {row.name: row.kind for row in units if row.kind in _INVITED_KINDS}
    bodies = [
        Body(
            kind=BodyKind(row.kind),
            unit=row.id,
            name=row.name,
            members=tuple(dict.fromkeys(held.person for held in posts[row.id])),
            heads=tuple(
                dict.fromkeys(held.person for held in posts[row.id] if held.rank == "head")
            ),
        )
        for row in units
        if row.kind in UNIT_KINDS
    ]
    for hook in implementations_of(TEAMS):
        bodies.extend(hook(connection, day))
    bodies.sort(key=lambda body: list(BodyKind).index(body.kind))
    suspended = set(connection.scalars(suspended_on(day)))
    council = saved_rules(connection, COUNCIL)
    in_total = (council.settings if council else USUAL_SETTINGS).suspended_in_total
    bodies = [without_suspended(body, suspended, in_total=in_total) for body in bodies]
    saved = {
        rules.body: rules for rules in fetch_all(connection, StoredBodyRules, select(body_rules))
    }
    return {
        body.key: replace(body, rules=_rules(body, saved.get(body.key), outside)) for body in bodies
    }


@cached_sql
def _posts_on(day: date) -> Select[Any]:
    return select(post).join(unit).where(unit.c.kind.in_(UNIT_KINDS), post_is_held(day))


def _rules(body: Body, saved: StoredBodyRules | None, outside: dict[str, str]) -> BodyRules:
    """Return a body's saved rules, or else the defaults of its kind.

    `outside` has, by name, the kinds of the units that the Standing Committee may invite.
    """
    if saved is not None:
        return BodyRules(
            quorum=Threshold(saved.quorum),
            majority=Threshold(saved.majority),
            secretary=saved.secretary,
            invited=tuple(saved.invited.splitlines()),
            **{name: bool(getattr(saved, name)) for name in SWITCHES},
        )
    if body.kind is not BodyKind.STANDING:
        return DEFAULT_RULES[body.kind]
    return replace(DEFAULT_RULES[body.kind], invited=standing_invitees(outside))


def representatives(connection: Connection, names: Sequence[str], day: date) -> dict[str, Guest]:
    wanted = {normalize_text(name): name for name in names}
    query = select(post, unit.c.name).join_from(post, unit).where(post_is_staffed(day))
    guests: dict[str, Guest] = {}
    posts = fetch_all(connection, _PostInUnit, query) if names else []
    for held in sorted(posts, key=seniority):
        if name := wanted.get(normalize_text(held.name)):
            guests.setdefault(name, Guest(person=held.person, title=f"{held.title}, {held.name}"))
    for head in proposed_heads(connection, day) if names else ():
        if name := wanted.get(normalize_text(head.body)):
            guests[name] = Guest(person=head.person, title=f"{head.title}, {head.body}")
    return guests


def other_delegates(connection: Connection, host: Host, day: date) -> tuple[str, ...] | None:
    """Return the council's delegates who are not members of a meeting, or None without a roster."""
    delegates = acting_delegates(connection, day)
    return tuple(key for key in delegates if key not in host.members) if delegates else None


def member_titles(connection: Connection, bodies: Sequence[Body], day: date) -> dict[str, str]:
    return {
        member.person: member.titles[0] + (f", {body.name}" if len(bodies) > 1 else "")
        for body in reversed(bodies)
        if body.kind is not BodyKind.TEAM
        for member in members_on(connection, body.unit, day)
    }
