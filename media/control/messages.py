"""What hubs and the media process say to each other: one frame of JSON a line, over a local socket.

A hub asks with an `id` and is answered once, by `done` or `refused`. Unasked it hears what happens
to connections, how loud the open voices are, and which orders are in force.
"""

from __future__ import annotations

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
    """Let a device send; answered with our description."""

    id: int
    request: PublishRequest


class Subscribe(
    Struct, frozen=True, tag="subscribe", rename={"request": "asked"}, forbid_unknown_fields=True
):
    """Let a device receive; answered with our offer."""

    id: int
    request: SubscribeRequest


class Answer(Struct, frozen=True, tag="answered", forbid_unknown_fields=True):
    """What a device answers to our offer."""

    id: int
    connection: str
    answer: str


class Switch(
    Struct, frozen=True, tag="switch", rename={"slot": "place"}, forbid_unknown_fields=True
):
    """What a slot of a device is to show; no party: nothing."""

    id: int
    connection: str
    slot: int
    party: Party | None = None
    track: Track = Track.VOICE


class Kick(Struct, frozen=True, tag="kick", forbid_unknown_fields=True):
    """Part with a device."""

    id: int
    connection: str


class Order(Struct, frozen=True, tag="order", forbid_unknown_fields=True):
    """Every gate of a meeting that is open by its journal up to `number`, and who may listen.

    Said anew every half second, or it lapses after two; answered to everybody by `in_force`. What
    is `recorded` is, at times of the journal's clock: `clock` microseconds ahead of the machine's
    steady one.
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
    """Copy the plenary's voices and the cameras of `stage`; those `wanting` need a key frame."""

    meeting: str
    stage: tuple[Party, ...]
    key_frames_for: tuple[Party, ...]


class TappedPacket(Struct, frozen=True, tag="tapped", rename={"packet": "kept"}):
    """A packet that passed under the order of this `number`. Only who taps gets it."""

    party: Party
    track: Track
    packet: ForwardedPacket
    at: float
    number: int


Request = Publish | Subscribe | Answer | Switch | Kick  # each has one answer
HubMessage = Request | Order | Tap


class Hello(Struct, frozen=True, tag="hello", rename={"inactive": "lacking"}):
    """The first frame: where devices reach the media process, and which are connected.

    `lacking` is what was last said of those of which sound or pictures do not come.
    """

    addresses: tuple[tuple[str, int], ...]
    connected: tuple[str, ...] = ()
    inactive: tuple[TrackActivity, ...] = ()


class Done(Struct, frozen=True, tag="done"):
    """What was asked is done."""

    id: int
    sdp: str = ""


class Refused(Struct, frozen=True, tag="refused"):
    """What was asked can't be done."""

    id: int
    reason: str


class InForce(Struct, frozen=True, tag="in_force"):
    """The orders up to this number are in force: no packet passes a gate they have closed.

    `recorded` is the sitting that is really being recorded; `trouble` says what is wrong with that:
    `full` (the disk), `failed`, or `behind`, when `lost` packets came too fast to be written;
    `nothing` while neither sound nor picture comes in, `soundless` while only a picture does.
    """

    meeting: str
    number: int
    recorded: str = ""
    trouble: str = ""
    lost: int = 0


class Levels(Struct, frozen=True, tag="levels"):
    """How loud the open voices are, in decibels below the loudest there is."""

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
    """Return a frame as it is sent."""
    return _encoder.encode(message) + b"\n"


def decode_from_hub(text: bytes) -> HubMessage:
    """Return what a hub asks; raise msgspec.DecodeError for anything else."""
    return _hub_decoder.decode(text)


def decode_from_process(text: bytes) -> ProcessMessage:
    """Return what the media process says; raise msgspec.DecodeError for anything else."""
    return _process_decoder.decode(text)
