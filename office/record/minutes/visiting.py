"""What every page of the minutes begins with: the session, the part, and who may change it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct

from hub.meeting.base import Refused
from hub.meeting.people import Role
from office.kit.roles import RECORDING
from office.kit.slice import SESSION
from office.record.account import Account, Part
from office.record.minutes.records import minutes_of
from office.record.reading import account_for
from office.session.visiting import Held, held

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from hub.web.asking import Ask
    from office.record.minutes.records import Minutes

OPEN, CLOSED = f"{SESSION}/minutes", f"{SESSION}/minutes/closed"
SECRETARY = frozenset({Role.SECRETARY})
BEHIND_DOORS = SECRETARY | {Role.PRESIDING, Role.PRESIDIUM}


class Visit(Struct, frozen=True):
    held: Held
    account: Account
    language: str  # the council's, in which the minutes are written

    @property
    def closed(self) -> bool:
        return self.account.part is Part.WHOLE

    @property
    def path(self) -> str:
        return (CLOSED if self.closed else OPEN).format(session=self.held.number)

    @property
    def may_write(self) -> bool:
        return bool(self.held.roles & (SECRETARY if self.closed else RECORDING))

    def minutes(self, connection: Connection) -> Minutes:
        return minutes_of(connection, self.account, self.language)


def visit(ask: Ask) -> Visit:
    """Check the visitor's rights in the session, then read the part that the address names."""
    found = held(ask)
    part = part_asked(ask)
    account = account_for(ask, found.number, part)
    if part is Part.WHOLE and not account.has_closed_part:
        raise Refused("minutes.nothing_closed")
    return Visit(found, account, ask.site.doors.settings.language)


def part_asked(ask: Ask) -> Part:
    return Part.WHOLE if ask.here.path.startswith(CLOSED.format_map(ask.path)) else Part.OPEN


def read(ask: Ask, found: Visit) -> Minutes:
    with ask.site.office.connect() as connection:
        return found.minutes(connection)
