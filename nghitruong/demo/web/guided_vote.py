"""The visitor's first vote: opened and closed in the chair's name, with ordinary commands."""

import secrets
from contextlib import suppress
from enum import StrEnum, auto

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.base import HALL, SECOND, Command, CommandContext
from hub.meeting.conditions import refuse_closed_session, require_open_sitting
from hub.meeting.kinds import Form, ItemKind, Stage, SubjectKind, VoteStage
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.demonstration import SwitchSimulation
from hub.meeting.sitting.hall import FollowMeeting
from hub.meeting.sitting.presentations import StopPresenting
from hub.meeting.sitting.sittings import ResumeSitting
from hub.meeting.speaking.floor import EndSpeech
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import THE_DRAFT, Subject, Vote
from hub.meeting.votes.effective_results import results_of
from hub.meeting.votes.vote_end import CloseVote, ContinueVote, ExtendVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from hub.meeting.votes.votes import OVER, UNDECIDED, frozen_of, is_entitled
from hub.web.users import Site
from nghitruong.demo.orders import GUIDED_SECONDS

EXTEND_BELOW = 120 * SECOND  # a hidden tab polls only once a minute
ENOUGH_BALLOTS = 0.75  # of those present; some never press
WAIT_FOR_OTHERS = 20 * SECOND
ROAD_ITEM = "i41"  # under way when the demonstration starts


class Step(StrEnum):
    """What the line above the screens says."""

    VOTE = auto()
    WAIT = auto()
    DECLARE = auto()
    RESULT = auto()
    MISSED = auto()
    OWN_VOTE = auto()
    IDLE = auto()
    SIGNED_OUT = auto()


def current_vote(meeting: Meeting) -> Vote | None:
    return meeting.votes.get(meeting.rooms[HALL].vote or "")


def is_guided(vote: Vote) -> bool:
    return vote.form is Form.NAMED and vote.seconds == GUIDED_SECONDS


class GuidedVote:
    """Keeps no state of its own: every decision is read from the sitting."""

    def __init__(self, site: Site, delegate: str) -> None:
        self.site, self._delegate = site, delegate

    @property
    def meeting(self) -> Meeting:
        return self.site.at_hand()

    def step(self) -> Step:
        vote = current_vote(self.meeting)
        if vote is None or vote.stage is VoteStage.ANNULLED:
            return Step.IDLE
        if not is_guided(vote) or vote.stage is VoteStage.PREPARED or vote.halt:
            return Step.IDLE if vote.stage in OVER else Step.OWN_VOTE
        voted = self._delegate in vote.ballots
        if vote.stage is VoteStage.OPEN:
            return Step.WAIT if voted else Step.VOTE
        if not voted:
            return Step.MISSED
        return Step.RESULT if vote.stage is VoteStage.DECLARED else Step.DECLARE

    def subject(self) -> str:
        """Return the catalogue key of a sentence that says what the current vote is about."""
        vote = current_vote(self.meeting)
        if vote is None or not is_guided(vote):
            return ""
        if not vote.is_standalone:
            return "demo.subject_procedure"
        return "demo.subject_road" if vote.item == ROAD_ITEM else "demo.subject_draft"

    def start(self) -> None:
        """Have a vote open for the visitor, or raise UserError with what prevents it."""
        refuse_closed_session(self.meeting)
        if not self.meeting.simulation:
            self.send(SwitchSimulation(on=True))
        if self.step() is Step.VOTE:
            self.advance()
            return
        self.finish_any()
        self.make_hall_ready()
        self._prepare()
        vote = self.meeting.rooms[HALL].vote or ""
        repeats = results_of(self.meeting).replaces(vote)
        reason = text("vi", "demo.vote_repeated") if repeats else None
        self.send(OpenVote(vote=vote, repeat_reason=reason))

    def advance(self) -> None:
        """Keep the vote open until the visitor has voted; close it once most others have too."""
        vote, now = current_vote(self.meeting), self.site.now()
        if vote is None or self.step() not in (Step.VOTE, Step.WAIT):
            return
        with suppress(UserError):  # the desk or the clock was quicker
            if vote.closes_at is None:  # the hub was restarted
                self.send(ContinueVote(vote=vote.id))
                self.advance()  # it continues with only a few seconds
            elif press := vote.ballots.get(self._delegate):
                enough = len(vote.ballots) >= ENOUGH_BALLOTS * len(frozen_of(vote).roll)
                if enough or now - press.at > WAIT_FOR_OTHERS:
                    self.send(CloseVote(vote=vote.id))
            elif vote.closes_at - now < EXTEND_BELOW:
                self.send(ExtendVote(vote=vote.id, seconds=GUIDED_SECONDS // 2))

    def finish(self) -> None:
        """End a guided vote that was left undecided. The visitor's own votes are left alone."""
        vote = current_vote(self.meeting)
        if vote is None or not is_guided(vote) or vote.stage not in UNDECIDED:
            return
        if self.step() is Step.DECLARE:
            self.send(DeclareResult(vote=vote.id))
        else:
            self.send(AnnulVote(vote=vote.id, reason=text("vi", "demo.vote_abandoned")))

    def finish_any(self) -> None:
        """End the visitor's own vote too: declare it if it is counted, or else annul it."""
        self.finish()
        vote = current_vote(self.meeting)
        if vote is None or vote.stage not in UNDECIDED:
            return
        try:
            self.send(DeclareResult(vote=vote.id))
        except UserError:
            self.send(AnnulVote(vote=vote.id, reason=text("vi", "demo.vote_abandoned")))

    def make_hall_ready(self) -> None:
        """End any break, speech or presentation, and check the visitor in."""
        sitting = self.meeting.sittings.get(self.meeting.sitting or "")
        if sitting and sitting.stage is Stage.SUSPENDED:
            self.send(ResumeSitting(sitting=sitting.id))
        sitting = require_open_sitting(self.meeting)
        if not is_entitled(self.meeting, self._delegate):
            self.send(CheckIn(sitting=sitting.id), self._delegate)
        # Ending a point of order gives the floor back to the speaker it interrupted.
        while speech := self.meeting.rooms[HALL].speech:
            self.send(EndSpeech(speech=speech.id))
        if presentation := self.meeting.presentations.get(HALL):
            self.send(StopPresenting(presentation=presentation.id))
        if not self.meeting.rooms[HALL].scene.follow:
            self.send(FollowMeeting())

    def _prepare(self) -> None:
        """Put the draft under way to the vote, again if need be; else a question of procedure."""
        meeting = self.meeting
        item = meeting.items.get(meeting.rooms[HALL].item or "")
        if item and item.kind is ItemKind.VOTE:
            on_draft = (
                vote
                for vote in meeting.votes.values()
                if vote.item == item.id and (vote.about or THE_DRAFT) == THE_DRAFT
            )
            earlier = [vote.id for vote in on_draft if vote.stage in OVER]
            last = earlier[-1] if earlier else None
            draft = PrepareVote(
                title=item.title,
                item=item.id,
                about=THE_DRAFT,
                seconds=GUIDED_SECONDS,
                repeats=last,
            )
            with suppress(UserError):  # an amendment comes first, for instance
                self.send(draft)
                return
        title, about = text("vi", "demo.procedural_question"), Subject(kind=SubjectKind.PROCEDURE)
        self.send(PrepareVote(title=title, about=about, seconds=GUIDED_SECONDS))

    def send(self, command: Command, person: str = "") -> None:
        """Send a command in the name of the chair, or of another person."""
        sessions = self.site.sessions
        context = CommandContext(
            person or self.meeting.rooms[HALL].presiding or "", self.site.now()
        )
        sessions.ask(sessions.current() or 1, context, [(secrets.token_hex(12), command)])
