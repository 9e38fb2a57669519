"""Devices and people act in any order: screens stay true, and every count is what was cast."""

import random
from collections import Counter, defaultdict
from contextlib import suppress

import pytest

from hub.errors import UserError
from hub.fanout import Fanout
from hub.meeting.kinds import AttendanceKind
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.closed import DecidePrivacy
from hub.meeting.state.box_state import Objection, SealingFault
from hub.meeting.verifiable.decryption import ObjectToBox
from hub.meeting.verifiable.encrypted_ballots import SpoilBallot
from hub.meeting.verifiable.key_ceremony import DischargeKeys, RejectSealing, WipeKey
from hub.meeting.votes.vote_results import AnnulVote
from hub.screens import Screen
from tests.hub.everything_helpers import LOOKERS, Glass, House
from tests.hub.meeting.anybody import PROVEN
from tests.hub.meeting.sentences import CHAIR, CLERK
from tests.hub.verifiable.council import CHOICES, MEMBERS, PRESENT, Council

pytestmark = pytest.mark.slow

STEPS = 600


class Played(Council):
    looks, fresh, audience = House.looks, House.fresh, None

    def __init__(self, hub, chance):
        self.chance, self.done, self.wanted = chance, set(), defaultdict(Counter)
        super().__init__(hub)
        self.audience = Fanout(self.meeting)
        lookers = [one for one in LOOKERS if one[2] in self.meeting.rooms]
        self.screens = [
            Screen(f"{it}", it[1], "tablet", it[0], it[2], Glass(), 0) for it in lookers
        ]
        for screen in self.screens:
            self.audience.register(screen)

    def committed(self, batch):
        assert "fault" not in [getattr(outcome, "reason", "") for outcome in batch.outcomes]
        if self.audience is not None and batch.events:
            self.audience.publish(batch.meeting, batch.events)

    def ask_all(self, asks, **how):
        asks = list(asks)
        super().ask_all(asks, **how)
        self.done.update(type(command) for _, command in asks)
        return self

    def some_vote(self):
        for who in self.chance.sample(PRESENT, 12):
            choice = self.chance.choice(CHOICES)
            with suppress(UserError):
                self.cast([choice], [who]).wanted[self.vote_id][choice] += 1

    def go_on(self):
        """Do what is due."""
        member, sealing = self.chance.choice(MEMBERS), self.meeting.sealing
        if self.vote.stage == "open":
            return self.chance.choice((self.some_vote, self.some_vote, self.closed))()
        if self.vote.stage in ("counting", "closed"):
            return self.declared() if self.vote.tally else self.counted([member])
        steps = {"pledging": self.pledged, "dealing": self.dealt, "confirming": self.confirmed}
        steps["sealed"] = lambda: self.enrolled(self.part["keyless"] or ["A5"]).opened()
        return steps.get(sealing.stage, self.begun)()

    def upset(self):
        member, sealing, vote = self.chance.choice(MEMBERS), self.meeting.sealing.id, self.vote_id
        kind = self.chance.choice((AttendanceKind.LEFT_EARLY, *[AttendanceKind.PRESENT] * 4))
        asks = (
            (member, RejectSealing(sealing=sealing, fault=SealingFault.DEVICE)),
            (member, WipeKey(sealing=sealing)),
            (member, ObjectToBox(vote=vote, objection=Objection.OTHER_BOX)),
            (member, SpoilBallot(vote=vote)),
            (CHAIR, DischargeKeys()),
            (CHAIR, AnnulVote(vote=vote, reason="Làm lại")),
            (CHAIR, DecidePrivacy(sitting="B1", closed=self.chance.random() < 0.3, reason="Kín")),
            (CLERK, RecordAttendance(sitting="B1", people=MEMBERS[1:], kind=kind)),
        )
        self.ask(*self.chance.choice(asks))


@pytest.mark.no_cover
async def test_whatever_happens_screens_are_true_and_counts_are_what_was_cast(hub):
    council = Played(hub, random.Random(1)).begun()
    for step in range(STEPS):
        with suppress(UserError):
            council.upset() if council.chance.random() < 0.4 else council.go_on()
        if step % 3 == 0:
            council.looks()
    counted = [vote for vote in council.meeting.votes.values() if vote.box and vote.tally]
    assert len(counted) >= 3
    assert set(PROVEN) <= council.done
    for vote in counted:
        figures = [vote.tally.in_favour, vote.tally.against, vote.tally.abstain]
        assert figures == [council.wanted[vote.id][it] for it in ("for", "against", "abstain")]
