"""Somebody whose device sends sound and pictures to Janus, every stream shut until it is opened."""

from __future__ import annotations

import asyncio
import contextlib
import secrets
import time
from typing import TYPE_CHECKING

from hub.meeting.media.gates import Track
from media.engines.interface import RequestError
from media.engines.janus.client import JanusError
from media.engines.janus.sdp_munging import sanitize
from media.forwarding.producer import Producer
from media.transport.sdp import AUDIO_LEVEL_URI, MAX_BITRATES, BadDescription, track_sections

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from hub.meeting.people import Party
    from media.engines.janus.client import Json
    from media.engines.janus.videoroom import VideoRoom
    from media.forwarding.producer import Recorder
    from media.transport.sdp import Description, Section


class Stream:
    """A track at Janus: `open` is what Janus may be letting pass, `incoming` what it forwards."""

    def __init__(self, publisher: JanusPublisher, track: Track, section: Section) -> None:
        self.publisher, self.track, self.mid = publisher, track, section.mid
        self.open = True
        self.since = time.monotonic()
        self.producer = Producer(
            publisher.party, track, self._request_key_frame, lambda _lost: None
        )
        self._level_id = section.extensions.get(AUDIO_LEVEL_URI, 0)
        self._forwarder: tuple[int, int] | None = None  # our name for it, Janus's number for it

    async def set_open(self, *, on: bool) -> None:
        """Open or close the gate at Janus; return when that is confirmed."""
        videoroom = self.publisher.videoroom
        if on:
            self.open = True  # from the moment it is asked for
        await videoroom.mute(self.publisher.feed, self.mid, muted=not on)
        self.open = on

    async def set_forwarded(self, *, wanted: bool) -> None:
        """Have what passes forwarded to us, or no more."""
        videoroom, feed = self.publisher.videoroom, self.publisher.feed
        if wanted and self._forwarder is None:
            ssrc = videoroom.rtp_port.register(self.producer, self._level_id)
            try:
                self._forwarder = ssrc, await videoroom.start_forward(feed, self.mid, ssrc)
            except (JanusError, RequestError):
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
    """One device that publishes."""

    def __init__(
        self, videoroom: VideoRoom, party: Party, on_event: Callable[[Json], None]
    ) -> None:
        self.videoroom, self.party = videoroom, party
        self.handle = 0
        self.connected = False  # before that Janus shows it to nobody
        self.feed = secrets.randbelow(1 << 50) + 1
        self.streams: dict[Track, Stream] = {}
        self.fingerprint = ("", "")
        self._mids: list[str] = []
        self._on_event = on_event
        self._key_frame_requests: set[asyncio.Task[Json]] = set()

    async def publish(
        self, description: Description, offer: str, tracks: Mapping[str, Track]
    ) -> str:
        """Return the answer of Janus, every new stream shut; the device can't come before."""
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
        """Return the section of each track: those known before are where they were."""
        sections = track_sections(description, tracks)
        mids = [section.mid for section in description.sections]
        if mids[: len(self._mids)] != self._mids:
            raise BadDescription("other sections than before")
        for track, stream in self.streams.items():
            if track not in sections or sections[track].mid != stream.mid:
                raise BadDescription("a track in another section than before")
        return sections

    async def record(self, recorder: Recorder | None) -> None:
        """Hand what passes to a recorder; voices are forwarded in any case, for their levels."""
        for track, stream in self.streams.items():
            stream.producer.recorder = recorder
            wanted = recorder is not None or track is Track.VOICE
            await stream.set_forwarded(wanted=wanted)

    def request_key_frame(self, mid: str) -> None:
        """Ask the device for a whole picture; nobody waits for it."""
        request = {"request": "configure", "streams": [{"mid": mid, "keyframe": True}]}
        task = asyncio.create_task(self._send_ignoring_errors(request))
        self._key_frame_requests.add(task)
        task.add_done_callback(self._key_frame_requests.discard)

    async def _send_ignoring_errors(self, request: Json) -> Json:
        with contextlib.suppress(JanusError, RequestError):
            return await self.videoroom.client.message(self.handle, request)
        return {}

    async def close(self) -> None:
        """Say good-bye, and take nothing more of them; where Janus does not confirm, hang up."""
        for stream in self.streams.values():
            stream.unregister()
        try:
            await self.videoroom.kick(self.feed)
            await self.videoroom.client.detach(self.handle)
        except (JanusError, RequestError):
            self.videoroom.client.abort()
