"""The interface of an engine: its requests, events and methods.

Browsers signal only to the hub. It decides who may connect, and carries the SDP between them and
the engine. `rename` keeps the released field names on the control socket.
"""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Protocol

from msgspec import Struct

from hub.meeting.media.gates import Track
from hub.meeting.people import Party
from media.forwarding.policy import Policy, SourceKey

if TYPE_CHECKING:
    from media.forwarding.producer import Recorder

MAX_SLOTS = 40


class RequestError(Exception):
    """A request is refused. `reason` is a code that the hub explains to the user."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason)
        self.reason = reason


class SlotSpec(Struct, frozen=True):
    """A slot to offer. Slots with the same `stream` (msid) are synchronised."""

    kind: str  # audio, video
    stream: str


class PublishRequest(Struct, frozen=True, kw_only=True):
    """A peer's offer to publish; `tracks` maps its mids to tracks.

    Repeat it for the same connection to restart ICE or add tracks.
    """

    meeting: str
    connection: str
    party: Party
    tracks: dict[str, Track]
    offer: str


class SubscribeRequest(Struct, frozen=True, kw_only=True, rename={"slots": "places"}):
    """A peer's request to receive what passes into `room`.

    Repeat it for the same connection to restart ICE.
    """

    meeting: str
    connection: str
    party: Party
    room: str
    slots: tuple[SlotSpec, ...]


class Connected(Struct, frozen=True, tag="joined"):
    """A peer has connected."""

    meeting: str
    connection: str


class Disconnected(Struct, frozen=True, tag="gone", rename={"reason": "why"}):
    """A connection has ended: left, lost, never_came, broken, replaced, kicked or stopped."""

    meeting: str
    connection: str
    reason: str


class TrackActivity(
    Struct, frozen=True, tag="comes", rename={"audio": "voice", "video": "picture"}
):
    """Whether a publisher's audio and video still arrive.

    It is sent on a change. A new publisher is assumed to send both.
    """

    meeting: str
    connection: str
    audio: bool
    video: bool


class LeaseExpired(Struct, frozen=True, tag="lapsed"):
    """No hub has renewed the meeting's order in time, so all its gates are closed."""

    meeting: str


EngineEvent = Connected | Disconnected | TrackActivity | LeaseExpired


class Engine(Protocol):
    """Each method returns when it has taken effect: no packet passes a gate that `order` closed."""

    async def publish(self, request: PublishRequest) -> str:
        """Return the answer to a publisher's offer, or raise RequestError."""

    async def subscribe(self, request: SubscribeRequest) -> str:
        """Return our offer to a subscriber, or raise RequestError."""

    async def accept_answer(self, connection: str, answer: str) -> None:
        """Apply a subscriber's answer, or raise RequestError."""

    async def order(self, meeting: str, number: int, policy: Policy) -> bool:
        """Enforce a policy until its lease expires. Return False if the order is outdated."""

    async def switch(self, connection: str, slot: int, source_key: SourceKey | None) -> None:
        """Choose a slot's source. It starts once it exists and the policy allows it."""

    async def record(self, meeting: str, recorder: Recorder | None) -> None:
        """Set or remove the recorder, which gets every packet that passes a gate."""

    def levels(self, meeting: str) -> Mapping[Party, int]:
        """Return the audio levels of the open voices, in -dBov."""

    async def kick(self, connection: str) -> None:
        """Close a connection at once."""
