"""The council's own rules for when a vote passes, beside the law's and put before them."""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import Command, CommandContext, Event, Stamp
from hub.meeting.conditions import has_begun, refuse_closed_session, refuse_open_vote, require_text
from hub.meeting.kinds import Base
from hub.meeting.people import Role
from hub.meeting.rules.thresholds import OF_CONSEQUENCES, RULES
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Rule

OF_THE_LAW = frozenset(rule.id for rule in RULES) | OF_CONSEQUENCES


class ChangeRules(Command, frozen=True):
    """Settle the council's own rules anew; once the session is open only whoever presides does."""

    allowed: ClassVar = frozenset({Role.ADMINISTRATOR, Role.CLERK, Role.SECRETARY, Role.PRESIDING})
    rules: tuple[Rule, ...]
    reason: str = ""

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        refuse_closed_session(meeting)
        refuse_open_vote(meeting)
        refuse_wrong_rules(self.rules)
        if self.rules == meeting.rules:
            raise UserError("nothing_changed")
        if not has_begun(meeting):
            return [RulesChanged(rules=self.rules, reason=self.reason.strip())]
        if Role.PRESIDING not in context.roles(meeting):
            raise UserError("setting_by_chair")
        reason = require_text(self.reason, "reason_needed")
        return [RulesChanged(rules=self.rules, reason=reason)]


def refuse_wrong_rules(rules: tuple[Rule, ...]) -> None:
    """Raise UserError for a rule without name or citation, one never to be met, or one put twice.

    A rule that takes the place of one of the law's keeps its name; what follows from a rating or
    a confidence vote is counted on the ballots returned, and nothing else is.
    """
    for rule in rules:
        named = rule.name.strip() or rule.id in OF_THE_LAW
        if not (named and rule.id and rule.citation.strip()):
            raise UserError("rule_without_citation")
        beyond = rule.numerator >= rule.denominator
        if beyond and not (rule.at_least and rule.numerator == rule.denominator):
            raise UserError("rule_never_met")
        is_of_ballots = rule.base is Base.RETURNED
        if rule.base is not Base.TOTAL and is_of_ballots != (rule.id in OF_CONSEQUENCES):
            raise UserError("rule_on_total_only")
    versions = {(rule.id, rule.effective_from) for rule in rules}
    if len(versions) < len(rules):
        raise UserError("rule_twice")


class RulesChanged(Event, frozen=True):
    """Other rules are there to choose from; a vote prepared before keeps the one it has."""

    rules: tuple[Rule, ...]
    reason: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        return replace(meeting, rules=self.rules)

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return ()


COMMANDS = (ChangeRules,)
EVENTS = (RulesChanged,)
