"""What `test_guidance.py` shares with other tests."""

from msgspec.structs import replace

from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import HALL
from hub.meeting.kinds import (
    ItemKind,
    StepKind,
)
from hub.meeting.speaking.floor import EndSpeech, GiveFloor
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.state.meeting import Item
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.advice import next_step
from tests.hub.meeting.sentences import CHAIR
from tests.hub.meeting.voting import PRESENT_80, Voting


class Guided(Voting):
    """A hall of 80 and an item of some kind under way, another kind behind it."""

    def __init__(self, kind: ItemKind, following: ItemKind = ItemKind.OTHER) -> None:
        super().__init__()
        self.here(PRESENT_80)
        items = {
            "1": Item(id="1", title="Nội dung", kind=kind, minutes=5, sitting="B1"),
            "2": Item(id="2", title="Tiếp theo", kind=following, minutes=5, sitting="B1"),
        }
        self.meeting = replace(self.meeting, items=items, agenda=("1", "2"))
        self.ask(CHAIR, StartItem(item="1"))

    def step(self) -> StepKind | None:
        step = next_step(self.meeting, HALL)
        return step.kind if step else None

    def done(self) -> Guided:
        """Let the chair do what is offered, and carry a vote to its end if it is one."""
        step = next_step(self.meeting, HALL)
        assert step is not None
        assert step.command is not None
        self.vote_id = self.meeting.next_id
        self.ask(CHAIR, step.command)
        if isinstance(step.command, PrepareVote):
            assert self.step() is None
            self.ask(CHAIR, OpenVote(vote=self.vote_id))
            self.pressed(PRESENT_80[:60]).closed().declared()
        return self

    def spoken(self) -> Guided:
        """Let somebody register, be called and be thanked."""
        self.ask("A5", AskToSpeak())
        assert self.step() is None
        self.ask(CHAIR, GiveFloor(request=self.meeting.rooms[HALL].queue[0]))
        assert self.step() is None
        return self.thanked()

    def thanked(self) -> Guided:
        speech = self.meeting.rooms[HALL].speech
        assert speech is not None
        self.ask(CHAIR, EndSpeech(speech=speech.id))
        return self
