"""What the rules page edits: the council's rules, or one meeting's exceptions to its body's.

`held` is the meeting with the user's roles in it, or None for the council.
"""

import logging
from contextlib import suppress

from msgspec.structs import replace
from sqlalchemy.exc import SQLAlchemyError

from db.engine import write
from hub.auth.audit import AuditAction, record_audit
from hub.errors import UserError
from hub.meeting.base import CommandContext, Stamp
from hub.meeting.conditions import has_begun
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.meeting.rules.rule_book import ChangeRules
from hub.meeting.rules.setting_table import ChangeSettings
from hub.meeting.state.meeting import Meeting, Session
from hub.web.requests import PageRequest
from hub.web.users import OPEN_SECONDS
from office.kit.changes import change
from office.kit.roles import OFFICE_AND_CHAIR
from office.sessions.session.access import get_session, require_unchanged, run_commands
from office.sessions.session.settings import store
from office.sessions.session.settings.following import follow_rules
from office.sessions.session.settings.rule_set import RuleSet

log = logging.getLogger(__name__)

COUNCIL_PATH = "/office/bodies/council"
MAX_SESSIONS = 3  # each loads a journal


class CouncilScope:
    """Edits the council's rules.

    They are put into a blank `meeting`, so that a session's own checks apply to them.
    """

    held = None
    page = COUNCIL_PATH
    path = COUNCIL_PATH  # of its forms
    rule_prefix = "council"

    def __init__(self, request: PageRequest) -> None:
        self.request = request
        self.roles = frozenset(Role) & request.user.roles
        people = request.site.council_session().people
        blank = Meeting(session=Session(starts=str(request.today)), people=people)
        self.meeting = store.council_rules(request.site).applied_to(blank)

    def run(self, command: ChangeSettings | ChangeRules) -> None:
        """Apply a command to the council's rules, save them, and pass them to the next sessions."""
        request = self.request
        site = request.site
        schedule = site.sessions.schedule()
        context = CommandContext(request.session.person, request.now)
        with change(site.office, request.acting_user, request.now) as tx:
            old = store.saved_rules(tx.connection, store.COUNCIL) or RuleSet.of(self.meeting)
            if isinstance(command, ChangeRules):
                require_unchanged(request, old.rules)
            meeting = old.applied_to(self.meeting)
            for event in command.decide(meeting, context):
                meeting = event.apply(meeting, Stamp(0, request.now, context.actor))
            store.save_rules(tx, schedule, store.COUNCIL, old, RuleSet.of(meeting))
        for number in self._coming():
            with suppress(UserError):  # the hub's refresher tries again, and does the others
                follow_rules(site, number)

    def sessions(self) -> dict[int, Meeting]:
        return {
            number: self.request.site.sessions.meeting(number, OPEN_SECONDS)
            for number in self._coming()
            if self.request.user.roles_in(number) & OFFICE_AND_CHAIR
        }

    def _coming(self) -> list[int]:
        schedule = self.request.site.sessions.schedule()
        return [
            number
            for number in schedule.order
            if number in schedule.plenary
            if schedule.outlines[number].session.stage is not Stage.CLOSED
        ][:MAX_SESSIONS]


class MeetingScope:
    rule_prefix = "own"

    def __init__(self, request: PageRequest) -> None:
        self.request = request
        self.held = get_session(request)
        self.meeting = self.held.meeting
        self.roles = self.held.roles
        self.path = self.held.path
        self.page = f"{self.path}/settings"

    def run(self, command: ChangeSettings | ChangeRules) -> None:
        if isinstance(command, ChangeRules):
            require_unchanged(self.request, self.meeting.rules)
        if self.meeting.host is None:
            store.get_or_create_council_rules(self.request)
        self._run(command)

    def usual_rules(self) -> RuleSet | None:
        """Return its body's rules, or None if the office's database is down."""
        site = self.request.site
        try:
            if self.meeting.host is None:
                return store.council_rules(site)
            with site.office.connect() as connection:
                settings = store.body_settings(connection, store.body_of(self.meeting.host))
        except SQLAlchemyError:
            log.warning("a body's rules could not be read")
            return None
        return replace(RuleSet.of(self.meeting), settings=settings)

    def reset(self) -> None:
        if has_begun(self.meeting):
            raise UserError("session_begun")
        if (usual := self.usual_rules()) is None:
            raise UserError("record_unreachable")
        self._run(*RuleSet.of(self.meeting).commands_to(usual))

    def _run(self, *commands: ChangeSettings | ChangeRules) -> None:
        """Run commands, and audit what they changed. A body's own rules are in the change log."""
        request, number = self.request, self.held.number
        run_commands(request, self.held, *commands)
        new = RuleSet.of(request.site.sessions.meeting(number, OPEN_SECONDS))
        with write(request.site.auth.engine) as connection:
            for name, before, after in RuleSet.of(self.meeting).changes_to(new):
                record_audit(
                    connection,
                    AuditAction.SETTINGS_CHANGED,
                    request.acting_user,
                    f"session-{number}",
                    request.now,
                    setting=name,
                    before=before,
                    after=after,
                )


Scope = CouncilScope | MeetingScope


def get_scope(request: PageRequest) -> Scope:
    return MeetingScope(request) if "session" in request.path else CouncilScope(request)
