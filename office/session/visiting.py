"""A page of the office about one session: which one, with which rights, and how it is changed."""

from __future__ import annotations

import re
from hashlib import sha256
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.auth import accounts, rights
from hub.meeting.base import Asked, Refused
from hub.meeting.people import Role
from hub.meeting.state.meeting import Meeting
from hub.web.pages import Everyone
from office.kit.form_marks import mark_of
from office.kit.written import id_in

if TYPE_CHECKING:
    from collections.abc import Mapping

    from hub.meeting.base import Command
    from hub.meeting.sitting.outline import Outline
    from hub.web.asking import Ask

PATIENCE, FORM_PATIENCE = 1.0, 10.0  # a page shows how far it is; a form can't be sent again


class Held(Struct, frozen=True):
    """A session as a page finds it, and what the visitor is in it just now."""

    number: int
    meeting: Meeting
    roles: frozenset[Role]

    @property
    def path(self) -> str:
        """Return where the pages of this session are."""
        return f"/office/sessions/{self.number}"


def asked_by(ask: Ask) -> Asked:
    """Return who asks, with the roles the door lets through and those held outside any session."""
    person = ask.session.person
    standing = accounts.standing_roles(ask.site.doors, person)
    return Asked(person, ask.now, rights.through(ask.session), standing)


def held(ask: Ask) -> Held:
    """Return the session the address names; refused to whoever is nothing there.

    The guard has asked about the current session; an earlier or later one has its own people.
    """
    return held_as(ask, id_in(ask.path.get("session", "")))


def held_as(ask: Ask, number: int) -> Held:
    """Return a session by its number, with the visitor's rights in it."""
    allowed = _allowed(ask)
    meeting = ask.site.sessions.meeting(number, FORM_PATIENCE if ask.form else PATIENCE)
    roles = asked_by(ask).roles(meeting)
    if not roles & allowed:
        raise Refused("doors.not_allowed")
    return Held(number, meeting, roles)


def may_enter(ask: Ask, outlines: Mapping[int, Outline]) -> set[int]:
    """Return those of the sessions in which the visitor may see a page like this one."""
    allowed = _allowed(ask)
    return {number for number, roles in roles_in(ask, outlines).items() if roles & allowed}


def roles_in(ask: Ask, outlines: Mapping[int, Outline]) -> dict[int, frozenset[Role]]:
    """Return what the visitor is among the staff of each session, without opening any."""
    asked, through = asked_by(ask), rights.through(ask.session)
    return {
        number: (asked.standing | outline.staff.get(asked.actor, frozenset())) & through
        for number, outline in outlines.items()
    }


def current(ask: Ask) -> Held | None:
    """Return the session that the guard read the visitor's roles from, whatever they are."""
    number = ask.site.sessions.current()
    return None if number is None else Held(number, ask.site.at_hand(), ask.here.roles)


def _allowed(ask: Ask) -> frozenset[Role]:
    rule = ask.site.pages.rule_for(ask.here.path)
    if rule is None or isinstance(rule.allowed, Everyone):
        raise Refused("doors.no_page")
    return frozenset(Role) & rule.allowed


def do(ask: Ask, found: Held, *commands: Command, first: int = 0) -> None:
    """Ask for changes as whoever is signed in; a form sent twice changes things once.

    Each is decided by itself. A form that asks again numbers its commands on from `first`.
    """
    wishes = [(command_id(ask, step), command) for step, command in enumerate(commands, first)]
    ask.site.sessions.ask(found.number, asked_by(ask), wishes)


def command_id(ask: Ask, step: int = 0) -> str:
    """Return the command's id: it was made with the form, so it names this one wish."""
    given = ask.form.get("ask", "")
    if not re.fullmatch("[0-9a-f]{32}", given):
        raise Refused("doors.form_expired")
    return sha256(f"{given} {step}".encode()).hexdigest()[:32] if step else given


def refuse_changed(ask: Ask, thing: object) -> None:
    """Raise Refused when something is not any more what the form was filled in for."""
    if ask.form.get("seen", "") != mark_of(thing):
        raise Refused("changed_meanwhile")
