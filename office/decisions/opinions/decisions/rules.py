"""The stages of a written decision, which ballots count, and what they decide."""

from collections import Counter
from collections.abc import Iterable, Mapping
from enum import StrEnum, auto

from msgspec import Struct

from hub.errors import UserError
from hub.meeting.base import SECOND
from hub.meeting.kinds import Choice
from hub.meeting.rules.thresholds import breaks_tie, needed, passes
from hub.meeting.state.host_state import Body, Host, Threshold
from office.kit.fingerprints import fingerprint_of
from office.sessions.meetings.rules import voting_rule
from office.sessions.members.rules import Delegate

MINUTE = 60 * SECOND
TYPED_FIELDS = ("question", "about", "submission", "wording")
OFFICE_PATH = "/office/decisions"
OWN_PATH = "/my/decisions"
RESULT_PAPER = "written_result"
RESOLUTION_PAPER = "written_resolution"


class Stage(StrEnum):
    DRAFT = auto()
    OPEN = auto()
    CLOSED = auto()  # the deadline has passed, and the result is not declared yet
    DECLARED = auto()
    WITHDRAWN = auto()
    ANNULLED = auto()


class Ballot(Struct, frozen=True, kw_only=True):
    """One ballot of one member. The columns of `ballots` explain its fields."""

    id: int
    decision: int
    person: str
    choice: Choice | None
    remark: str = ""
    entered_by: str = ""
    at: int = 0
    received_at: int | None = None

    @property
    def receipt(self) -> str:
        """A code that would change with any part of the ballot."""
        parts = self.id, self.decision, self.person, self.choice, self.remark, self.entered_by
        times = (self.at, self.received_at) if self.received_at else (self.at,)
        code = fingerprint_of((*parts, *times)).upper()
        return f"{code[:4]}-{code[4:8]}-{code[8:12]}"


class Result(Struct, frozen=True, kw_only=True):
    total: int
    in_favour: int
    against: int
    abstain: int
    silent: int
    needed: int
    passed: bool
    tie_broken: bool


class Decision(Struct, frozen=True, kw_only=True):
    """A question that a body decides in writing. The columns of `decisions` explain it."""

    id: int
    body: Body
    question: str
    about: str = ""
    submission: str | None = None
    wording: str = ""
    deadline: int
    roster: tuple[Delegate, ...] = ()
    sent_at: int | None = None
    declared_at: int | None = None
    result: Result | None = None
    subject: str = ""
    annulled_at: int | None = None
    reason: str = ""

    def stage(self, now: int) -> Stage:
        """Return its stage at the time `now`. Annulled before a result means withdrawn."""
        if self.annulled_at:
            return Stage.ANNULLED if self.result else Stage.WITHDRAWN
        if self.result:
            return Stage.DECLARED
        if self.sent_at is None:
            return Stage.DRAFT
        return Stage.OPEN if now < self.deadline else Stage.CLOSED

    def require(self, now: int, *stages: Stage) -> None:
        """Raise `UserError` unless the decision is at one of these stages."""
        if self.stage(now) not in stages:
            raise UserError(f"decisions.is_{self.stage(now)}")

    def require_in_time(self, received_at: int | None, now: int) -> None:
        """Refuse a paper ballot that did not arrive while voting was open. No time means now."""
        if received_at is None:
            if now >= self.deadline:
                raise UserError("decisions.received_needed")
        elif received_at > now:
            raise UserError("decisions.received_ahead")
        elif received_at >= self.deadline:
            raise UserError("decisions.received_late")
        elif received_at + MINUTE <= (self.sent_at or 0):  # a typed time has no seconds
            raise UserError("decisions.received_early")

    def member(self, person: str) -> Delegate | None:
        """Return a person's entry in the roster, or None if they were not asked."""
        return next((member for member in self.roster if member.id == person), None)

    def papers(self, result: Result | None) -> dict[str, str]:
        """Return the subjects of the papers that a result leads to, by kind, in their order."""
        if result is None:
            return {}
        kinds = [RESULT_PAPER, *([RESOLUTION_PAPER] if result.passed and self.wording else [])]
        return {kind: f"{kind}:{self.id}" for kind in kinds}

    @property
    def own_path(self) -> str:
        return f"{OWN_PATH}/{self.id}"


def rule_label(body: Body) -> str:
    """Return the catalogue key that describes a body's majority."""
    if body.rules.majority is Threshold.TWO_THIRDS:
        return "bodies.share_two_thirds"
    return "bodies.rule_casting" if Host(bodies=(body,)).casting_voter else "bodies.share_majority"


def counted_ballots(history: Iterable[Ballot]) -> dict[str, Ballot]:
    """Return each member's last ballot, unless it was struck out. `history` is in order."""
    last = {ballot.person: ballot for ballot in history}
    return {person: ballot for person, ballot in last.items() if ballot.choice}


def silent_members(decision: Decision, ballots: Mapping[str, Ballot]) -> list[Delegate]:
    return [member for member in decision.roster if member.id not in ballots]


def count(decision: Decision, ballots: Mapping[str, Ballot]) -> Result:
    """Count the ballots by the body's rule for meetings, out of its members at the sending."""
    host = Host(bodies=(decision.body,))
    rule = voting_rule(host)
    choices = {person: ballot.choice for person, ballot in ballots.items()}
    counts = Counter(choices.get(member.id) for member in decision.roster)
    suspended = len(decision.body.suspended) if decision.body.suspended_in_total else 0
    total = len(decision.roster) + suspended
    in_favour, against = counts[Choice.FOR], counts[Choice.AGAINST]
    tie_broken = breaks_tie(rule, in_favour, against, total, choices.get(host.casting_voter))
    return Result(
        total=total,
        in_favour=in_favour,
        against=against,
        abstain=counts[Choice.ABSTAIN],
        silent=counts[None],
        needed=needed(rule, total),
        passed=tie_broken or passes(rule, in_favour, total),
        tie_broken=tie_broken,
    )
