"""Frames that report whether the hall can hear remote speakers."""

from typing import Annotated, Literal

from msgspec import Meta, Struct

from hub.frames import FromHub, FromScreen
from hub.media_frames import MAX_FACES, PartyKey

MicrophoneState = Literal["closed", "open", "muted", "silent", "missing", "left"]
PlaybackState = Literal["plays", "blocked", "no_device", "unconnected"]
LoudspeakerState = Literal["plays", "blocked", "no_device", "unconnected", "no_display", "unknown"]
VoiceState = Literal[
    "called", "starting", "heard", "muted", "microphone", "line", "loudspeaker", "left"
]


class Capture(FromScreen, frozen=True, tag="capture"):
    """Say how the microphone of this device afar stands, from asking to enter until `left`.

    It is `closed` until its owner opens it, `muted` by their own hand after that, `silent` when it
    is open and gives no signal, `missing` when there is none. With `ready` a room's operator says
    that the next speaker of the room may be called; with `spare`, that another microphone hears.
    """

    microphone: MicrophoneState
    ready: bool = False
    spare: bool = False


class Playback(FromScreen, frozen=True, tag="playback"):
    """Say, as a display, whether sound plays, whose voices it has just played, whose pictures move.

    `blocked`: the browser waits for a touch. `unconnected`: nothing reaches this display.
    """

    state: PlaybackState
    sounding: Annotated[tuple[PartyKey, ...], Meta(max_length=MAX_FACES)] = ()
    moving: Annotated[tuple[PartyKey, ...], Meta(max_length=MAX_FACES)] = ()


class Remind(FromScreen, frozen=True, tag="remind"):
    """Ask, from the desk, somebody afar to look at their microphone, or `switch` to the spare."""

    party: PartyKey
    switch: bool = False


class Reminded(FromHub, frozen=True, tag="reminded"):
    """The desk asks whoever is before this screen to look at their microphone, or to `switch`."""

    switch: bool = False


class VoiceShape(Struct, frozen=True, kw_only=True):
    """How one voice from afar fares, and since when by the hub's clock.

    `called`: not opened yet. `starting`: open, and the hall has not played it yet. `microphone`,
    `line` and `loudspeaker` name the first link that is broken. `person` is who speaks, `operator`
    the name of whoever looks after their room's devices.
    """

    state: VoiceState
    since: int
    person: str = ""
    operator: str = ""


class MuteDisplay(Struct, frozen=True):
    """A hall display that plays no sound, and why."""

    name: str
    state: Literal["blocked", "no_device", "unconnected"]


class Audibility(FromHub, frozen=True, tag="audibility"):
    """Whether the hall hears those afar who may be heard; the desk and they are told the same.

    The `loudspeaker` is `unknown` while no display tells of it. `ready` are the rooms whose next
    speaker may be called, `frozen` those whose picture comes and stands still on the wall,
    `spare` those with another microphone that hears something. `needed`: somebody takes part from
    afar or is expected to, so a silent hall is worth a warning. `hall_silent`: the hall's own sound
    is being sent, and has been nothing but silence for some seconds. `mute` are the displays that
    play nothing while another plays. Any of them may feed the loudspeakers, so the `loudspeaker` is
    then `unknown` and no voice is `heard`.
    """

    loudspeaker: LoudspeakerState
    voices: dict[str, VoiceShape]
    ready: tuple[str, ...] = ()
    frozen: tuple[str, ...] = ()
    spare: tuple[str, ...] = ()
    needed: bool = False
    hall_silent: bool = False
    mute: tuple[MuteDisplay, ...] = ()


FRAMES_FROM_SCREEN = (Capture, Playback, Remind)
FRAMES_FROM_HUB = (Reminded, Audibility)
