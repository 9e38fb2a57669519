"""Control one meeting's media: set forwarding rules, serve screens and report to desks."""

import asyncio
import contextlib
import time
from collections.abc import Callable, Coroutine
from functools import partial
from typing import TYPE_CHECKING, Any

from hub import media_frames as say
from hub import wire
from hub.app.audio_monitor import AudioMonitor, MediaFlow
from hub.app.lobby import LobbyTracker
from hub.app.media_recording import RecordingIndicator
from hub.app.participant import SENDS, Participant, party_key_of
from hub.app.presence import MONITORING_VIEWERS
from hub.app.slots import ForwardingState, is_shut_out
from hub.app.sound_reports import Reports
from hub.conversation import Conversation
from hub.fanout import Fanout
from hub.meeting.base import HALL
from hub.meeting.media.admission import is_admitted
from hub.meeting.media.gates import Track, gates, listening, lobby_gates
from hub.meeting.media.recording import recorded
from hub.meeting.memo import identical
from hub.meeting.people import Party
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewers import DESK
from hub.processor import MeetingProcessor
from hub.screens import Screen
from media.control.client import Notification
from media.control.messages import InForce, Kick, Levels, Request
from media.engines.interface import (
    Connected,
    Disconnected,
    LeaseExpired,
    RequestError,
    TrackActivity,
)
from media.forwarding.policy import Policy

if TYPE_CHECKING:
    from hub.app.media_client import MediaClient

STATUS_DELAY_SECONDS = 0.05  # batches a burst of changes into one status frame
SPEECH_LEVEL = 40  # decibels below the maximum: any working display detects this
SILENT_LEVEL = 100  # a quiet room is louder than this
RECONNECT_SECONDS = 15.0  # longer than a page reload or a hub failover


class HybridMeeting:
    """One meeting's remote participants on this hub."""

    def __init__(
        self, client: MediaClient, processor: MeetingProcessor, fanout: Fanout, reports: Reports
    ) -> None:
        self.name = str(processor.number)
        self.reachability = client.reachability
        self._client = client
        self._processor = processor
        self._fanout = fanout
        self._participants: dict[str, Participant] = {}  # by screen
        self._close_timers: dict[str, asyncio.TimerHandle] = {}  # connections without a screen
        self._connected: set[str] = set()
        self._lacking: dict[str, TrackActivity] = {}  # by connection, if a track is missing
        self._sending: tuple[Party, ...] = ()
        self._in_force = -1
        self._changed = 0  # the event that last changed the forwarding rules
        self._lapsed = False
        self._status_timer: asyncio.TimerHandle | None = None
        self._last_status: say.Link | None = None
        self._indicator = RecordingIndicator(fanout)
        self._joined = False
        self._passing: tuple[tuple[object, ...], Policy] | None = None
        self._levels: dict[str, int] = {}
        self.hearing = AudioMonitor(processor, reports, self._flow, self._schedule_status)
        self.lobby = LobbyTracker(processor, client.bus, self._schedule_status)
        processor.on_commit(lambda meeting, _events: self._on_meeting_changed(meeting))
        processor.on_reload(self._on_meeting_changed)
        self._send_rules(processor.meeting)

    @property
    def meeting(self) -> Meeting:
        return self._processor.meeting

    @property
    def recording(self) -> bool:
        """Whether screens show the recording indicator."""
        return self._indicator.shown

    @property
    def in_use(self) -> bool:
        """Whether any device is connected, through whichever hub."""
        return bool(self._connected)

    @property
    def unreachable(self) -> list[tuple[Screen, say.Unreachable]]:
        """This hub's screens that do not reach the media port, and why."""
        checked = ((one.screen, one.check.failure) for one in self._participants.values())
        return [(screen, failure) for screen, failure in checked if failure.fault]

    @property
    def around(self) -> ForwardingState:
        """The open gates and the parties that are sending."""
        passing = self._passing[1].open if self._passing else frozenset()
        return ForwardingState(passing, self._sending)

    async def request(self, question: Callable[[int], Request]) -> str:
        """Send a request to the media process. Raise `RequestError` if it is rejected."""
        return await self._client.pool.request(question)

    def start(self, work: Coroutine[Any, Any, None]) -> None:
        """Run a coroutine in the background."""
        self._client.start(work)

    def join(self, conversation: Conversation) -> None:
        """Let a screen send and receive from now on."""
        get_context = partial(conversation.visitor.command_context, 0)
        conversation.media = Participant(conversation.screen, get_context, self, conversation.send)
        self._participants[conversation.screen.key] = conversation.media
        self.hearing.join(conversation.media)
        self._send_turn_credentials(conversation.media)
        if conversation.screen.viewer in MONITORING_VIEWERS:
            self._last_status = None
        self._joined = True
        self._schedule_status()

    def _send_turn_credentials(self, participant: Participant) -> None:
        """Send TURN credentials, and renew them while the screen is connected."""
        relays = self._client.relays
        screen = participant.screen
        if relays is None or self._participants.get(screen.key) is not participant:
            return
        participant.send(relays.give(screen.person or screen.room, time.time()))
        asyncio.get_running_loop().call_later(
            relays.renewed, self._send_turn_credentials, participant
        )

    def leave(self, conversation: Conversation) -> None:
        """Remove a screen, and close its connections unless it soon reconnects to any hub.

        They close at once if its sign-in has ended.
        """
        participant = self._participants.pop(conversation.screen.key, None)
        if participant is None:
            return
        self.hearing.leave(participant, signed_in=conversation.visitor.signed_in)
        for connection in participant.connections:
            participant.check.cancel(connection)
            if conversation.visitor.signed_in:
                loop = asyncio.get_running_loop()
                timer = loop.call_later(RECONNECT_SECONDS, self._end, connection)
                self._close_timers[connection] = timer
            else:
                self._end(connection)

    def _end(self, connection: str) -> None:
        self._close_timers.pop(connection, None)
        self.start(self._kick(connection))

    async def _kick(self, connection: str) -> None:
        with contextlib.suppress(RequestError):  # it is gone already
            await self.request(lambda number: Kick(number, connection))

    # Updates from the meeting and the media process.

    def _on_meeting_changed(self, meeting: Meeting) -> None:
        self._send_rules(meeting)
        self._schedule_status()
        for participant in self._participants.values():
            participant.follow()

    def _send_rules(self, meeting: Meeting) -> None:
        """Send the forwarding rules, recomputing them only if their inputs changed."""
        inputs = (
            *(meeting.people, meeting.rooms, meeting.sittings, meeting.sitting, meeting.settings),
            *(meeting.attendance, meeting.admitted, meeting.requests, meeting.questioning),
            *(meeting.call, meeting.host, meeting.session, meeting.deleted),
        )
        outdated = self._passing is None or not identical(self._passing[0], inputs)
        if outdated:
            passing = Policy(
                gates(meeting) | lobby_gates(meeting), listening(meeting), recorded(meeting)
            )
            if self._passing is None or self._passing[1] != passing:
                self._changed = meeting.number
            self._passing = inputs, passing
        if self._passing is not None:
            clock = self._processor.clock.now() - time.monotonic_ns() // 1000
            # A ballot changes no rule, and need not wake the media process.
            self._client.pool.order(
                self.name, meeting.number, self._passing[1], clock, urgent=outdated
            )

    def on_reachability(self) -> None:
        """Reset the state when the media process becomes reachable or unreachable.

        A restarted process has none of the old connections.
        """
        self._lapsed = False
        self._indicator.confirm(None)
        processes = self._client.pool
        prefix = f"{self.name}/"
        self._connected = {
            connection for connection in processes.connected if connection.startswith(prefix)
        }
        self._lacking = {}
        self._levels = {}
        for participant in self._participants.values():
            participant.compare(processes.known)
        self._schedule_status()

    def on_media_message(self, message: Notification) -> None:
        """Handle a notification from the media process."""
        match message:
            case InForce(number=number):
                self._in_force = number
                self._lapsed = False
                self._indicator.confirm(message)
            case LeaseExpired():
                self._lapsed = True
                self._indicator.confirm(None)
            case Connected(connection=connection):
                self._connected.add(connection)
                for participant in self._participants.values():
                    participant.on_connected(connection)
                if timer := self._close_timers.pop(connection, None):
                    timer.cancel()
            case Disconnected():
                self._on_gone(message)
            case TrackActivity(connection=connection):
                self._lacking[connection] = message
            case Levels(levels=levels):
                self._on_levels({party.key: level for party, level in levels})
        if not isinstance(message, Levels):
            self._schedule_status()

    def _on_gone(self, message: Disconnected) -> None:
        self._connected.discard(message.connection)
        self._lacking.pop(message.connection, None)
        for participant in self._participants.values():
            participant.on_closed(message.connection, message.reason)

    def _on_levels(self, levels: dict[str, int]) -> None:
        self._levels = levels
        frame = wire.frame(wire.encode(say.Levels(levels=levels)))
        for participant in self._participants.values():
            screen = participant.screen
            monitors = (
                screen.viewer in DESK and screen.room == HALL and self.hearing.audibility.voices
            )
            follows = participant.receives and not is_shut_out(self.meeting, screen)
            if follows or (monitors and screen.live):
                screen.connection.pipe.write(frame)

    def _flow(self) -> MediaFlow:
        sending = {
            connection
            for connection in self._connected
            if connection.endswith(SENDS) and not self._lapsed
        }
        lacking = [tracks for connection, tracks in self._lacking.items() if connection in sending]
        passing = self._passing[1].open if self._passing else ()
        connected = frozenset(map(party_key_of, sending))
        return MediaFlow(
            open=frozenset(gate.party.key for gate in passing if gate.track is Track.VOICE),
            connected=connected,
            away=self._client.away,
            hall_silent=self._levels.get(Party(room=HALL).key, 0) >= SILENT_LEVEL,
            stalled=frozenset(
                party_key_of(tracks.connection) for tracks in lacking if not tracks.audio
            ),
            loud=frozenset(key for key, level in self._levels.items() if level <= SPEECH_LEVEL),
            pictured=connected
            - {party_key_of(tracks.connection) for tracks in lacking if not tracks.video},
        )

    # Status for the desks.

    def _schedule_status(self) -> None:
        if self._status_timer is None:
            loop = asyncio.get_running_loop()
            self._status_timer = loop.call_later(STATUS_DELAY_SECONDS, self._send_status)

    def _send_status(self) -> None:
        self._status_timer = None
        self._indicator.show(anew=self._joined)
        self._joined = False
        link = self._link()
        self.lobby.update(link.waiting, self.hearing.listeners, self._participants.values())
        if link != self._last_status:
            self._last_status = link
            self._fanout.broadcast(wire.frame(wire.encode(link)), MONITORING_VIEWERS)
        sending = tuple(map(Party.of, sorted(link.connected, reverse=True)))  # the rooms first
        if sending != self._sending:
            self._sending = sending
            for participant in self._participants.values():
                participant.follow()

    @property
    def recording_state(self) -> say.RecordingState:
        """Whether the sitting is being recorded, as the desk is told."""
        return self._indicator.state(self._passing[1].recorded if self._passing else None)

    def _link(self) -> say.Link:
        sending = {
            party_key_of(connection) for connection in self._connected if connection.endswith(SENDS)
        }
        present = sending | self.hearing.present
        waiting = (party for party in present if not is_admitted(self.meeting, Party.of(party)))
        lacking = [
            tracks
            for tracks in self._lacking.values()
            if party_key_of(tracks.connection) in sending
        ]
        frozen = (tracks for tracks in lacking if not tracks.audio and not tracks.video)
        sound_only = (tracks for tracks in lacking if tracks.audio and not tracks.video)
        return say.Link(
            in_force=self._in_force,
            away=self._client.away,
            lapsed=self._lapsed,
            connected=tuple(sorted(sending)),
            waiting=tuple(sorted(waiting)),
            settled=self._in_force >= self._changed,
            recording=self.recording_state,
            frozen=tuple(sorted(party_key_of(tracks.connection) for tracks in frozen)),
            sound_only=tuple(sorted(party_key_of(tracks.connection) for tracks in sound_only)),
            listening=tuple(sorted(present - sending)),
            port_taken=self._client.pool.port_taken,
        )
