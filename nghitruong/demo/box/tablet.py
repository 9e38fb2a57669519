"""What a simulated tablet does for verifiable votes beside voting: its credential, and its key."""

import asyncio
from base64 import b64decode
from typing import Any

from hub.errors import UserError
from hub.meeting.base import Command
from hub.meeting.state.box_state import SealingFault
from hub.meeting.verifiable.encrypted_ballots import EnrolCredential
from hub.meeting.verifiable.key_ceremony import UNDER_WAY, RejectSealing, WipeKey
from nghitruong.demo.box.member import Member
from nghitruong.demo.box.voter import Voter
from nghitruong.demo.screen import Refusal, SocketScreen

LOOK_SECONDS = 5.0
# How long a person takes over each step, so that a visitor can follow it on the wall.
SECONDS = {"PledgeKey": 3.0, "ConfirmKey": 10.0, "TurnKey": 10.0}


class BoxTablet:
    """`pace` is how slow this person is beside the others."""

    def __init__(self, person: str, voter: Voter, session: int, pace: float) -> None:
        self._person, self._voter, self._pace = person, voter, pace
        self._address = f"/box/{session}"
        self._member: Member | None = None

    async def live(self, screen: SocketScreen) -> None:
        """Act on what the tablet shows until its connection ends."""
        while not screen.closed.is_set():
            try:
                if command := await self._next(screen):
                    await asyncio.sleep(self._pace * SECONDS.get(type(command).__name__, 0))
                    await self._ask(screen, command)
                else:
                    await screen.change(LOOK_SECONDS)
            except Refusal, UserError:  # others were quicker, or there is no libsodium
                await asyncio.sleep(LOOK_SECONDS)

    @staticmethod
    async def _ask(screen: SocketScreen, command: Command) -> None:
        """Ask, and wait until it shows: else it would be done twice."""
        number = (await screen.ask(command))["number"]
        part = "own" if isinstance(command, EnrolCredential) else "box"
        await screen.until(lambda _: screen.numbers[part] >= number)

    async def _next(self, screen: SocketScreen) -> Command | None:
        box, own = screen.parts.get("box"), screen.parts["own"]
        if not box or not screen.parts["session"].get("simulation"):
            return None
        ours = screen.welcome["latest"] and not screen.superseded  # else a visitor has the seat
        present = own["entitled"] or self._person in box["keyless"]
        if ours and box["enrolling"] and present and own.get("credential") != self._voter.label:
            return self._voter.enrol()
        sealing = box.get("sealing", {})
        if self._person not in sealing.get("members", ()):
            return None
        mine = sealing["members"][self._person]
        if self._member and self._member.pledged == mine.get("pledge"):
            return await self._with_key(screen, self._member, box)
        return self._without_key(sealing) if ours else None

    def _without_key(self, sealing: dict[str, Any]) -> Command | None:
        """Make a key, or say that it went with an earlier run of the demonstration."""
        mine, stage = sealing["members"][self._person], sealing["stage"]
        if stage == "pledging" and "pledge" not in mine:
            self._member = Member(self._person, sealing)
            return self._member.pledge()
        if stage in UNDER_WAY:
            return RejectSealing(sealing=sealing["id"], fault=SealingFault.DEVICE)
        return WipeKey(sealing=sealing["id"]) if stage == "sealed" and not mine["wiped"] else None

    async def _with_key(
        self, screen: SocketScreen, member: Member, box: dict[str, Any]
    ) -> Command | None:
        sealing, vote = box["sealing"], box.get("vote", {})
        mine, stage = sealing["members"][self._person], sealing["stage"]
        if stage == "dealing" and "dealing" not in mine:
            return member.deal(sealing)
        if stage == "confirming" and not mine["confirmed"]:
            envelopes = await screen.fetch(f"{self._address}/envelopes/{sealing['id']}")
            return member.confirm(sealing, envelopes)
        if stage == "discharged" and not mine["wiped"]:
            return WipeKey(sealing=sealing["id"])
        if vote.get("wait") == "keys" and vote["missing"] and self._person not in vote["turned"]:
            sent = await screen.fetch(f"{self._address}/ballots/{vote['election']}")
            ballots = map(b64decode, sent)
            return await asyncio.to_thread(member.turn, vote["vote"], vote["manifest"], ballots)
        return None
