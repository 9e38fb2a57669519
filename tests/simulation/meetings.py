"""Holds one sitting over the live socket: the usual course, and a crowd's whims in between."""

import json
import random
from collections import Counter
from contextlib import ExitStack
from secrets import token_hex
from typing import Self

import msgspec
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import ClientConnection, connect

from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import HUB_ACTOR, SECOND, Command
from hub.meeting.kinds import AttendanceKind, Choice, Form, ItemStage, Stage, VoteStage
from hub.meeting.people import Role
from hub.meeting.sitting.attendance import RecordAttendance
from hub.meeting.sitting.notes import WriteNote
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.sitting.sittings import CloseSession, CloseSitting
from hub.meeting.state.host_state import NoteKind
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import A_MOTION, THE_DRAFT
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.vote_end import CloseVote
from hub.meeting.votes.vote_results import AnnulVote, DeclareResult
from hub.meeting.votes.vote_start import OpenVote, PrepareVote
from tests.hub.meeting.anybody import Crowd, undecided
from tests.pace import PATIENCE
from tests.simulation.council import Council
from tests.simulation.marks import text_mark
from tests.simulation.steps import Step
from tests.simulation.values import BODIES, SENTENCES

ITEMS, WHIMS = 3, 4  # in one sitting, and after each item
PAUSES = 0.3  # the share of sittings that go on in a later step


def due_meetings(council: Council) -> list[int]:
    """Return the meetings whose day has come, and that are not over."""
    return [
        number
        for number, outline in sorted(council.server.schedule.outlines.items())
        if outline.session.stage is not Stage.CLOSED
        and outline.session.starts[:10] <= str(council.clock.today)
    ]


class Sitting:
    def __init__(self, council: Council, step: Step, chance: random.Random) -> None:
        self._council, self._step, self._chance = council, step, chance
        self._stack = ExitStack()
        self._sockets: dict[tuple[str, Door], ClientConnection] = {}
        self._crowd = Crowd(chance, Counter())
        self.refusal = ""  # why the last command was not recorded

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_) -> None:
        self._stack.close()

    @property
    def meeting(self) -> Meeting:
        return self._council.server.meeting(self._step.session)

    def hold(self) -> None:
        with self:
            if sitting := self.open():
                planned = [
                    it for it in self.meeting.items.values() if it.stage is ItemStage.PLANNED
                ]
                self._chance.shuffle(planned)
                for item in sorted(planned, key=lambda it: not it.resolution)[:ITEMS]:
                    self._take_up(item.id)
                if self._chance.random() < PAUSES and self._hand_out_paper():
                    return
                for vote in undecided(self.meeting):
                    self.lead(AnnulVote(vote=vote, reason="Hết giờ"))
                self.lead(CloseSitting(sitting=sitting))
            waiting = [it for it in self.meeting.sittings.values() if it.stage is Stage.PLANNED]
            if not waiting or self._chance.random() < 0.1:
                self.lead(CloseSession())

    def open(self) -> str:
        meeting = self.meeting
        unfinished = (it.id for it in meeting.sittings.values() if it.stage is not Stage.CLOSED)
        if not (sitting := next(unfinished, "")):
            return ""
        members = tuple(id for id, person in meeting.people.items() if person.mandate)
        self.lead(RecordAttendance(sitting=sitting, people=members, kind=AttendanceKind.PRESENT))
        is_closed = self._chance.random() < 0.2
        if self.lead(OpenSitting(sitting=sitting, closed=is_closed)) and is_closed:
            self._council.secrets.hide_sitting(self._step.number)
        return sitting

    def _take_up(self, item: str) -> None:
        words = f"{self._chance.choice(SENTENCES)} {text_mark(self._step.number)}"
        self.lead(StartItem(item=item))
        if self.meeting.host:
            task = {"assignee": self._chance.choice(BODIES), "kind": NoteKind.CONCLUSION}
            self.lead(WriteNote(item=item, text=words, **task))
        if self.lead(PrepareVote(title=words, item=item, about=THE_DRAFT)):
            self.vote(list(self.meeting.votes)[-1])
        for _ in range(WHIMS):
            told = self._crowd.ask(self.meeting, max(self.meeting.at, self._council.clock.now))
            if told and told[0].actor != HUB_ACTOR:
                self.ask(told[0].actor, told[1])

    def _hand_out_paper(self) -> bool:
        """Open a vote on paper, whose count the office enters while the sitting goes on."""
        prepared = self.lead(PrepareVote(title=SENTENCES[-1], about=A_MOTION, form=Form.PAPER))
        return prepared and self.lead(OpenVote(vote=list(self.meeting.votes)[-1]))

    def vote(self, vote: str) -> None:
        if not self.lead(OpenVote(vote=vote)):
            return
        members = [id for id, person in self.meeting.people.items() if person.mandate]
        for member in members[: len(members) // 2 + 2]:
            choice = Choice.FOR if self._chance.random() < 0.99 else Choice.AGAINST
            self.ask(member, CastBallot(vote=vote, choice=choice))
        self.lead(CloseVote(vote=vote))
        self.lead(DeclareResult(vote=vote))
        if self.meeting.votes[vote].stage is VoteStage.DECLARED and self._chance.random() < 0.1:
            self.lead(AnnulVote(vote=vote, reason="Nhầm nội dung"))

    def lead(self, command: Command) -> bool:
        """Send a command as the first person who may."""
        meeting, present = self.meeting, self._council.people.present
        allowed = (id for id in meeting.people if meeting.roles_of(id, "hall") & command.allowed)
        return any(self.ask(id, command) for id in [id for id in allowed if id in present][:1])

    def ask(self, person: str, command: Command, *, at_seat: bool = False) -> bool:
        """Send a command, and return whether it was recorded."""
        if person not in self._council.people.present:
            return False
        self._council.clock.now += SECOND // 10
        is_own = at_seat or command.allowed <= {Role.DELEGATE, Role.INVITEE}
        key = person, Door.SEAT if is_own and not self._is_operator(person) else Door.DESK
        frame = {"say": "ask", "id": token_hex(16), "command": command}
        try:
            socket = self._sockets.get(key) or self._connect(*key)
            socket.send(msgspec.json.encode(frame).decode())
            while (answer := json.loads(socket.recv(PATIENCE))).get("id") != frame["id"]:
                pass
        except ConnectionClosed:  # this person has no such screen, or their rights have changed
            self._sockets.pop(key, None)
            return False
        self.refusal = answer.get("reason", "")
        return answer["say"] == "recorded"

    def _is_operator(self, person: str) -> bool:
        """Return whether somebody runs a remote room, on a tablet with a staff sign-in."""
        listed = self.meeting.people.get(person)
        return listed is not None and Role.ROOM_OPERATOR in listed.roles

    def _connect(self, person: str, door: Door) -> ClientConnection:
        ((name, token),) = self._council.people.sign_in(person, door).items()
        screen = "tablet" if door is Door.SEAT or self._is_operator(person) else "desk"
        origin = self._council.server.origin.replace("http", "ws", 1)
        socket = connect(
            f"{origin}/live?screen={screen}&session={self._step.session}",
            additional_headers={"cookie": f"{name}={token}"},
            max_size=None,
            max_queue=None,
            proxy=None,
        )
        self._sockets[person, door] = self._stack.enter_context(socket)
        return socket
