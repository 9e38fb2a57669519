"""Whom each place of a screen shows: who stands before it, other voices, a shared screen, faces."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from hub import media_frames as say
from hub.meeting.conditions import business_room
from hub.meeting.eyes import Eyes
from hub.meeting.media.admission import is_admitted, is_afar
from hub.meeting.media.gates import Gate, Track
from hub.meeting.media.reception import staged, voices
from hub.meeting.media.stage import shares_screen
from hub.meeting.sitting.closed import eyes_in, shut_out
from media.engine import Place

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from hub.gallery import Screen
    from hub.meeting.people import Party
    from hub.meeting.state.meeting import Meeting

Filled = tuple["Party | None", ...]
Wanted = tuple["tuple[Party, Track] | None", ...]


class Places(NamedTuple):
    """How many places of each kind a screen has been offered."""

    stage: int = 0
    voices: int = 0
    faces: int = 0
    screen: int = 0
    lobby: bool = False  # the faces are of those who wait

    def sections(self, *, heard: bool) -> tuple[Place, ...]:
        """Return the places to offer: on the stage a picture and, where it is heard, a voice."""
        kinds = ("video", "audio") if heard else ("video",)
        stage = [Place(kind, f"stage{n}") for n in range(self.stage) for kind in kinds]
        others = [Place("audio", f"voice{n}") for n in range(self.voices if heard else 0)]
        faces = [Place("video", f"face{n}") for n in range(self.faces)]
        return (*stage, *others, *faces, *(Place("video", "screen") for _ in range(self.screen)))


class Around(NamedTuple):
    """What passes in a meeting just now, and who sends, the rooms first."""

    passing: frozenset[Gate]
    sending: tuple[Party, ...]


class Showing(NamedTuple):
    """What the places of one screen are to show: each with its track, and as the screen is told."""

    wanted: Wanted
    slots: say.Slots


class Look(NamedTuple):
    """What one screen has asked to see, as whom, and what its line is too narrow for."""

    party: Party
    places: Places
    heard: bool
    tab: str
    faces: tuple[Party, ...] = ()
    spares: say.Spares = "nothing"


def is_shut_out(meeting: Meeting, screen: Screen) -> bool:
    """Say whether a closed sitting hides from this screen even who speaks and who attends."""
    hidden = shut_out(meeting)
    return bool(hidden and hidden & eyes_in(meeting, screen.room, screen.eyes))


def showing(meeting: Meeting, screen: Screen, look: Look, around: Around) -> Showing:
    """Return what each place shows, in the order in which the places were offered."""
    room, places = screen.room, look.places
    if is_shut_out(meeting, screen):
        nothing = (None,) * len(places.sections(heard=look.heard))
        return Showing(nothing, say.Slots(look.tab, (), (), ()))
    stage = _filled(staged(meeting, room, look.party), places.stage)
    rest = [one for one in voices(meeting, room, look.party) if one not in stage]
    others = _filled(rest, places.voices if look.heard else 0)
    gallery = _gallery(meeting, screen, look, around, stage)
    unasked = gallery
    if screen.eyes is Eyes.HALL:  # the other remote rooms only
        away = (one for one in gallery if one.room and is_afar(meeting, one))
        unasked = tuple(one for one in away if one not in stage)
    small = _filled(_faces(meeting, look, unasked), places.faces)
    shared = shares_screen(meeting, room)
    shares = _filled([shared] if shared and shared != look.party else [], places.screen)
    rows = (stage, others, small, shares)
    keys = (tuple(one.key if one else "" for one in row) for row in (*rows, gallery))
    return Showing(tuple(_wanted(look, *rows)), say.Slots(look.tab, *keys))


def in_lobby(look: Look, knocking: Collection[str]) -> Showing:
    """Return the faces asked for, each in its place.

    Only who is `knocking` with `capture` is shown: older pages promise that nobody sees them yet.
    """
    named = _filled(look.faces, look.places.faces)
    small = tuple(one if one and one.key in knocking else None for one in named)
    keys = tuple(one.key if one else "" for one in small)
    return Showing(tuple(_wanted(look, (), (), small, ())), say.Slots(look.tab, (), (), keys))


def _wanted(
    look: Look, stage: Filled, others: Filled, small: Filled, shares: Filled
) -> Iterator[tuple[Party, Track] | None]:
    """Yield each place's source; a narrow line keeps the names and does without pictures."""
    pictures = look.spares != "pictures"
    for one in stage:
        yield (one, Track.FULL) if one and pictures else None
        if look.heard:
            yield (one, Track.VOICE) if one else None
    yield from ((one, Track.VOICE) if one else None for one in others)
    yield from ((one, Track.THUMBNAIL) if one else None for one in small)
    yield from ((one, Track.SCREEN) if one and pictures else None for one in shares)


def _faces(meeting: Meeting, look: Look, gallery: tuple[Party, ...]) -> tuple[Party, ...]:
    """Return whose small pictures are shown: those asked for, else the first of the gallery."""
    if look.spares != "nothing":
        return ()
    return tuple(one for one in look.faces if is_admitted(meeting, one)) if look.faces else gallery


def _gallery(
    meeting: Meeting, screen: Screen, look: Look, around: Around, stage: Filled
) -> tuple[Party, ...]:
    """Return whoever sends from afar and is not on the stage; a wall's gallery has those too."""
    if not look.places.faces:
        return ()
    into = business_room(meeting, screen.room)
    left_out = (look.party,) if screen.eyes is Eyes.HALL else (look.party, *stage)
    return tuple(
        one
        for one in around.sending
        if one not in left_out and Gate(one, Track.THUMBNAIL, into) in around.passing
    )


def _filled(parties: Collection[Party], places: int) -> Filled:
    """Return so many places, filled in order as far as it goes."""
    found = tuple(parties)[:places]
    return (*found, *(None,) * (places - len(found)))
