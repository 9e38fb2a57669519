"""A session in which whoever presides presses only the gold key; any refusal of it fails."""

from collections.abc import Callable
from contextlib import suppress
from random import Random

import msgspec
from msgspec.structs import replace

from hub.errors import UserError
from hub.meeting.base import HALL, Command
from hub.meeting.kinds import AttendanceKind, Choice, Form, Stage, VoteStage
from hub.meeting.people import Person, Role
from hub.meeting.questioning.question_groups import AdoptGroups
from hub.meeting.registry import COMMANDS
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.rooms import AppointPresiding
from hub.meeting.sitting.session import Plan
from hub.meeting.speaking.floor import FloorGiven
from hub.meeting.state.vote_state import Vote
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.desk_counts import waits_for_figures
from hub.meeting.votes.hands import ConfirmCount, EnterPaper
from hub.meeting.votes.votes import frozen_of
from tests.chair_console.gold.forms import counted, filled_in
from tests.chair_console.gold.key import GoldKey, Json
from tests.hub.meeting.sentences import Sitting85

BY_NAME = {command.__name__: command for command in COMMANDS}
STAFF = OFFICE, SECOND_PERSON = "office-1", "office-2"
MOST_PRESSES = 1500


class Walk(Sitting85):
    """`advised` holds every command that a gold key stood for, `gone` who has left the hall."""

    def __init__(self, plan: Plan, key: GoldKey, chance: Random) -> None:
        staff = (Person(id=one, name=one, roles=(Role.SECRETARY,)) for one in STAFF)
        super().__init__(replace(plan, people=(*plan.people, *staff)))
        self.key, self.chance, self.chair = key, chance, plan.presiding or ""
        self.delegates = tuple(one.id for one in plan.people if one.mandate)
        self.advised: list[Command] = []
        self.gone: set[str] = set()
        self.led: list[str] = []

    def with_leaders(self) -> Walk:
        """Let every group have somebody at a desk of its own."""
        self.led = [key for key, room in self.meeting.rooms.items() if room.kind == "group"]
        for room, leader in zip(self.led, self.delegates[5:], strict=False):
            self.ask(OFFICE, AppointPresiding(room=room, to=leader))
        return self

    def to_the_end(
        self, detour: Callable[[Walk], None] = lambda _: None, most: int = MOST_PRESSES
    ) -> Walk:
        for _ in range(most):
            if self.meeting.session.stage is Stage.CLOSED:
                return self
            with suppress(UserError):  # what people try beside the gold key may be untimely
                detour(self.after(3))
            self.after(3)._others_do_their_part()
            if not self.press(HALL):
                assert self.gone, f"no way on: {self.key.says(self.meeting, HALL, self.now)}"
                self.come_back()
        raise AssertionError(f"it goes in circles: {self.advised[-12:]}")

    def press(self, room: str) -> bool:
        """Press a room's gold key, and say whether it did anything."""
        act = self.key.says(self.meeting, room, self.now)
        if "does" not in act or act["mode"] == "locked":
            return False
        # What follows from a rating may wait for the next session; nothing else may be left.
        assert {one["state"][0] for one in act["left"]} <= {"desk.left.follows"}, act["left"]
        if "end_groups" in act["act"] and any([self.press(one) for one in self.led]):  # noqa: C419
            return True
        self.advised.append(self._command(act["does"], room))
        events = self.ask(self.meeting.rooms[room].presiding or "", self.advised[-1])
        assert not {one.person for one in events if isinstance(one, FloorGiven)} & self.gone
        return True

    def _command(self, does: Json, room: str) -> Command:
        if "open" in does:
            return filled_in(does["open"], self.meeting, room)
        return msgspec.convert({**does["command"], "room": room}, BY_NAME[does["command"]["do"]])

    def attend(self, people: tuple[str, ...], kind: AttendanceKind) -> None:
        sitting = self.meeting.sitting or next(iter(self.meeting.sittings))
        self.ask(OFFICE, RecordAttendance(sitting=sitting, people=people, kind=kind))

    def come_back(self) -> None:
        self.attend(tuple(sorted(self.gone)), AttendanceKind.PRESENT)
        self.gone = set()

    def _others_do_their_part(self) -> None:
        meeting = self.meeting
        if meeting.sitting and not meeting.attendance.get(meeting.sitting):
            self.gone = {one for one in self.delegates if meeting.people[one].room == HALL}
            self.come_back()
            groups = tuple(meeting.questioning.groups)
            if groups and len(self.meeting.attendance) == 1:
                self.ask(self.chair, AdoptGroups(groups=groups, decision="Nhất trí"))
        vote = meeting.votes.get(meeting.rooms[HALL].vote or "")
        if vote and _waits_for_people(vote):
            with suppress(UserError):  # it may be halted
                self._vote(vote)

    def _vote(self, vote: Vote) -> None:
        roll = list(frozen_of(vote).roll)
        if vote.sheet:
            figures = counted(vote, self.chance)
            self.given((OFFICE, figures), (SECOND_PERSON, figures))
        elif vote.form is Form.PAPER:
            all_of = dict.fromkeys(("issued", "returned", "in_favour"), len(roll))
            paper = {"vote": vote.id, "invalid": 0, "against": 0, "abstain": 0, **all_of}
            self.ask(OFFICE, msgspec.convert(paper, EnterPaper))
            entry = self.meeting.votes[vote.id].entry
            self.ask(SECOND_PERSON, ConfirmCount(vote=vote.id, entry=entry.id if entry else ""))
        else:
            for person in roll[: frozen_of(vote).needed - (self.chance.random() < 0.1)]:
                self.ask(person, CastBallot(vote=vote.id, choice=Choice.FOR))


def _waits_for_people(vote: Vote) -> bool:
    begun = vote.ballots or vote.sheet_entries
    return not begun and (vote.stage is VoteStage.OPEN or waits_for_figures(vote))
