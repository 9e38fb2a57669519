"""A peer that publishes to Janus. Each stream is muted until its gate opens."""

import asyncio
import contextlib
import secrets
import time
from collections.abc import Callable, Mapping

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.engines.interface import RequestError
from media.engines.janus.client import JanusError, Json
from media.engines.janus.sdp_munging import sanitize
from media.engines.janus.videoroom import VideoRoom
from media.forwarding.producer import Producer, Recorder
from media.transport.sdp import (
    AUDIO_LEVEL_URI,
    MAX_BITRATES,
    BadDescription,
    Description,
    Section,
    track_sections,
)


class Stream:
    """A track in Janus. `open` means that it may be unmuted; `producer` gets our copy of it."""

    def __init__(self, publisher: JanusPublisher, track: Track, section: Section) -> None:
        self.publisher, self.track, self.mid = publisher, track, section.mid
        self.open = True
        self.since = time.monotonic()
        self.producer = Producer(
            publisher.party, track, self._request_key_frame, lambda _lost: None
        )
        self._level_id = section.extensions.get(AUDIO_LEVEL_URI, 0)
        self._forwarder: tuple[int, int] | None = None  # our SSRC, and Janus's stream id

    async def set_open(self, *, on: bool) -> None:
        """Unmute or mute the stream, and wait for Janus to confirm."""
        videoroom = self.publisher.videoroom
        if on:
            self.open = True  # it may pass as soon as the request is sent
        await videoroom.mute(self.publisher.feed, self.mid, muted=not on)
        self.open = on

    async def set_forwarded(self, *, wanted: bool) -> None:
        """Start or stop `rtp_forward` to us."""
        videoroom, feed = self.publisher.videoroom, self.publisher.feed
        if wanted and self._forwarder is None:
            ssrc = videoroom.rtp_port.register(self.producer, self._level_id)
            try:
                self._forwarder = ssrc, await videoroom.start_forward(feed, self.mid, ssrc)
            except JanusError, RequestError:
                videoroom.rtp_port.unregister(ssrc)
                raise
        elif not wanted and self._forwarder is not None:
            (ssrc, number), self._forwarder = self._forwarder, None
            videoroom.rtp_port.unregister(ssrc)
            await videoroom.stop_forward(feed, number)

    def unregister(self) -> None:
        if self._forwarder is not None:
            self.publisher.videoroom.rtp_port.unregister(self._forwarder[0])

    def _request_key_frame(self) -> None:
        self.publisher.request_key_frame(self.mid)


class JanusPublisher:
    """A publisher in a VideoRoom."""

    def __init__(
        self, videoroom: VideoRoom, party: Party, on_event: Callable[[Json], None]
    ) -> None:
        self.videoroom, self.party = videoroom, party
        self.handle = 0
        self.connected = False  # until then Janus feeds no subscriber with it
        self.feed = secrets.randbelow(1 << 50) + 1
        self.streams: dict[Track, Stream] = {}
        self.fingerprint = ("", "")
        self._mids: list[str] = []
        self._on_event = on_event
        self._key_frame_requests: set[asyncio.Task[Json]] = set()

    async def publish(
        self, description: Description, offer: str, tracks: Mapping[str, Track]
    ) -> str:
        """Return Janus's answer, after muting every new stream. The peer can't connect earlier."""
        sections = self._sections(description, tracks)
        client = self.videoroom.client
        first = not self.handle
        if first:
            self.handle = await client.attach(self._on_event)
            join = {"request": "join", "ptype": "publisher", "room": self.videoroom.number}
            await client.message(self.handle, join | {"id": self.feed})
        request = {"request": "publish" if first else "configure"}
        rate = {"bitrate": sum(MAX_BITRATES[track] for track in sections)}
        response = await client.message(
            self.handle, request | rate, ("offer", sanitize(offer, tracks))
        )
        new = {
            track: Stream(self, track, section)
            for track, section in sections.items()
            if track not in self.streams
        }
        await asyncio.gather(*(stream.set_open(on=False) for stream in new.values()))
        self.streams |= new
        self.fingerprint = description.fingerprint
        self._mids = [section.mid for section in description.sections]
        return str(response["jsep"]["sdp"])

    def _sections(
        self, description: Description, tracks: Mapping[str, Track]
    ) -> dict[Track, Section]:
        """Return each track's section. Existing tracks must keep their mids."""
        sections = track_sections(description, tracks)
        mids = [section.mid for section in description.sections]
        if mids[: len(self._mids)] != self._mids:
            raise BadDescription("other sections than before")
        for track, stream in self.streams.items():
            if track not in sections or sections[track].mid != stream.mid:
                raise BadDescription("a track in another section than before")
        return sections

    async def record(self, recorder: Recorder | None) -> None:
        """Set the recorder. Voices are always forwarded to us, for their levels."""
        for track, stream in self.streams.items():
            stream.producer.recorder = recorder
            wanted = recorder is not None or track is Track.VOICE
            await stream.set_forwarded(wanted=wanted)

    def request_key_frame(self, mid: str) -> None:
        """Request a key frame, without waiting."""
        request = {"request": "configure", "streams": [{"mid": mid, "keyframe": True}]}
        task = asyncio.create_task(self._send_ignoring_errors(request))
        self._key_frame_requests.add(task)
        task.add_done_callback(self._key_frame_requests.discard)

    async def _send_ignoring_errors(self, request: Json) -> Json:
        with contextlib.suppress(JanusError, RequestError):
            return await self.videoroom.client.message(self.handle, request)
        return {}

    async def close(self) -> None:
        """Kick the publisher. If Janus does not confirm that, abort the session."""
        for stream in self.streams.values():
            stream.unregister()
        try:
            await self.videoroom.kick(self.feed)
            await self.videoroom.client.detach(self.handle)
        except JanusError, RequestError:
            self.videoroom.client.abort()
