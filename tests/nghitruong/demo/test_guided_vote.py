"""The guided vote opens from whatever state a visitor left the sitting in."""

import secrets
from types import SimpleNamespace

import pytest

from hub.batch import EMPTY_CHECKPOINT, Batch, Checkpoint, PendingCommand
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.agenda.agenda import FinishItem, StartItem
from hub.meeting.base import HALL, HUB_ACTOR, SECOND, CommandContext
from hub.meeting.kinds import Choice
from hub.meeting.media.remote_floor import AutoPauseClock
from hub.meeting.sitting.demonstration import SwitchSimulation
from hub.meeting.sitting.hall import scene_of
from hub.meeting.sitting.sittings import CloseSitting, SuspendSitting
from hub.meeting.speaking.floor import EndSpeech
from hub.meeting.state.vote_state import A_MOTION
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote, MarkInterrupted
from hub.meeting.votes.vote_results import DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from nghitruong.demo import cast
from nghitruong.demo.story import Story, demonstration_plan, shift_dates
from nghitruong.demo.web.debate import Debate
from nghitruong.demo.web.guided_vote import GuidedVote, Step, current_vote

NOW, VISITOR = 1_783_564_200 * SECOND, "HG010"


class Hall:
    """Stands in for the site: the real rules, without a server."""

    def __init__(self, standing):
        self.batch, self.time = Batch(standing, {}), NOW
        self.sessions = SimpleNamespace(
            current=lambda: 1, ask=lambda _, asked, wishes: self.ask(asked, wishes[0][1])
        )
        self.guide = GuidedVote(self, VISITOR)

    def now(self):
        return self.time

    def at_hand(self):
        return self.batch.meeting

    @property
    def vote(self):
        return current_vote(self.at_hand())

    def ask(self, asked, command):
        self.batch.add(PendingCommand(asked, secrets.token_hex(8), command, lambda _: None))
        if isinstance(self.batch.outcomes[-1], UserError):
            raise self.batch.outcomes[-1]
        return self.at_hand()

    def do(self, command, person=None):
        self.ask(CommandContext(person or self.at_hand().rooms[HALL].presiding, self.time), command)

    def cast(self, *people):
        for person in people:
            self.do(CastBallot(vote=self.vote.id, choice=Choice.FOR), person)

    def step_after(self, seconds):
        self.time += seconds * SECOND
        self.guide.advance()
        return self.guide.step()

    def hold_vote(self):
        self.guide.start()
        self.cast(VISITOR)
        assert (self.step_after(1), self.step_after(20)) == (Step.WAIT, Step.DECLARE)
        self.do(DeclareResult(vote=self.vote.id))
        assert self.guide.step() is Step.RESULT
        return self.vote


@pytest.fixture(scope="module")
def story():
    hall = Hall(EMPTY_CHECKPOINT)
    Story(shift_dates(demonstration_plan(), localtime(NOW)), NOW).tell(hall.ask)
    return Checkpoint(hall.at_hand(), hall.batch.chain.head)


@pytest.fixture
def hall(story):
    return Hall(story)


def test_each_further_vote_repeats_the_last(hall):
    first, second, third = (hall.hold_vote() for _ in range(3))
    assert (first.item, second.repeats, third.repeats) == ("i41", first.id, second.id)


def test_it_waits_for_a_slow_visitor_and_over_a_restart(hall):
    hall.guide.start()
    opened = hall.vote.id
    hall.cast(*set(hall.vote.frozen.roll) - {VISITOR})
    assert {hall.step_after(60) for _ in range(30)} == {Step.VOTE}
    hall.do(MarkInterrupted(vote=opened), HUB_ACTOR)
    hall.guide.start()
    hall.cast(VISITOR)
    assert (hall.step_after(0), hall.vote.id) == (Step.DECLARE, opened)


def test_a_missed_vote_is_annulled_and_repeated(hall):
    hall.guide.start()
    hall.do(CloseVote(vote=hall.vote.id))
    assert hall.guide.step() is Step.MISSED
    missed = hall.hold_vote().repeats
    assert hall.at_hand().votes[missed].stage == "annulled"


@pytest.mark.parametrize(
    ("left_with", "item"),
    [
        (lambda sitting: SuspendSitting(sitting=sitting), "i41"),
        (lambda _: SwitchSimulation(on=False), "i41"),
        (lambda _: PrepareVote(title="Another question", item="i41", about=A_MOTION), "i41"),
        (lambda _: FinishItem(item="i41"), None),
        (lambda _: StartItem(item="i42"), None),  # an amendment has to come first
    ],
)
def test_it_opens_from_other_states(hall, left_with, item):
    hall.do(left_with(hall.at_hand().sitting))
    assert hall.hold_vote().item == item
    assert hall.at_hand().simulation


def test_the_visitors_own_vote_is_left_alone(hall):
    hall.do(PrepareVote(title="Another question"))
    hall.do(OpenVote(vote=hall.vote.id))
    hall.cast(VISITOR)
    Debate(hall.guide).resume()
    assert (hall.step_after(25), hall.vote.stage) == (Step.OWN_VOTE, "open")


@pytest.mark.parametrize(("closed", "ends"), [(False, "annulled"), (True, "declared")])
@pytest.mark.parametrize("task", ["vote", "video"])
def test_a_task_ends_the_vote_that_the_visitor_left(hall, task, closed, ends):
    hall.guide.make_hall_ready()
    hall.do(PrepareVote(title=hall.at_hand().items["i41"].title, item="i41"))
    hall.do(OpenVote(vote=(own := hall.vote.id)))
    if closed:
        hall.do(CloseVote(vote=own))
    if task == "vote":
        assert hall.hold_vote().id != own
    else:
        Debate(hall.guide).call_remote_speaker()
        assert hall.at_hand().rooms[HALL].speech.person == cast.FIGURE_AT_HOME
        assert scene_of(hall.at_hand(), HALL).kind == "speaker"
    assert hall.at_hand().votes[own].stage == ends


def test_a_closed_sitting_is_refused(hall):
    hall.do(CloseSitting(sitting=hall.at_hand().sitting))
    with pytest.raises(UserError, match="no_sitting_open"):
        hall.guide.start()


def is_alive(hall):
    """Whether somebody in the hall speaks with time to spare, and somebody in the hall is next."""
    meeting = hall.at_hand()
    room = meeting.rooms[HALL]
    if room.speech is None or (room.speech.ends_at or 0) < hall.time + 60 * SECOND:
        return False
    people = (room.speech.person, meeting.requests[room.queue[0]].person)
    return all(meeting.people[person].room == HALL for person in people)


def test_the_demonstration_starts_alive_and_is_left_so(hall):
    before = hall.at_hand()
    Debate(hall.guide).resume()
    assert is_alive(hall)
    assert hall.at_hand() is before


@pytest.mark.parametrize(
    ("visit", "item"),
    [
        (Hall.hold_vote, "i42"),
        (lambda hall: hall.guide.start(), "i41"),
        (lambda hall: hall.step_after(3600), "i41"),
    ],
)
def test_debate_resumes_after_a_trial_or_a_long_absence(hall, visit, item):
    visit(hall)
    assert not is_alive(hall)
    Debate(hall.guide).resume()
    assert is_alive(hall)
    assert hall.at_hand().rooms[HALL].item == item


def test_debate_does_not_resume_over_a_visitors_own_work(hall):
    speech = hall.at_hand().rooms[HALL].speech
    for command in (EndSpeech(speech=speech.id), PrepareVote(title="Another question")):
        hall.do(command)
        before = hall.at_hand()
        Debate(hall.guide).resume()
        assert hall.at_hand() is before


def test_a_remote_speaker_is_called_only_on_request(hall):
    Debate(hall.guide).call_remote_speaker()
    speech = hall.at_hand().rooms[HALL].speech
    assert speech.person == cast.FIGURE_AT_HOME
    hall.do(AutoPauseClock(speech=speech.id, since=hall.time), HUB_ACTOR)
    Debate(hall.guide).resume(keep_remote_speaker=True)
    assert not is_alive(hall)
    Debate(hall.guide).resume()
    assert is_alive(hall)
