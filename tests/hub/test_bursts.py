"""A burst of ballots gives the journal, the answers and the state that single ballots give."""

import random
from collections import Counter

import pytest

from db import journal
from hub.batch import Batch, Checkpoint, PendingCommand, replay_rows, split_bursts
from hub.errors import UserError
from hub.meeting.base import SECOND, BallotEvent, CommandContext
from hub.meeting.kinds import AttendanceKind, Choice, Form, SceneKind
from hub.meeting.personnel.sheet_ballots import DropSheet
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.sitting.hall import ShowScene
from hub.meeting.sitting.home import AttendFromHome
from hub.meeting.votes import ballots
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.hands import EnterHands
from hub.meeting.votes.secret_ballots import DropSecretBallot
from hub.meeting.votes.vote_end import CloseVote
from tests.hub.meeting.personnel.ratings import Personnel
from tests.hub.meeting.sentences import CHAIR, CLERK, DELEGATES
from tests.hub.meeting.voting import PRESENT_80
from tests.support.failures import expects_error

AT_HOME = DELEGATES[10:40]


def open_vote(kind):
    world = Personnel().here(PRESENT_80)
    if kind.startswith("private"):
        world.given((CHAIR, DecidePrivacy(sitting="B1", closed=True, reason="Nhân sự")))
    if kind == "sheet":
        return world.rated(2)
    if kind == "hands":
        world.given(*((CLERK, AttendFromHome(person=who)) for who in AT_HOME)).opened(Form.HANDS)
        count = EnterHands(vote=world.vote_id, in_favour=50, against=0, abstain=0, hall_only=True)
        return world.given((CLERK, count))
    return world.opened(Form.SECRET if kind.endswith("secret") else Form.NAMED)


def start_of(world):
    return Checkpoint(world.meeting, journal.Head(world.meeting.number, journal.GENESIS))


def random_command(chance, vote):
    who = chance.choice((*DELEGATES, CLERK))
    choice = chance.choice(list(Choice))
    earlier = vote.ballots.get(who)
    named = CastBallot(vote=vote.id, choice=choice, replaces=earlier.number if earlier else 0)
    secret = DropSecretBallot(vote=vote.id, choice=choice)
    sheet = DropSheet(vote=vote.id, marks=chance.choice(("hc", "ll", "h")))
    fitting = sheet if vote.sheet else secret if vote.form is Form.SECRET else named
    leaves = RecordAttendance(sitting="B1", people=(who,), kind=AttendanceKind.LEFT_EARLY)
    weighted = [
        (200, (who, fitting)),
        (8, (who, chance.choice((named, secret, sheet)))),
        (8, (who, CastBallot(vote=chance.choice((vote.id, "other")), choice=choice))),
        (3, (CHAIR, ShowScene(kind=SceneKind.NOTICE, text=who))),
        (3, (CLERK, leaves)),
        (1, (CHAIR, CloseVote(vote=vote.id))),
    ]
    weights, commands = zip(*weighted, strict=True)
    return chance.choices(commands, weights)[0]


def answers(batch):
    return [(it.reason, it.values) if isinstance(it, UserError) else it for it in batch.outcomes]


@pytest.mark.parametrize("kind", ["named", "secret", "sheet", "hands", "private", "private secret"])
def test_a_burst_equals_its_single_ballots(kind, monkeypatch, caplog):
    monkeypatch.setattr(journal.secrets, "token_bytes", bytes)  # equal salts give equal digests
    world = open_vote(kind)
    recorded_together = Counter()
    for seed in range(10):
        chance = random.Random(seed)
        singly, together, commands = Batch(start_of(world), {}), Batch(start_of(world), {}), []
        for number in range(120):
            who, command = random_command(chance, singly.meeting.votes[world.vote_id])
            delay = chance.randrange(SECOND) if chance.random() < 0.98 else 9_999 * SECOND
            context = CommandContext(who, world.now + delay, private=chance.random() < 0.95)
            new = PendingCommand(context, str(number), command, None)
            commands.append(chance.choice(commands) if number and chance.random() < 0.1 else new)
            singly.add(commands[-1])
        for burst in split_bursts(commands):
            before = together.meeting.number
            together.add_burst(burst)
            recorded_together[together.meeting.number - before] += 1
        assert together.chain.rows == singly.chain.rows
        assert answers(together) == answers(singly)
        assert (together.events, together.ballots) == (singly.events, singly.ballots)
        assert together.checkpoint == singly.checkpoint
        assert together.checkpoint == replay_rows(1, start_of(world), together.chain.rows)[0]
    assert max(recorded_together) >= 5
    assert not caplog.records  # no burst fell back to single ballots


def cast(world, choices):
    batch = Batch(start_of(world), {})
    commands = [
        PendingCommand(
            CommandContext(who, world.now), who, CastBallot(vote=world.vote_id, choice=choice), None
        )
        for who, choice in zip(PRESENT_80, choices, strict=False)
    ]
    for burst in split_bursts(commands):
        batch.add_burst(burst)
    return batch


def test_eighty_ballots_build_one_state_and_get_eighty_salts(monkeypatch):
    world, built, with_vote = open_vote("named"), [], ballots.with_vote

    def counted(*arguments, **changes):
        built.append(len(changes["ballots"]))
        return with_vote(*arguments, **changes)

    monkeypatch.setattr(ballots, "with_vote", counted)
    rows = cast(world, [Choice.FOR] * 80).chain.rows
    assert built == [80]
    assert len({row.salt for row in rows}) == 80


@expects_error("could not be decided: AssertionError")
def test_a_bug_that_one_ballot_meets_loses_no_other(monkeypatch):
    world, next_press = open_vote("named"), ballots.next_press

    def faulty(earlier, choice, stamp):
        assert choice is not Choice.ABSTAIN
        return next_press(earlier, choice, stamp)

    monkeypatch.setattr(ballots, "next_press", faulty)
    batch = cast(world, [Choice.FOR, Choice.ABSTAIN, Choice.AGAINST])
    number = world.meeting.number
    assert answers(batch) == [(number + 1, world.now), ("fault", {}), (number + 2, world.now)]
    assert [row.actor for row in batch.chain.rows] == ["A1", "A3"]
    assert list(batch.meeting.votes[world.vote_id].ballots) == ["A1", "A3"]


def test_a_new_kind_of_ballot_has_to_say_how_it_is_applied():
    with pytest.raises(NotImplementedError):
        BallotEvent(vote="1", person="A1").apply(None, None)
