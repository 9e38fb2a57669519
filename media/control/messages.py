"""The messages between hubs and a media process, one line of JSON each.

A request has an `id` and gets one reply, `done` or `refused`. The process also sends events, audio
levels and confirmations of orders. `rename` keeps the released field names, because a process can
outlive an upgraded hub.
"""

import msgspec
from msgspec import Struct

from hub.meeting.media.gates import Gate, Track
from hub.meeting.media.recording import Recorded
from hub.meeting.people import Party
from media.engines.interface import (
    Connected,
    Disconnected,
    LeaseExpired,
    PublishRequest,
    SubscribeRequest,
    TrackActivity,
)
from media.rtp.retransmission import ForwardedPacket

MAX_BYTES = 1 << 20


class Publish(
    Struct, frozen=True, tag="publish", rename={"request": "asked"}, forbid_unknown_fields=True
):
    """Create or renegotiate a publisher. The reply holds our answer."""

    id: int
    request: PublishRequest


class Subscribe(
    Struct, frozen=True, tag="subscribe", rename={"request": "asked"}, forbid_unknown_fields=True
):
    """Create or renegotiate a subscriber. The reply holds our offer."""

    id: int
    request: SubscribeRequest


class Answer(Struct, frozen=True, tag="answered", forbid_unknown_fields=True):
    """A subscriber's answer to our offer."""

    id: int
    connection: str
    answer: str


class Switch(
    Struct, frozen=True, tag="switch", rename={"slot": "place"}, forbid_unknown_fields=True
):
    """Choose a slot's source. Without a party, the slot is emptied."""

    id: int
    connection: str
    slot: int
    party: Party | None = None
    track: Track = Track.VOICE


class Kick(Struct, frozen=True, tag="kick", forbid_unknown_fields=True):
    """Close a connection."""

    id: int
    connection: str


class Order(Struct, frozen=True, tag="order", forbid_unknown_fields=True):
    """A meeting's whole policy at the journal number `number`.

    Hubs renew it every half second, and it expires after two. Every hub gets `in_force`. `clock` is
    how far the journal's clock is ahead of the monotonic one, in microseconds.
    """

    meeting: str
    number: int
    open: frozenset[Gate]
    listening: frozenset[Party]
    recorded: Recorded | None = None
    clock: int = 0


class Tap(
    Struct, frozen=True, tag="tap", rename={"key_frames_for": "wanting"}, forbid_unknown_fields=True
):
    """Ask for the plenary's voices and the cameras of `stage`, and for some key frames."""

    meeting: str
    stage: tuple[Party, ...]
    key_frames_for: tuple[Party, ...]


class TappedPacket(Struct, frozen=True, tag="tapped", rename={"packet": "kept"}):
    """A packet that passed under the order `number`, for the sender of `tap` only."""

    party: Party
    track: Track
    packet: ForwardedPacket
    at: float
    number: int


Request = Publish | Subscribe | Answer | Switch | Kick  # each gets one reply
HubMessage = Request | Order | Tap


class Hello(Struct, frozen=True, tag="hello", rename={"inactive": "lacking"}):
    """The first message: the process's addresses and its current connections.

    `inactive` lists the publishers whose audio or video has stopped.
    """

    addresses: tuple[tuple[str, int], ...]
    connected: tuple[str, ...] = ()
    inactive: tuple[TrackActivity, ...] = ()


class Done(Struct, frozen=True, tag="done"):
    """A request has succeeded."""

    id: int
    sdp: str = ""


class Refused(Struct, frozen=True, tag="refused"):
    """A request has failed."""

    id: int
    reason: str


class InForce(Struct, frozen=True, tag="in_force"):
    """The orders up to this number are enforced: no packet passes a gate that they closed.

    `recorded` is the sitting being recorded. `trouble` is `full` (the disk), `failed`, `behind`
    (`lost` packets came too fast to be written), `nothing` (no audio or video arrives) or
    `soundless` (only video does).
    """

    meeting: str
    number: int
    recorded: str = ""
    trouble: str = ""
    lost: int = 0


class Levels(Struct, frozen=True, tag="levels"):
    """The audio levels of the open voices, in -dBov (RFC 6464)."""

    meeting: str
    levels: tuple[tuple[Party, int], ...]


ProcessMessage = (
    Hello
    | Done
    | Refused
    | InForce
    | Levels
    | Connected
    | Disconnected
    | TrackActivity
    | LeaseExpired
)

_hub_decoder: msgspec.json.Decoder[HubMessage] = msgspec.json.Decoder(HubMessage)
_process_decoder: msgspec.json.Decoder[ProcessMessage] = msgspec.json.Decoder(ProcessMessage)
_encoder = msgspec.json.Encoder()


def encode(message: HubMessage | ProcessMessage | TappedPacket) -> bytes:
    """Encode a message as one line."""
    return _encoder.encode(message) + b"\n"


def decode_from_hub(text: bytes) -> HubMessage:
    """Decode a hub's message, or raise msgspec.DecodeError."""
    return _hub_decoder.decode(text)


def decode_from_process(text: bytes) -> ProcessMessage:
    """Decode a media process's message, or raise msgspec.DecodeError."""
    return _process_decoder.decode(text)
