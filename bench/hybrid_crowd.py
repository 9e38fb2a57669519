"""People far away, who send and receive what their pages do and decode nothing."""

import asyncio
import time
from collections import Counter, deque
from collections.abc import Callable, Coroutine
from contextlib import AsyncExitStack
from itertools import batched
from typing import TYPE_CHECKING, NamedTuple

from hub.auth.service import Door
from hub.meeting.agenda.agenda import StartItem
from hub.meeting.base import HALL
from hub.meeting.people import Party, Person, Role
from hub.meeting.sitting.attendance import CheckIn
from hub.meeting.sitting.session import OpenSitting
from hub.meeting.state.meeting import Room
from media.rtp.feedback import ReportBlock
from media.transport import rtcp, srtp
from media.transport.sdp import parse
from nghitruong.demo.afar.camera import Camera
from nghitruong.demo.afar.connection import FEEDBACK, Connection
from nghitruong.demo.afar.reels import Reels
from nghitruong.demo.afar.screen import MediaScreen
from nghitruong.demo.cast import Scene
from nghitruong.demo.simulation import admit_command
from tests.hub.meeting.sentences import CHAIR, TECHNICIAN, people, plan
from tests.media.devices import until

if TYPE_CHECKING:
    from tests.hub.served import Told
    from tests.media.through_hub import Hall

PLACES = {"stage": 2, "voices": 4, "faces": 5, "screen": 1}  # as the page at home asks
SITTING, TOGETHER, KEPT_VOICE = "B1", 8, 1000


class Place(NamedTuple):
    """Who sits at a device, for whom it sends, and the delegate who speaks through it."""

    person: str
    party: Party
    scene: Scene
    delegate: str


THE_HALL = Place(TECHNICIAN, Party(room=HALL), "hall", "A2")


def far_places(homes: int, rooms: int) -> list[Place]:
    """Return so many delegates at home, and so many rooms with an operator and a delegate."""
    return [Place(f"H{n}", Party(person=f"H{n}"), "home", f"H{n}") for n in range(homes)] + [
        Place(f"R{n}", Party(room=f"room{n}"), "room", f"D{n}") for n in range(rooms)
    ]


async def convene(hall: Hall, places: list[Place]) -> None:
    """Start a hub in a discussion, with the presidium in the hall and everybody else let in."""
    council = [entry for entry in people() if entry.room == HALL and _leads(entry)]
    rooms = {HALL: Room(id=HALL, name="Hội trường")}
    for person, party, _, delegate in places:
        room = party.room or "home"
        rooms[room] = Room(id=room, name=room, kind="remote", joins=HALL)
        roles = {person: Role.ROOM_OPERATOR} | {delegate: Role.DELEGATE}
        council += [
            Person(id=who, name=f"Lê Văn {who}", roles=(role,), mandate=who == delegate, room=room)
            for who, role in roles.items()
        ]
    script: list[tuple[str, Told]] = [(CHAIR, OpenSitting(sitting=SITTING))]
    script += [(entry.id, CheckIn(sitting=SITTING)) for entry in council if entry.mandate]
    script += [(CHAIR, StartItem(item="2"))]
    script += [(CHAIR, admit_command(place.party)) for place in places]
    await hall.opens(plan(people=tuple(council), rooms=tuple(rooms.values())), *script)


def _leads(person: Person) -> bool:
    return bool({Role.PRESIDIUM, Role.SECRETARY, Role.TECHNICIAN} & set(person.roles))


class Listener(Connection):
    """Counts what comes by its numbers, and keeps the stage's voice with when it came."""

    def __init__(self, offer: str) -> None:
        super().__init__()
        self.packets = Counter[int]()
        self.octets = self.lost = 0
        self.voice: deque[tuple[float, bytes]] = deque(maxlen=KEPT_VOICE)
        self._picture, self._voice = (section.ssrcs[0] for section in parse(offer).sections[:2])
        self._last: dict[int, int] = {}

    @property
    def stage(self) -> tuple[int, int]:
        """How many packets have come of the speaker's picture, and of their voice."""
        return self.packets[self._picture], self.packets[self._voice]

    def take(self, keys: srtp.SrtpSession, data: bytes) -> None:
        if data[1] in FEEDBACK:
            return
        ssrc, number = int.from_bytes(data[8:12]), data[2] << 8 | data[3]
        self.packets[ssrc] += 1
        self.octets += len(data)
        self.lost += (number - self._last.get(ssrc, number - 1) - 1) & 0xFFFF
        self._last[ssrc] = number
        if ssrc == self._voice and (opened := keys.unprotect(data)):
            self.voice.append((time.monotonic(), opened[-2:]))

    async def attend(self) -> None:
        """Knock and report every second, as a browser does."""
        while True:
            await asyncio.sleep(1)
            self.stay()
            arrived = (
                ReportBlock(ssrc=ssrc, fraction_lost=0, lost=0, highest=last)
                for ssrc, last in self._last.items()
            )
            self.report(rtcp.receiver_report(self.ssrc(0), arrived))


class Attendee:
    """One place's page: a socket, a connection that sends and one that receives."""

    screen: MediaScreen
    camera: Camera
    listener: Listener

    def __init__(self, hall: Hall, place: Place, reels: Reels) -> None:
        self.place, self._hub, self._reels = place, hall.hub, reels
        self._cookies = hall.hub.cookies(place.person, Door.DESK if place.party.room else Door.SEAT)
        self._open = AsyncExitStack()

    async def come(self) -> None:
        """Open the page; the hall's own only sends, as the technician's desk does."""
        kind = "desk" if self.place == THE_HALL else "tablet"
        screen = self._hub.screen_of(MediaScreen, self._cookies, kind)
        self.screen = await self._open.enter_async_context(screen)
        self.camera = Camera(screen, self.place.party, self._reels)
        sending = self._start(self.camera.send())
        await until(lambda: self.camera.player or sending.done())
        if sending.done():
            raise ConnectionError(self.place.person) from sending.exception()
        if self.place != THE_HALL:
            await self._listen()

    async def leave(self) -> None:
        await self._open.aclose()

    async def _listen(self) -> None:
        offer = await self.screen.says("subscribe", **PLACES)
        self.listener = Listener(offer)
        self._open.push_async_callback(self.listener.bye)
        await self.screen.says("answer", sdp=self.listener.answer(offer))
        await self.listener.connect(offer)
        self._start(self.listener.attend())

    def _start(self, work: Coroutine[None, None, None]) -> asyncio.Task[None]:
        task = asyncio.create_task(work)
        self._open.push_async_callback(asyncio.wait, [task])
        self._open.callback(task.cancel)
        return task


async def gather(
    stack: AsyncExitStack, hall: Hall, places: list[Place], reels: Callable[[Scene], Reels]
) -> list[Attendee]:
    """Connect the hall's camera and these places until the stack is closed; return the places'."""
    # Encoding and signing in take long enough for an open socket to miss its pings.
    crowd = await asyncio.to_thread(
        lambda: [Attendee(hall, place, reels(place.scene)) for place in (THE_HALL, *places)]
    )
    stack.push_async_callback(lambda: asyncio.gather(*(entry.leave() for entry in crowd)))
    for group in batched(crowd, TOGETHER, strict=False):
        await asyncio.gather(*(entry.come() for entry in group))
    return crowd[1:]


async def all_follow(crowd: list[Attendee], speaker: Party) -> None:
    """Wait until everybody else is shown this speaker, and gets picture and voice in that place."""
    others = [entry for entry in crowd if entry.place.party != speaker]

    def shown(one: Attendee) -> bool:
        return speaker.key in one.screen.told.get("slots", {}).get("stage", ())

    await until(lambda: all(map(shown, others)))
    before = [(other.listener, *other.listener.stage) for other in others]
    await until(
        lambda: all(
            entry.stage[0] > seen and entry.stage[1] > heard for entry, seen, heard in before
        )
    )
