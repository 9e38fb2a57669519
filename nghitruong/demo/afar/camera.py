"""A made-up camera at a screen: sends, opens its microphone when called, yields to a real one."""

import asyncio
import secrets
from collections.abc import Callable
from contextlib import suppress

from hub.meeting.base import HALL
from hub.meeting.people import Party
from hub.sound_frames import Capture, MicrophoneState
from media.transport.sdp import kind_of
from nghitruong.demo.afar.player import TRACKS, Player
from nghitruong.demo.afar.reels import Reels
from nghitruong.demo.afar.screen import MediaRejected, MediaScreen
from nghitruong.demo.screen import Unanswered

LOOK_SECONDS = 1.0
GRACE_SECONDS = 8.0  # a real camera's page may only be loading anew


class Camera:
    """Sends for one party; `player` is there while it does."""

    def __init__(self, screen: MediaScreen, party: Party, reels: Reels) -> None:
        self.player: Player | None = None
        self._screen, self._party, self._reels = screen, party, reels
        self._microphone: MicrophoneState = "left"
        self._tab = ""

    async def live(self) -> None:
        """Send whenever the simulation is on and nobody real does, until the socket closes."""
        while not self._screen.closed.is_set():
            if not self._simulated():
                await self._capture("left")
            elif self._taken():
                await self._give_way()
            else:
                with suppress(MediaRejected, Unanswered, OSError):  # tried again, as a page does
                    await self.send(self._simulated)
                if self._parted() == "replaced":
                    await self._give_way()
            await asyncio.sleep(LOOK_SECONDS)

    async def send(self, wanted: Callable[[], bool] = lambda: True) -> None:
        """Connect, and send while it is wanted and the connection lasts."""
        player, self._tab = Player(self._reels), secrets.token_hex(16)
        try:
            answer = await self._screen.says(
                "publish",
                tab=self._tab,
                tracks=dict(enumerate(TRACKS)),
                sdp=player.offer([kind_of(track) for track in TRACKS]),
                place=bool(self._party.room),
            )
            self.player = await player.connect(answer)
            await self._play(player, wanted)
        finally:
            self.player = None
            await player.bye()

    async def _play(self, player: Player, wanted: Callable[[], bool]) -> None:
        screen, playing = self._screen, asyncio.create_task(player.play())
        try:
            while wanted() and not (self._parted() or screen.closed.is_set()):
                player.speaks = self._has_floor()
                player.large = screen.told.get("staged", {}).get("large", False)
                await self._capture("open" if player.speaks else "closed")
                await screen.change(LOOK_SECONDS)
        finally:
            playing.cancel()

    async def _capture(self, microphone: MicrophoneState) -> None:
        if microphone != self._microphone and self._party.room != HALL:
            self._microphone = microphone
            await self._screen.tell(Capture(microphone, ready=bool(self._party.room)))

    async def _give_way(self) -> None:
        """Wait until the real camera has been away for a while, or the simulation is off.

        Only the hall's screen is told who sends; the others wait for the switch.
        """
        await self._capture("left")
        away = 0.0
        while away < GRACE_SECONDS and self._simulated():
            await asyncio.sleep(LOOK_SECONDS)
            away = away + LOOK_SECONDS if "link" in self._screen.told and not self._taken() else 0

    def _taken(self) -> bool:
        return self._party.key in self._screen.told.get("link", {}).get("connected", ())

    def _simulated(self) -> bool:
        session = self._screen.parts.get("session", {})
        return bool(session.get("simulation")) and not self._screen.closed.is_set()

    def _parted(self) -> str:
        parted = self._screen.told.get("parted", {})
        return str(parted["why"]) if parted.get("tab") == self._tab else ""

    def _has_floor(self) -> bool:
        parts, party = self._screen.parts, self._party
        floor = parts.get("floor", {})
        speaker = floor.get("speech", {}).get("person")
        if speaker is None or speaker not in floor["microphones"]["open"]:
            return False
        room = parts.get("attendance", {}).get("people", {}).get(speaker, {}).get("room", HALL)
        return bool(speaker == party.person or room == party.room)
