"""A vote is prepared, the room tells that it is ready, and whoever presides opens it."""

from collections.abc import Iterable
from typing import ClassVar

from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL, SECOND, Command, CommandContext, Event, Stamp
from hub.meeting.conditions import require_open_sitting, require_text
from hub.meeting.kinds import Base, Form, Visibility, VoteStage
from hub.meeting.people import Role
from hub.meeting.personnel.consequences import is_on_all_delegates, under_the_law
from hub.meeting.personnel.election_results import put_on_ballot, refuse_superseded
from hub.meeting.personnel.sheets import Committee, Sheet
from hub.meeting.rules.thresholds import needed, rule_named
from hub.meeting.sitting.attendance import (
    counted_delegates,
    present_delegates,
    quorum_now,
    quorum_of,
    total_delegates,
)
from hub.meeting.sitting.discussion import refuse_while_groups_discuss
from hub.meeting.sitting.roll import delegates_shut_out
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Frozen, Rule, Subject, Vote
from hub.meeting.verifiable.readiness import obstacle
from hub.meeting.votes.committee import committee_for
from hub.meeting.votes.reading_time import reading_seconds
from hub.meeting.votes.remote_hands import places_of
from hub.meeting.votes.unstated_subjects import unstated_subject
from hub.meeting.votes.vote_quorum import require_quorum
from hub.meeting.votes.vote_refusals import refuse_inconsistent, refuse_question, refuse_secret
from hub.meeting.votes.vote_subjects import refuse_untimely, subject_of
from hub.meeting.votes.votes import UNDECIDED, find_vote, is_entitled, with_vote

DESK = frozenset({Role.PRESIDING, Role.SECRETARY, Role.CLERK})
LEAST_SECONDS, MOST_SECONDS = 5, 3600
ON_TABLETS = frozenset({Form.NAMED, Form.SECRET})


class PrepareVote(Command, frozen=True):
    """Put a question before the room; nobody can vote until it is opened.

    `about` says what it decides. Without it or `repeats`, a first vote under an item is on that
    item's draft, and one that might repeat a decided matter is refused.
    Left out, duration and visibility are the council's settings; hands and paper have no clock.
    A long title or amendment then gets the time that it takes to read.
    A secret vote that is `verifiable` is encrypted on the tablets and opened by the committee.
    """

    allowed: ClassVar = DESK
    title: str
    item: str | None = None
    form: Form = Form.NAMED
    rule: str = "majority_of_total"
    seconds: int | None = None
    visibility: Visibility | None = None
    repeats: str | None = None
    about: Subject | None = None
    verifiable: bool = False

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        self._refuse_wrong(meeting)
        about, item = subject_of(meeting, self._subject(meeting), self.item, self.repeats)
        settings = meeting.settings
        seconds = settings.vote_duration if self.seconds is None else self.seconds
        if not LEAST_SECONDS <= seconds <= MOST_SECONDS:
            raise UserError("wrong_seconds", least=LEAST_SECONDS, most=MOST_SECONDS)
        prepared = VotePrepared(
            room=self.room,
            title=require_text(self.title, "title_needed"),
            item=item,
            form=self.form,
            rule=rule_named(meeting, self.rule),
            seconds=seconds if self.form in ON_TABLETS else 0,
            visibility=self.visibility or Visibility(settings.visibility),
            names_shown=settings.show_names_after_declaring,
            repeats=self.repeats,
            about=about,
            verifiable=self.verifiable,
        )
        if self.seconds is None and prepared.seconds:
            to_read = reading_seconds(meeting, prepared.as_vote(meeting.next_id, meeting.at))
            prepared = replace(prepared, seconds=min(max(seconds, to_read), MOST_SECONDS))
        return [prepared.checked(meeting)]

    def _subject(self, meeting: Meeting) -> Subject | None:
        """Return the subject. A repeat needs none, since it takes that of the vote it repeats."""
        if self.about or self.repeats:
            return self.about
        return unstated_subject(meeting, self.title, self.item)

    def _refuse_wrong(self, meeting: Meeting) -> None:
        refuse_question(meeting, self.room, self.item, self.repeats)
        refuse_secret(meeting, self.form, verifiable=self.verifiable)


class VotePrepared(Event, frozen=True):
    """A question is before the room, with everything it will be decided by."""

    title: str
    item: str | None
    form: Form
    rule: Rule
    seconds: int
    visibility: Visibility
    room: str = HALL
    names_shown: bool = True
    repeats: str | None = None
    sheet: Sheet | None = None
    limits: tuple[Rule, ...] = ()
    election: str | None = None
    about: Subject | None = None
    verifiable: bool = False

    def checked(self, meeting: Meeting) -> VotePrepared:
        """Return this event, or raise UserError now rather than once the room is ready."""
        refuse_inconsistent(meeting, self.as_vote(meeting.next_id, meeting.at))
        return self

    def as_vote(self, key: str, at: int) -> Vote:
        return Vote(
            id=key,
            room=self.room,
            item=self.item,
            title=self.title,
            form=self.form,
            rule=self.rule,
            seconds=self.seconds,
            visibility=self.visibility,
            names_shown=self.names_shown,
            repeats=self.repeats,
            sheet=self.sheet,
            limits=self.limits,
            election=self.election,
            about=self.about,
            verifiable=self.verifiable,
            prepared_at=at,
        )

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        vote = self.as_vote(stamp.id, stamp.at)
        meeting = put_on_ballot(meeting, vote)
        if self.repeats:
            meeting = with_vote(meeting, self.repeats, repeated_by=stamp.id)
        meeting = replace(meeting, votes={**meeting.votes, vote.id: vote})
        return meeting.with_room(self.room, vote=vote.id)


class RepeatVote(Command, frozen=True):
    """Put the question of a vote that is over again, as a new vote that names the old one.

    It keeps its form, unless it is to be held `on_paper`.
    """

    allowed: ClassVar = DESK
    vote: str
    on_paper: bool = False

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        old = find_vote(meeting, self.vote, self.room)
        if self.on_paper:
            old = replace(old, form=Form.PAPER, seconds=0, verifiable=False)
        if old.sheet is not None:
            return [put_again(meeting, old).checked(meeting)]
        again = PrepareVote(
            room=self.room,
            title=old.title,
            item=old.item,
            form=old.form,
            rule=old.rule.id,
            seconds=old.seconds or None,
            visibility=old.visibility,
            repeats=old.id,
            verifiable=old.verifiable,
        )
        return again.decide(meeting, context)


def put_again(meeting: Meeting, old: Vote) -> VotePrepared:
    """Return a personnel ballot put again: the same sheet and rules, unless they are repealed."""
    if old.election is not None and old.stage is VoteStage.DECLARED:
        raise UserError("election_next_round")
    refuse_question(meeting, old.room, old.item, old.id)
    refuse_secret(meeting, old.form, old.sheet, verifiable=old.verifiable)
    sheet, limits = old.sheet, old.limits
    if sheet and is_on_all_delegates(limits):
        sheet, limits = under_the_law(meeting, sheet)
    return VotePrepared(
        room=old.room,
        title=old.title,
        item=old.item,
        form=old.form,
        rule=old.rule,
        seconds=old.seconds,
        visibility=old.visibility,
        names_shown=old.names_shown,
        repeats=old.id,
        sheet=sheet,
        limits=limits,
        election=old.election,
        verifiable=old.verifiable,
    )


class ReadyToVote(Command, frozen=True):
    """Tell from one's own tablet that it is ready for the vote that was prepared."""

    allowed: ClassVar = frozenset({Role.DELEGATE})
    only_latest_device: ClassVar = True
    vote: str

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = meeting.votes.get(self.vote)
        if vote is None or vote.form not in ON_TABLETS:
            raise UserError("unknown_vote")
        if vote.stage is not VoteStage.PREPARED:
            raise UserError("vote_not_prepared")
        if not is_entitled(meeting, context.actor):
            raise UserError("not_entitled")
        if context.actor in vote.ready:
            raise UserError("ready_already")
        return [ReadyTold(vote=self.vote, person=context.actor)]


class ReadyTold(Event, frozen=True):
    """A delegate's tablet is ready to vote."""

    paced: ClassVar = True
    vote: str
    person: str

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        ready = meeting.votes[self.vote].ready
        return with_vote(meeting, self.vote, ready={**ready, self.person: stamp.at})

    def touches(self, meeting: Meeting) -> Iterable[str]:
        return (self.person,)


class OpenVote(Command, frozen=True):
    """Let the room vote: from here on N, the roll, the quorum and the rule's sum are fixed.

    `repeat_reason` says why a matter that has a result is voted on again. Without it, a different
    outcome is reported to the clerk as a conflict.
    """

    allowed: ClassVar = frozenset({Role.PRESIDING})
    vote: str
    repeat_reason: str | None = None

    def decide(self, meeting: Meeting, context: CommandContext) -> list[Event]:
        vote = _prepared(meeting, self.vote, self.room)
        require_open_sitting(meeting)
        refuse_while_groups_discuss(meeting)
        refuse_untimely(meeting, vote.about, vote.item, vote)
        refuse_secret(meeting, vote.form)
        if vote.form is Form.SECRET and not context.private:
            raise UserError("secret_needs_https")
        current = meeting.rooms[self.room].vote
        if current and meeting.votes[current].stage in UNDECIDED:
            raise UserError("another_vote_undecided")
        opened = replace(
            freeze(meeting, vote),
            quorum=quorum_of(meeting, total_delegates(meeting)),  # whoever is present
            repeat_reason=_checked_reason(self.repeat_reason),
        )
        if vote.sheet is not None or vote.verifiable:
            counted_by = committee_for(meeting, vote.sheet, vote.form)
            opened = replace(opened, committee=counted_by)
        require_quorum(meeting)
        if vote.verifiable and (reason := obstacle(meeting)):
            raise UserError(reason.value)
        return [opened]


def _checked_reason(reason: str | None) -> str:
    return "" if reason is None else require_text(reason, "reason_needed")


def _prepared(meeting: Meeting, name: str, room: str) -> Vote:
    """Return a vote that waits to be opened, or raise UserError."""
    vote = find_vote(meeting, name, room)
    if vote.stage is not VoteStage.PREPARED:
        raise UserError("vote_not_prepared")
    refuse_superseded(meeting, vote)
    refuse_inconsistent(meeting, vote)
    return vote


def freeze(meeting: Meeting, vote: Vote) -> VoteOpened:
    """Return what a vote is decided by if it opens now."""
    total, roll = total_delegates(meeting), present_delegates(meeting)
    in_office = len(counted_delegates(meeting))
    bases = {Base.TOTAL: total, Base.PRESENT: len(roll), Base.REMAINING: in_office}
    base = bases[vote.rule.base]
    return VoteOpened(
        vote=vote.id,
        total=total,
        roll=roll,
        quorum=quorum_now(meeting),
        base=base,
        needed=needed(vote.rule, base),
    )


class VoteOpened(Event, frozen=True):
    """The room votes; whoever checks in from now on votes in the next vote."""

    vote: str
    total: int
    roll: tuple[str, ...]
    quorum: int
    base: int
    needed: int
    committee: Committee | None = None
    repeat_reason: str = ""

    def apply(self, meeting: Meeting, stamp: Stamp) -> Meeting:
        vote = meeting.votes[self.vote]
        frozen = Frozen(
            total=self.total,
            roll=dict.fromkeys(self.roll),
            quorum=self.quorum,
            base=self.base,
            needed=self.needed,
            shut_out=delegates_shut_out(meeting),
            afar=places_of(meeting, self.roll) if vote.form is Form.HANDS else {},
        )
        meeting = with_vote(
            meeting,
            self.vote,
            stage=VoteStage.OPEN,
            frozen=frozen,
            committee=self.committee,
            repeat_reason=self.repeat_reason,
            opened_at=stamp.at,
            closes_at=stamp.at + vote.seconds * SECOND if vote.seconds else None,
        )
        return meeting.with_room(vote.room, vote=self.vote)


COMMANDS = (PrepareVote, RepeatVote, ReadyToVote, OpenVote)
EVENTS = (VotePrepared, ReadyTold, VoteOpened)
