"""One screen's media connections, and the source shown in each of its slots."""

import asyncio
from collections.abc import Callable, Container, Coroutine
from typing import TYPE_CHECKING, Any, Protocol

from hub import media_frames as say
from hub.app.connection_check import ConnectionCheck, Reachability
from hub.app.slots import (
    ForwardingState,
    SlotAssignment,
    SlotCounts,
    Subscription,
    assign_lobby_slots,
    assign_slots,
)
from hub.errors import UserError
from hub.frames import FromHub, FromScreen
from hub.meeting.base import HALL, CommandContext
from hub.meeting.conditions import business_room
from hub.meeting.media.admission import ADMITTING
from hub.meeting.media.gates import LOBBY, Track
from hub.meeting.media.reception import hears, is_wanted_large, receiver, sender
from hub.meeting.media.stage import shares_screen
from hub.meeting.people import Party
from hub.meeting.state.meeting import Meeting
from hub.meeting.step import roles_in_force
from hub.meeting.viewers import DESK
from hub.screens import Screen
from media.control import messages
from media.control.messages import Request
from media.engines.interface import PublishRequest, RequestError, SubscribeRequest
from media.rtp.token_bucket import TokenBucket

if TYPE_CHECKING:
    from hub.app.audio_monitor import AudioMonitor
    from hub.app.lobby import LobbyTracker

SENDS: say.Direction = "sends"
RECEIVES: say.Direction = "receives"
# Per second, and in a burst. Each SDP costs the media process some work.
REQUESTS_PER_SECOND = 5
REQUEST_BURST = 30


class MediaContext(Protocol):
    """The interface through which a participant reaches its meeting's media."""

    name: str  # of the meeting, as the media process knows it
    hearing: AudioMonitor
    lobby: LobbyTracker
    reachability: Reachability

    async def request(self, question: Callable[[int], Request]) -> str:
        """Send a request to the media process. Raise `RequestError` if it is rejected."""

    def start(self, work: Coroutine[Any, Any, None]) -> None:
        """Run a coroutine in the background."""

    @property
    def meeting(self) -> Meeting: ...

    @property
    def around(self) -> ForwardingState: ...


class Participant:
    """A screen that sends or receives media."""

    def __init__(
        self,
        screen: Screen,
        get_context: Callable[[], CommandContext],
        media: MediaContext,
        send: Callable[[FromHub], None],
    ) -> None:
        self.screen = screen
        self.send = send
        self.sends: dict[str, tuple[Party, bool]] = {}  # by connection; True if sent for a room
        self.receives = ""
        self.replaced = False  # another device has taken over what this one sent
        self.check = ConnectionCheck(screen.address, media.reachability, send)
        self._get_context = get_context
        self._media = media
        self._busy: set[say.Direction] = set()
        self._rate_limit = TokenBucket(REQUESTS_PER_SECOND, REQUEST_BURST)
        self._requested: set[str] = set()  # connections with a request in flight
        self._established: set[str] = set()  # those that have been joined already
        self._subscription = Subscription(Party(), SlotCounts(), heard=False, tab="")
        self._ready = False
        self._shown: tuple[tuple[Party, Track] | None, ...] = ()
        self._last_slots: FromHub | None = None
        self._staged: dict[str, say.Staged] = {}  # the last frame sent for each connection

    def handle_frame(self, frame: FromScreen) -> None:
        """Handle a frame. Requests are answered in the background, one at a time."""
        match frame:
            case say.Publish():
                self._run_once(frame.id, SENDS, self._publish(frame))
            case say.Subscribe():
                self._run_once(frame.id, RECEIVES, self._subscribe(frame))
            case say.Answer():
                self._run_once(frame.id, RECEIVES, self._on_answered(frame))
            case say.Look():
                self._subscription = self._subscription._replace(
                    faces=tuple(map(Party.of, frame.faces))
                )
                self.follow()
            case say.Spare():
                self._subscription = self._subscription._replace(spares=frame.spares)
                self.follow()
            case say.HangUp():
                self._media.start(self._hang_up(frame))
            case say.Saw() if self.admits:
                self._media.lobby.mark_seen(self.screen.person, frame)
            case _:
                self._media.hearing.handle_frame(self, frame)

    def _connection(self, party: Party, tab: str, direction: say.Direction) -> str:
        """Build a connection's name. The hub sets the party, and the screen only the tab."""
        return f"{self._media.name}/{party.key}/{tab}/{direction}"

    @property
    def connections(self) -> tuple[str, ...]:
        return tuple(connection for connection in (*self.sends, self.receives) if connection)

    @property
    def admits(self) -> bool:
        """Whether this is the desk of somebody who may let people in."""
        at_desk = self.screen.viewer in DESK
        return at_desk and bool(
            ADMITTING & roles_in_force(self._media.meeting, self._get_context(), HALL)
        )

    def compare(self, connected: Container[str]) -> None:
        """Drop the connections that the media process no longer has."""
        for connection in self.connections:
            if connection not in connected:
                self.on_closed(connection, "lost")

    def on_connected(self, connection: str) -> None:
        """Record an established connection, or disown one that another screen took over."""
        established = connection in self._established
        if connection in self._requested or (connection in self.connections and not established):
            self._established.add(connection)
            self.check.on_connected(connection)
        elif established:
            self._forget(connection)

    def _forget(self, connection: str) -> None:
        self._established.discard(connection)
        self.sends.pop(connection, None)
        if connection == self.receives:
            self.receives = ""
            self._ready = False

    def on_closed(self, connection: str, reason: str) -> None:
        """Record a closed connection and notify the screen."""
        self.check.cancel(connection)
        self._established.discard(connection)
        if connection == self.receives:
            self.receives = ""
            self._ready = False
            self.send(say.Parted(tab=self._subscription.tab, direction=RECEIVES, why=reason))
        elif self.sends.pop(connection, None):
            self.replaced = reason == "replaced" and not self.sends
            self._staged.pop(connection, None)
            self.send(say.Parted(tab=_tab(connection), direction=SENDS, why=reason))

    def follow(self) -> None:
        """Bring what is sent and shown in line with the meeting."""
        for connection, (party, place) in list(self.sends.items()):
            if self.sender(place=place) == party:
                self._send_staged(connection, party)
            else:
                self._media.start(self._disconnect(connection))
        if self._ready:
            self._media.start(self._update_slots())

    # Requests from the screen.

    def _run_once(
        self, request_id: str, direction: say.Direction, work: Coroutine[Any, Any, None]
    ) -> None:
        """Run one request at a time in each direction, within the rate limit."""
        if direction in self._busy or not self._rate_limit.take(asyncio.get_running_loop().time()):
            work.close()
            self.send(say.Turned(id=request_id, reason="busy"))
            return
        self._busy.add(direction)
        self._media.start(self._run_and_answer(request_id, direction, work))

    async def _run_and_answer(
        self, request_id: str, direction: say.Direction, work: Coroutine[Any, Any, None]
    ) -> None:
        try:
            await work
        except RequestError as error:
            self.send(say.Turned(id=request_id, reason=error.reason))
        except UserError as error:
            self.send(say.Turned(id=request_id, reason=error.reason))
        finally:
            self._busy.discard(direction)

    async def _publish(self, frame: say.Publish) -> None:
        party = self.sender(place=frame.place)
        if party is None:
            raise RequestError("not_afar")
        connection = self._connection(party, frame.tab, SENDS)
        publishing = PublishRequest(
            meeting=self._media.name,
            connection=connection,
            party=party,
            tracks=frame.tracks,
            offer=frame.sdp,
        )
        answer = await self._request_connection(
            connection, lambda number: messages.Publish(number, publishing)
        )
        self.sends[connection] = (party, frame.place)
        self.replaced = False
        self.send(say.Described(id=frame.id, sdp=answer))
        self._staged.pop(connection, None)  # a page that publishes again has lost this state
        self._send_staged(connection, party)

    async def _subscribe(self, frame: say.Subscribe) -> None:
        if frame.lobby and not self.admits:
            raise UserError("not_allowed")
        meeting = self._media.meeting
        screen = self.screen
        party = receiver(meeting, screen.person, screen.viewer, screen.room)
        places = SlotCounts(frame.stage, frame.voices, frame.faces, frame.screen)
        places = SlotCounts(faces=frame.faces, lobby=True) if frame.lobby else places
        heard = hears(meeting, party)
        self._subscription = self._subscription._replace(
            party=party, places=places, heard=heard, tab=frame.tab
        )
        self._ready = False
        self._shown = ()
        before = self.receives
        self.receives = self._connection(party, frame.tab, RECEIVES)
        if before not in ("", self.receives):  # a screen receives once
            await self._kick(before)
        subscribing = SubscribeRequest(
            meeting=self._media.name,
            connection=self.receives,
            party=party,
            room=LOBBY if frame.lobby else business_room(meeting, screen.room),
            slots=places.sections(heard=heard),
        )
        offer = await self._request_connection(
            self.receives, lambda number: messages.Subscribe(number, subscribing)
        )
        self.send(say.Described(id=frame.id, sdp=offer))

    async def _request_connection(self, connection: str, question: Callable[[int], Request]) -> str:
        self._requested.add(connection)
        try:
            sdp = await self._media.request(question)
        finally:
            self._requested.discard(connection)
        if connection not in self._established:
            self.check.expect(connection, sdp)
        return sdp

    async def _on_answered(self, frame: say.Answer) -> None:
        connection = self._connection(self._subscription.party, frame.tab, RECEIVES)
        await self._media.request(lambda number: messages.Answer(number, connection, frame.sdp))
        self.send(say.Described(id=frame.id))
        self._ready = True
        self._last_slots = None
        await self._update_slots()

    async def _hang_up(self, frame: say.HangUp) -> None:
        """Close the matching connections. The screen is notified once they have closed."""
        for connection in self.connections:
            if connection.endswith(f"/{frame.tab}/{frame.direction}"):
                await self._kick(connection)

    # Updates from the meeting.

    def sender(self, *, place: bool) -> Party | None:
        """Return as whom this screen may send, if it may."""
        meeting = self._media.meeting
        screen = self.screen
        roles = roles_in_force(meeting, self._get_context(), screen.room)
        try:
            return sender(meeting, screen.person, roles, screen.room, place=place)
        except UserError:
            return None

    def _send_staged(self, connection: str, party: Party) -> None:
        """Notify a sender when the tracks wanted from it change."""
        meeting = self._media.meeting
        room = self.screen.room
        large = is_wanted_large(meeting, room, party)
        screen = shares_screen(meeting, room) == party
        staged = say.Staged(_tab(connection), large=large, screen=screen)
        if self._staged.get(connection) != staged:
            self._staged[connection] = staged
            self.send(staged)

    async def _disconnect(self, connection: str) -> None:
        self.on_closed(connection, "not_in")
        await self._kick(connection)

    async def _kick(self, connection: str) -> None:
        self.check.cancel(connection)
        try:
            await self._media.request(lambda number: messages.Kick(number, connection))
        except RequestError:
            return  # it is already closed, or the media process is unreachable

    async def _update_slots(self) -> None:
        """Send each slot's source to the screen and the media process."""
        wanted, slots = self._assignment()
        if slots != self._last_slots:
            self._last_slots = slots
            self.send(slots)
        before = self._shown or (None,) * len(wanted)
        self._shown = wanted
        for place, (was, shown) in enumerate(zip(before, wanted, strict=True)):
            overtaken = self._shown and self._shown[place : place + 1] != (shown,)
            if was != shown and not overtaken:  # by a later update, while this one waited
                await self._switch_slot(place, shown)

    async def _switch_slot(self, place: int, shown: tuple[Party, Track] | None) -> None:
        party, track = shown or (None, Track.VOICE)
        connection = self.receives
        try:
            await self._media.request(
                lambda number: messages.Switch(number, connection, place, party, track)
            )
        except RequestError:
            self._shown = ()  # resend everything with the next update

    def _assignment(self) -> SlotAssignment:
        if self._subscription.places.lobby:
            return assign_lobby_slots(
                self._subscription, self._media.hearing.present if self.admits else ()
            )
        return assign_slots(
            self._media.meeting, self.screen, self._subscription, self._media.around
        )


def _tab(connection: str) -> str:
    """Return the page's own name of a connection."""
    return connection.split("/")[-2]


def party_key_of(connection: str) -> str:
    """Return the key of the party whose connection this is."""
    return connection.partition("/")[2].rsplit("/", 2)[0]
