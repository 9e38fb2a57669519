"""Signalling frames for remote participants' audio and video."""

from typing import Annotated, Literal

from msgspec import Meta, Struct

from hub.frames import CommandId, FromHub, FromScreen
from hub.meeting.media.admission import MOST_AT_ONCE
from hub.meeting.media.call import MAX_CALLERS
from hub.meeting.media.gates import Track

MAX_STAGE = 2
MAX_VOICES = MAX_CALLERS - 1
MAX_FACES = 16
PartyKey = Annotated[
    str, Meta(pattern="^(person|room)/.+$", max_length=100, description="A person or a room.")
]
Description = Annotated[str, Meta(max_length=60_000, description="A session description (SDP).")]
Direction = Literal["sends", "receives"]
RecordingState = Literal[
    "off", "starting", "on", "missing", "full", "failed", "behind", "nothing", "soundless"
]
NetworkFault = Literal[
    "no_public_address", "port_closed", "device_network", "local_network", "relay"
]
Spares = Literal["nothing", "faces", "pictures"]


class Publish(FromScreen, frozen=True, tag="publish"):
    """Send an SDP offer to publish audio and video; `tracks` maps its media sections to tracks.

    `tab` is a connection id that the client chooses. Repeat the frame with the same `tab` to
    restart ICE or add tracks. Set `place` to publish a room's devices.
    """

    id: CommandId
    tab: CommandId
    tracks: Annotated[dict[str, Track], Meta(min_length=1, max_length=6)]
    sdp: Description
    place: bool = False


class Subscribe(FromScreen, frozen=True, tag="subscribe"):
    """Ask to receive audio and video. The hub replies with an SDP offer.

    Its media sections come in this order: `stage` slots (video and audio each), `voices` further
    audio slots, `faces` thumbnails, and `screen` for a shared screen. Screens in the hall are
    offered no voices. Repeat the frame with the same `tab` to restart ICE. With `lobby`, a user who
    may admit people receives only the thumbnails of those waiting, as chosen with `look`.
    """

    id: CommandId
    tab: CommandId
    stage: Annotated[int, Meta(ge=0, le=MAX_STAGE)] = MAX_STAGE
    voices: Annotated[int, Meta(ge=0, le=MAX_VOICES)] = 4
    faces: Annotated[int, Meta(ge=0, le=MAX_FACES)] = 0
    screen: Annotated[int, Meta(ge=0, le=1)] = 0
    lobby: bool = False


class Answer(FromScreen, frozen=True, tag="answer"):
    """Send the SDP answer to the hub's offer."""

    id: CommandId
    tab: CommandId
    sdp: Description


class Look(FromScreen, frozen=True, tag="look"):
    """Choose whose video fills each thumbnail slot. A party you may not see stays blank.

    Until you name somebody, the hub fills the slots with remote senders.
    """

    tab: CommandId
    faces: Annotated[tuple[PartyKey, ...], Meta(max_length=MAX_FACES)]


class Spare(FromScreen, frozen=True, tag="spare"):
    """Save bandwidth: stop receiving thumbnails (`faces`), all video (`pictures`) or `nothing`."""

    tab: CommandId
    spares: Spares


class HangUp(FromScreen, frozen=True, tag="hang_up"):
    """Stop publishing or stop receiving, according to `direction`."""

    tab: CommandId
    direction: Direction


class Described(FromHub, frozen=True, tag="described"):
    """The media request `id` succeeded. `sdp` is the hub's description, empty after `answer`."""

    id: str
    sdp: str = ""


class Turned(FromHub, frozen=True, tag="turned"):
    """The media request `id` failed. `reason` is a key in the catalogue of media messages."""

    id: str
    reason: str


class Slots(FromHub, frozen=True, tag="slots"):
    """The party that each receiving slot carries from now on; an empty string is an empty slot.

    `gallery` lists the parties whose thumbnails you may request with `look`, rooms first.
    """

    tab: str
    stage: tuple[str, ...]
    voices: tuple[str, ...]
    faces: tuple[str, ...]
    screen: tuple[str, ...] = ()
    gallery: tuple[str, ...] = ()


class Staged(FromHub, frozen=True, tag="staged"):
    """Tells a sender which video tracks the hub wants on the connection `tab`.

    `large` is true while its high-resolution video is shown. `screen` is true while it may share
    its screen. The hub sends the frame again when either changes.
    """

    tab: str
    large: bool
    screen: bool


class Parted(FromHub, frozen=True, tag="parted"):
    """A media connection has ended, for the reason in `why`.

    The reason is `left`, `lost`, `never_came`, `broken`, `replaced`, `kicked` or `stopped`, or
    `not_in` if the participant may no longer take part.
    """

    tab: str
    direction: Direction
    why: str


class Unreachable(FromHub, frozen=True, tag="unreachable"):
    """This screen's media connection does not come up at the UDP `port`. No `fault`: it has now.

    `no_public_address`: the screen is outside, and the server offers only private addresses.
    `port_closed`: no device from outside has lately reached the port. `device_network`: others
    have, so this device's network blocks it. `local_network`: the screen has a private address.
    `relay`: the TURN relay does not help either.
    """

    fault: NetworkFault | None = None
    port: int = 0


class Levels(FromHub, frozen=True, tag="levels"):
    """How loud the open voices are, in decibels below the loudest there is; several a second."""

    levels: dict[str, int]


class Recording(FromHub, frozen=True, tag="recording"):
    """The sitting is being recorded, or not any more; every screen shows it while it is."""

    on: bool


class Caption(FromHub, frozen=True, tag="caption"):
    """What a machine heard the hall's speaker say, for displays and the public; no text: nothing.

    Mark it as machine-written. `delay` is the age of its first word in seconds. It may be lost, so
    show it only while `speech` has the floor, and for 15 seconds at most. `speaker` is the name
    of whoever has the floor, because the public is not shown the part `floor`.
    """

    text: str = ""
    speech: str = ""
    delay: int = 0
    speaker: str = ""


class Link(FromHub, frozen=True, tag="link"):
    """For desk and technician: who is connected from afar, and whether the gates are obeyed.

    Up to journal number `in_force` every gate is as the meeting says. `away`: sound and picture
    can't be reached; `lapsed`: no hub has said for two seconds what may pass, so nothing does.
    `settled`: the last change of what may pass is obeyed, so whoever was cut is not heard.
    `connected` are the parties that send, `waiting` those that ask and have not been let in.
    `recording` is `off` where nothing is to be recorded, `starting` and `on` where it is; else what
    is wrong: `missing`, `full` (the disk), `failed`, or `behind`, when some of it is lost;
    `nothing` while neither sound nor picture comes in, `soundless` while only a picture does.
    Of `frozen` nothing has come for three seconds, of `sound_only` no picture. `port_taken` is the
    UDP port that another program has, so that sound and picture can't begin.
    `listening` are those who take part, or ask to, and send nothing.
    """

    in_force: int
    away: bool
    lapsed: bool
    connected: tuple[str, ...]
    waiting: tuple[str, ...] = ()
    settled: bool = True
    recording: RecordingState = "off"
    frozen: tuple[str, ...] = ()
    sound_only: tuple[str, ...] = ()
    port_taken: int = 0
    listening: tuple[str, ...] = ()


class Saw(FromScreen, frozen=True, tag="saw"):
    """Report that the lobby requests of `parties` are visible on a desk that may admit them.

    With `refer`, hand the requests to the secretariat instead; its desks ring again.
    """

    parties: Annotated[tuple[PartyKey, ...], Meta(max_length=MOST_AT_ONCE)]
    refer: bool = False


class SeenShape(Struct, frozen=True, kw_only=True):
    """Who first saw a lobby request at a desk (`name`), and when (`at`).

    `presides` is true for the chair and false for the secretariat.
    """

    name: str
    at: int
    presides: bool


class WaitShape(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A participant's wait in the lobby, which began at `since`.

    `listens` is true if they have no microphone. `referred` is when the request was last referred
    to the secretariat.
    """

    since: int
    seen: SeenShape | None = None
    listens: bool = False
    referred: int = 0


class Lobby(FromHub, frozen=True, tag="lobby"):
    """For whoever may let people in: how each of those who wait stands."""

    waiting: dict[str, WaitShape]


class InLobby(FromHub, frozen=True, tag="in_lobby"):
    """For somebody in the lobby: their `wait` and how many `others` wait; empty once it is over."""

    wait: WaitShape | None = None
    others: int = 0


class Relays(FromHub, frozen=True, tag="relays"):
    """Through which relays (TURN) a device may go, by a name and password that soon expire.

    Said only where the installation has relays, when a screen comes and anew before they expire.
    """

    urls: tuple[str, ...]
    username: str
    credential: str


FRAMES_FROM_SCREEN = (Publish, Subscribe, Answer, Look, Spare, HangUp, Saw)
FRAMES_FROM_HUB = (
    Described,
    Turned,
    Slots,
    Staged,
    Parted,
    Unreachable,
    Levels,
    Recording,
    Caption,
    Link,
    Relays,
    Lobby,
    InLobby,
)
