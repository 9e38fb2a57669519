"""What every page of the minutes begins with: the session, the part, and who may change it.

The part is either the open minutes, or the separate minutes of the closed sittings, which are
drafted from the whole record (`Part.WHOLE`).
"""

from msgspec import Struct
from sqlalchemy import Connection

from hub.errors import UserError
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from office.decisions.record.account import Account, Part
from office.decisions.record.loader import account_for
from office.decisions.record.minutes.queries import Minutes, minutes_of
from office.kit.roles import RECORD_KEEPERS
from office.kit.slice import SESSION
from office.sessions.session.access import SessionContext, get_session

OPEN, CLOSED = f"{SESSION}/minutes", f"{SESSION}/minutes/closed"
SECRETARY = frozenset({Role.SECRETARY})


class MinutesContext(Struct, frozen=True):
    held: SessionContext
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
        return bool(self.held.roles & (SECRETARY if self.closed else RECORD_KEEPERS))

    def minutes(self, connection: Connection) -> Minutes:
        return minutes_of(connection, self.account, self.language)


def get_context(request: PageRequest) -> MinutesContext:
    """Check the user's rights in the session, and load the part that the address names."""
    context = get_session(request)
    part = part_asked(request)
    account = account_for(request, context.number, part)
    if part is Part.WHOLE and not account.has_closed_part:
        raise UserError("minutes.nothing_closed")
    return MinutesContext(context, account, request.site.auth.settings.language)


def part_asked(request: PageRequest) -> Part:
    return (
        Part.WHOLE if request.user.path.startswith(CLOSED.format_map(request.path)) else Part.OPEN
    )


def load_minutes(request: PageRequest, context: MinutesContext) -> Minutes:
    return context.minutes(request.db)
