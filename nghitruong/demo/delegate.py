"""A simulated delegate: looks at a tablet's parts and, after a while, acts as people do."""

import asyncio
import random
from collections.abc import Iterator
from typing import Any

from hub.meeting.base import Command
from hub.meeting.kinds import AttendanceKind, Choice
from hub.meeting.personnel.sheet_ballots import DropSheet
from hub.meeting.questioning.question_requests import RegisterQuestion
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.speaking.speakers import AskToSpeak
from hub.meeting.verifiable.encrypted_ballots import DropEncryptedBallot
from hub.meeting.votes.ballots import CastBallot
from hub.meeting.votes.room_hands import ReportHands
from hub.meeting.votes.secret_ballots import DropSecretBallot
from hub.meeting.votes.vote_start import ReadyToVote
from nghitruong.demo.box.voter import Voter
from nghitruong.demo.orders import GUIDED_SECONDS
from nghitruong.demo.screen import Refusal, SocketScreen, Unanswered

WEIGHTS = (86, 8, 6)
LEVELS = (62, 30, 8)  # how a hundred rate somebody
FORGETFUL = 0.03  # of a hundred present, three press nothing
TALKATIVE = 0.04
MOST_WAITING = 5
DISCUSSIONS = frozenset({"plenary_discussion", "questioning", "draft_resolution", "vote"})
SEEN_AGAIN_SECONDS = 20.0

Parts = dict[str, dict[str, Any]]
Wish = tuple[str, float, "Command"]  # what it is about (wished once), after how long, the command


class SimulatedDelegate:
    """One person's habits; `wishes` tells what they would do about what their tablet shows."""

    def __init__(self, person: str, chance: random.Random) -> None:
        self.person = person
        self._chance = chance
        self.voter = Voter()
        self._made: DropEncryptedBallot | None = None
        self._done: set[str] = set()

    async def live(self, screen: SocketScreen) -> None:
        """Act on what the tablet shows until its connection ends."""
        while not screen.closed.is_set():
            for about, delay, command in list(self.wishes(screen.parts)):
                self._done.add(about)
                await asyncio.sleep(delay)  # people take their time
                await self._act(screen, about, command)
            await screen.change(SEEN_AGAIN_SECONDS)

    async def _act(self, screen: SocketScreen, about: str, command: Command) -> None:
        """Do it if it still makes sense: meanwhile somebody may have closed the vote."""
        self._done.discard(about)
        if not any(wish[0] == about for wish in self.wishes(screen.parts)):
            return
        self._done.add(about)
        try:
            await screen.ask(command)
        except Refusal, Unanswered:
            return  # a person would see why, and let it be

    def wishes(self, parts: Parts) -> Iterator[Wish]:
        """Yield what this delegate wants to do now, each thing once."""
        if not parts.get("session", {}).get("simulation"):
            return
        for wish in self._candidates(parts):
            if wish is not None and wish[0] not in self._done:
                yield wish

    def _candidates(self, parts: Parts) -> tuple[Wish | None, ...]:
        return self._arrive(parts), self._ready(parts), self._vote(parts), self._speak(parts)

    def _arrive(self, parts: Parts) -> Wish | None:
        sitting = parts.get("attendance", {}).get("sitting")
        if sitting is None or "attendance" in parts["own"]:
            return None
        # Before its day the hub refuses, so ask once more when the session has opened.
        stage = parts["session"].get("stage")
        return f"arrive:{sitting}:{stage}", self._chance.uniform(1, 9), CheckIn(sitting=sitting)

    def _ready(self, parts: Parts) -> Wish | None:
        vote = parts.get("vote", {})
        if vote.get("stage") != "prepared" or not parts["own"]["entitled"]:
            return None
        if vote.get("seconds") == GUIDED_SECONDS:  # it opens at once; this would delay the ballot
            return None
        return f"ready:{vote['id']}", self._chance.uniform(0.4, 5), ReadyToVote(vote=vote["id"])

    def _vote(self, parts: Parts) -> Wish | None:
        vote, own = parts.get("vote", {}), parts["own"]
        if vote.get("stage") != "open" or not own["entitled"] or vote.get("interrupted_at"):
            return None
        if own.get("ballot", {}).get("vote") == vote["id"]:
            return None
        about = f"vote:{vote['id']}"
        if about not in self._done and self._chance.random() < FORGETFUL:
            self._done.add(about)
            return None
        ballot = self._encrypted(parts) if vote.get("verifiable") else self._ballot(vote)
        return None if ballot is None else (about, self._hesitation(vote["seconds"]), ballot)

    def _encrypted(self, parts: Parts) -> Command | None:
        """Return the one ballot that this tablet makes for a verifiable vote, if it got one."""
        vote, box = parts["vote"], parts["box"].get("vote", {})
        if box.get("vote") != vote["id"] or not self.voter.secret(box["manifest"]):
            return None
        if self._made is None or self._made.vote != vote["id"]:
            pressed = self._marks(vote["sheet"]) if "sheet" in vote else self._choice()
            self._made = self.voter.drop(vote["id"], box["manifest"], pressed)
        return self._made

    def _choice(self) -> Choice:
        return self._chance.choices(list(Choice), WEIGHTS)[0]

    def _ballot(self, vote: dict[str, Any]) -> Command:
        if "sheet" in vote:
            return DropSheet(vote=vote["id"], marks=self._marks(vote["sheet"]))
        choice = self._choice()
        if vote["form"] == "secret":
            return DropSecretBallot(vote=vote["id"], choice=choice)
        return CastBallot(vote=vote["id"], choice=choice)

    def _marks(self, sheet: dict[str, Any]) -> str:
        """Return what somebody marks at each line; for a post no more than it has seats."""
        letters, lines = sheet["letters"], sheet["lines"]
        if "parts" not in sheet:
            return "".join(self._chance.choices(letters, LEVELS[: len(letters)])[0] for _ in lines)
        chosen: set[int] = set()
        for part in sheet["parts"]:
            rows = [row for row, line in enumerate(lines) if line.get("part") == part["id"]]
            chosen.update(self._chance.sample(rows, min(part["seats"], len(rows))))
        yes, no = letters
        return "".join(yes if row in chosen else no for row in range(len(lines)))

    def _hesitation(self, seconds: int) -> float:
        return min(self._chance.lognormvariate(1.1, 0.6), seconds * 0.8)

    def _speak(self, parts: Parts) -> Wish | None:
        floor, agenda = parts.get("floor", {}), parts.get("agenda", {})
        item = agenda.get("items", {}).get(agenda.get("under_way"), {})
        if not floor.get("registration") or item.get("kind") not in DISCUSSIONS:
            return None
        attends = parts["own"].get("attendance", {}).get("kind", "")
        if attends.startswith("absent"):
            return None
        about = f"speak:{item['id']}"
        if "request" in parts["own"] or floor["waiting"] >= MOST_WAITING or about in self._done:
            return None
        # The hall hears a remote speaker only through a display, which the visitor may not have.
        if attends == AttendanceKind.ONLINE or self._chance.random() > TALKATIVE:
            self._done.add(about)  # nothing to say on this item
            return None
        questioned = "respondent" in parts.get("questioning", {})
        command = RegisterQuestion() if questioned else AskToSpeak()
        return about, self._chance.uniform(4, 60), command


class SimulatedOperator(SimulatedDelegate):
    """Looks after a remote room, and has no seat: only counts the hands raised there."""

    def _candidates(self, parts: Parts) -> tuple[Wish | None, ...]:
        vote, own = parts.get("vote", {}), parts["own"]
        asked = vote.get("form") == "hands" and vote.get("stage") == "open"
        if not asked or "hands_due" not in own or "hands" in own:
            return ()
        raised = self._chance.choices(range(len(WEIGHTS)), WEIGHTS, k=own["hands_due"])
        in_favour, against, abstain = map(raised.count, range(len(WEIGHTS)))
        report = ReportHands(vote=vote["id"], in_favour=in_favour, against=against, abstain=abstain)
        return ((f"hands:{vote['id']}", self._chance.uniform(3, 6), report),)
