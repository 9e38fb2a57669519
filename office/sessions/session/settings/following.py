"""Writes a body's changed rules into the journals of its unopened meetings."""

import secrets
from collections.abc import Callable
from typing import Any

from msgspec import convert
from sqlalchemy import select

from db.engine import write
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, Command, CommandContext
from hub.meeting.conditions import has_begun
from hub.meeting.people import Role
from hub.web.users import OPEN_SECONDS, Site
from office.kit.database.records import Record, fetch_all
from office.sessions.session.settings.rule_set import RuleSet
from office.sessions.session.settings.tables import rule_updates


class _RuleUpdate(Record, frozen=True):
    """A queued change of a body's rules. Both sides are a `RuleSet` in JSON."""

    id: int
    old: dict[str, Any]
    new: dict[str, Any]


def apply_rules(site: Site, number: int, wanted: RuleSet) -> None:
    """Give an unopened session these rules, and do nothing to one that has opened.

    If it opens at this very moment, UserError is raised, because a change then needs a reason.
    """
    meeting = site.sessions.meeting(number, OPEN_SECONDS)
    commands: list[tuple[str, Command]] = [
        (secrets.token_hex(16), command) for command in RuleSet.of(meeting).commands_to(wanted)
    ]
    if has_begun(meeting) or not commands:
        return
    context = CommandContext(HUB_ACTOR, site.now(), standing=frozenset({Role.ADMINISTRATOR}))
    try:
        site.sessions.ask(number, context, commands)
    except UserError as error:
        if error.reason != "nothing_changed":  # another thread or hub was quicker
            raise


def waiting_meetings(site: Site) -> list[int]:
    query = select(rule_updates.c.session).order_by(rule_updates.c.id)
    with site.office.connect() as connection:
        return list(dict.fromkeys(connection.scalars(query)))


def follow_rules(
    site: Site, number: int, apply: Callable[[Site, int, RuleSet], None] = apply_rules
) -> None:
    """Apply a meeting's queued changes. They stay queued if that fails, and are safe to repeat."""
    query = select(rule_updates).filter_by(session=number).order_by(rule_updates.c.id)
    with site.office.connect() as connection:
        updates = fetch_all(connection, _RuleUpdate, query)
    if not updates:
        return
    outline = site.sessions.schedule().outlines.get(number)
    if outline and not outline.begun:
        current = RuleSet.of(site.sessions.meeting(number, OPEN_SECONDS))
        wanted = current
        for update in updates:
            wanted = wanted.merge(convert(update.old, RuleSet), convert(update.new, RuleSet))
        if wanted != current:
            apply(site, number, wanted)
    done = rule_updates.c.id.in_([update.id for update in updates])
    with write(site.office) as connection:
        connection.execute(rule_updates.delete().where(done))
