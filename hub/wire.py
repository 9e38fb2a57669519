"""The WebSocket protocol's frames and their encoding."""

import struct
from typing import Annotated, Any, Union

import msgspec
from msgspec import Meta, Raw, Struct

from hub import media_frames, pointer_frames, sound_frames
from hub.frames import CommandId, FromHub, FromScreen
from hub.meeting.registry import AnyCommand
from hub.meeting.shape import Shape
from hub.meeting.shapes import ScreenShape

MAX_CLOCK_OFFSET = 10**13  # milliseconds: three centuries


class Ask(FromScreen, frozen=True, tag="ask"):
    """Ask the meeting something; the same id asked again gets the same answer."""

    id: CommandId
    command: AnyCommand


class Ping(FromScreen, frozen=True, tag="ping"):
    """Measure the way to the hub; `sent` is the screen's own clock and comes back unchanged."""

    sent: float


class Refresh(FromScreen, frozen=True, tag="refresh"):
    """Ask for a fresh snapshot, because a patch did not fit."""


class Signal(FromScreen, frozen=True, tag="signal"):
    """Report the device's health for the technician. It is not journaled and may be lost.

    `trip` is the round-trip time (ms), `battery` the charge in per cent, and `ahead` the device's
    clock minus the hub's (ms). Omit what you cannot measure. The hub accepts one report in ten
    seconds and drops the rest.
    """

    trip: Annotated[int, Meta(ge=0, le=60_000)] | None = None
    battery: Annotated[int, Meta(ge=0, le=100)] | None = None
    charging: bool | None = None
    ahead: Annotated[int, Meta(ge=-MAX_CLOCK_OFFSET, le=MAX_CLOCK_OFFSET)] | None = None


class Welcome(FromHub, frozen=True, tag="welcome"):
    """The first frame: which build serves, whose eyes these are, and the hub's time (µs)."""

    build: str
    screen: str
    person: str
    eyes: str
    room: str
    now: int
    latest: bool
    session: int | None = None  # a page that stays open may be joined to the next session


class Snapshot(FromHub, frozen=True, omit_defaults=True, tag="snapshot"):
    """Everything these eyes may see after event `number`; replaces whatever the screen held.

    Only the parts named in `kept` stay as they are: the screen gave their digests in `have`.
    """

    number: int
    parts: dict[str, Any]
    kept: tuple[str, ...] = ()


class Patch(FromHub, frozen=True, tag="patch"):
    """What changed in one part between two events, as a JSON merge patch (RFC 7396).

    A screen at number h applies it if after <= h < upto, ignores it if upto <= h, else refreshes.
    """

    part: str
    after: int
    upto: int
    patch: Any


class Presence(FromHub, frozen=True, tag="presence"):
    """Every screen the hub knows of, for desk and technician; the newest replaces, none is kept.

    `lost` says whose tablet was there and has been gone for more than a moment, and since when.
    With `unknown`, this hub cannot reach the others: `lost` is empty and `screens` may be stale.
    """

    screens: dict[str, ScreenShape]
    lost: dict[str, int] = msgspec.field(default_factory=dict)
    unknown: bool = False


class Beat(FromHub, frozen=True, tag="beat"):
    """A heartbeat, every two seconds, with the last event `number` and the hub's time `now` (µs).

    `unreachable` means that the hub cannot use its record: it refuses commands, and your data may
    be stale. `copy_missing` means that it waits for the standby; the desk may continue with one
    copy. `trouble` is the reason for refusing commands: `record_unreachable`, `disk_full` or
    `disk_unwritable`. With the last two, your data is still current.
    """

    number: int
    now: int
    unreachable: bool = False
    copy_missing: bool = False
    trouble: str = ""


class Pong(FromHub, frozen=True, tag="pong"):
    """The answer to a ping."""

    sent: float
    now: int


class Recorded(FromHub, frozen=True, tag="recorded"):
    """The command is in the journal: the number and time (µs) of its first event."""

    id: str
    number: int
    at: int


class Refusal(FromHub, frozen=True, tag="refusal"):
    """The command changed nothing; `reason` is a key of the refusals' catalogue."""

    id: str
    reason: str
    values: dict[str, str | int]


class Gone(FromHub, frozen=True, tag="gone"):
    """Said before the hub closes the socket: revoked, rights_changed, busy or bad_frame."""

    reason: str


class Superseded(FromHub, frozen=True, tag="superseded"):
    """The person signed in on another device; ballots from this one no longer count."""


FRAMES_FROM_SCREEN = (
    Ask,
    Ping,
    Refresh,
    Signal,
    *media_frames.FRAMES_FROM_SCREEN,
    *sound_frames.FRAMES_FROM_SCREEN,
    *pointer_frames.FRAMES_FROM_SCREEN,
)
FRAMES_FROM_HUB = (
    Welcome,
    Snapshot,
    Patch,
    Presence,
    Beat,
    Pong,
    Recorded,
    Refusal,
    Gone,
    Superseded,
    *media_frames.FRAMES_FROM_HUB,
    *sound_frames.FRAMES_FROM_HUB,
    *pointer_frames.FRAMES_FROM_HUB,
)


class _WithId(Struct, frozen=True):
    id: CommandId


# Raised for malformed JSON, JSON of the wrong shape, and JSON nested too deeply.
DECODE_ERRORS = (msgspec.DecodeError, UnicodeDecodeError, RecursionError)

TEXT_FRAME = 0x81

_id_decoder = msgspec.json.Decoder(_WithId)
_encoder = msgspec.json.Encoder()
_decoder = msgspec.json.Decoder(Union[FRAMES_FROM_SCREEN])  # noqa: UP007 - built from data


def encode(frame: FromHub) -> bytes:
    """Return a frame's JSON text."""
    return _encoder.encode(frame)


def decode(text: bytes | str) -> Any:
    """Decode a frame from a screen, or raise one of `DECODE_ERRORS`."""
    return _decoder.decode(text)


def parse_command_id(text: bytes) -> str | None:
    """Return the command id of an otherwise invalid frame, or None."""
    try:
        return _id_decoder.decode(text).id
    except DECODE_ERRORS:
        return None


def encode_part(part: Shape | dict[str, Any]) -> Raw:
    """Return the JSON text of one part, to be put into a snapshot as it is."""
    return Raw(_encoder.encode(part))


def encode_snapshot(number: int, parts: dict[str, Any], kept: tuple[str, ...] = ()) -> bytes:
    """Return the JSON text of a snapshot."""
    return _encoder.encode(Snapshot(number=number, parts=parts, kept=kept))


def encode_patch(part: str, after: int, upto: int, patch: object) -> bytes:
    """Return the JSON text of a patch."""
    return _encoder.encode(Patch(part=part, after=after, upto=upto, patch=patch))


def frame(text: bytes) -> bytes:
    """Return a complete unmasked WebSocket text frame (RFC 6455, server to client)."""
    length = len(text)
    if length < 126:
        return struct.pack("!BB", TEXT_FRAME, length) + text
    if length < 1 << 16:
        return struct.pack("!BBH", TEXT_FRAME, 126, length) + text
    return struct.pack("!BBQ", TEXT_FRAME, 127, length) + text
