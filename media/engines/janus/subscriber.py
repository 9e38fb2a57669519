"""A peer that receives from Janus, in fixed slots whose sources change."""

import asyncio
import contextlib
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING

from hub.meeting.people import Party
from media.engines.interface import RequestError, SlotSpec
from media.engines.janus.client import JanusError, Json
from media.engines.janus.sdp_munging import sanitize, set_msids
from media.engines.janus.videoroom import DUMMY_MIDS, VideoRoom
from media.forwarding.policy import SourceKey
from media.transport.sdp import Description, check_answer

if TYPE_CHECKING:
    from media.engines.janus.publisher import Stream


class Slot:
    """A negotiated outgoing stream: its selected source, and the one that Janus feeds it."""

    def __init__(self, spec: SlotSpec) -> None:
        self.kind, self.stream = spec.kind, spec.stream
        self.selected: SourceKey | None = None
        self.source: Stream | None = None


class JanusSubscriber:
    """A subscriber in a VideoRoom. It receives only tracks whose gates open into its room."""

    def __init__(
        self,
        videoroom: VideoRoom,
        party: Party,
        room: str,
        specs: tuple[SlotSpec, ...],
        on_event: Callable[[Json], None],
    ) -> None:
        self.videoroom, self.party, self.room = videoroom, party, room
        self.slots = tuple(map(Slot, specs))
        self.handle = 0
        self.connected = False
        self.fingerprint = ("", "")
        self._on_event = on_event
        self._offer = ""  # while it awaits its answer
        self._answer = ""  # the last one
        self._renegotiations: set[asyncio.Task[None]] = set()

    async def offer(self) -> str:
        """Return the offer of the slots. A later call restarts ICE."""
        if self._offer:
            return self._offer
        client = self.videoroom.client
        if not self.handle:
            self.handle = await client.attach(self._handle_event)
            message = await client.message(self.handle, self._join_request())
        else:
            message = await client.message(self.handle, {"request": "configure", "restart": True})
        self._offer = set_msids(str(message["jsep"]["sdp"]), [slot.stream for slot in self.slots])
        return self._offer

    def _join_request(self) -> Json:
        dummy_feed = self.videoroom.dummy_feed
        empty = [{"feed": dummy_feed, "mid": DUMMY_MIDS[slot.kind]} for slot in self.slots]
        request = {"request": "join", "ptype": "subscriber", "room": self.videoroom.number}
        return request | {"autoupdate": False, "streams": empty}

    async def accept(self, description: Description, answer: str) -> None:
        """Apply the peer's answer. Raise BadDescription if it does not match the offer."""
        check_answer(description, [slot.kind for slot in self.slots])
        mids = [section.mid for section in description.sections]
        self._answer, self._offer = sanitize(answer, mids), ""
        self.fingerprint = description.fingerprint
        await self.videoroom.client.message(
            self.handle, {"request": "start"}, ("answer", self._answer)
        )

    @property
    def answered(self) -> bool:
        return bool(self._answer)

    async def switch(self, changes: Mapping[Slot, Stream | None]) -> None:
        """Switch slots to streams or to the dummy feed, and wait for Janus to confirm."""
        streams = [self._switch_entry(slot, stream) for slot, stream in changes.items()]
        before = {slot: slot.source for slot in changes}
        for slot, stream in changes.items():
            slot.source = stream or slot.source  # it may pass as soon as the request is sent
        try:
            await self.videoroom.client.message(
                self.handle, {"request": "switch", "streams": streams}
            )
        except JanusError:  # then nothing has changed
            for slot, source in before.items():
                slot.source = source
            raise
        for slot, stream in changes.items():
            slot.source = stream

    def _switch_entry(self, slot: Slot, stream: Stream | None) -> Json:
        feed, mid = self.videoroom.dummy_feed, DUMMY_MIDS[slot.kind]
        if stream is not None:
            feed, mid = stream.publisher.feed, stream.mid
        return {"feed": feed, "mid": mid, "sub_mid": str(self.slots.index(slot))}

    def _handle_event(self, message: Json) -> None:
        """Handle an event. Janus makes a new offer when it reuses a slot that it had dropped."""
        data: Json = message.get("plugindata", {}).get("data", {})
        if data.get("videoroom") == "updated" and "jsep" in message:
            task = asyncio.create_task(self._repeat_answer())
            self._renegotiations.add(task)
            task.add_done_callback(self._renegotiations.discard)
        else:
            self._on_event(message)

    async def _repeat_answer(self) -> None:
        """Repeat the peer's last answer, since nothing has changed for the peer."""
        with contextlib.suppress(JanusError, RequestError):
            start = {"request": "start"}
            await self.videoroom.client.message(self.handle, start, ("answer", self._answer))

    async def close(self) -> None:
        """Detach the handle."""
        with contextlib.suppress(JanusError, RequestError):
            await self.videoroom.client.detach(self.handle)
