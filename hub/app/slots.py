"""Assign sources to a screen's media slots: stage, other voices, thumbnails and screen share."""

from collections.abc import Collection, Iterator
from typing import NamedTuple

from hub import media_frames as say
from hub.meeting.conditions import business_room
from hub.meeting.media.admission import is_admitted, is_afar
from hub.meeting.media.call_access import active_callers
from hub.meeting.media.gates import Gate, Track
from hub.meeting.media.reception import staged, voices
from hub.meeting.media.stage import shares_screen
from hub.meeting.people import Party
from hub.meeting.sitting.closed import eyes_in, shut_out
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewers import ViewerKind
from hub.screens import Screen
from media.engines.interface import SlotSpec

SlotParties = tuple["Party | None", ...]
SlotSources = tuple["tuple[Party, Track] | None", ...]


class SlotCounts(NamedTuple):
    """The number of slots of each kind offered to a screen."""

    stage: int = 0
    voices: int = 0
    faces: int = 0
    screen: int = 0
    lobby: bool = False  # the thumbnails show people in the lobby

    def sections(self, *, heard: bool) -> tuple[SlotSpec, ...]:
        """Return the slots to offer. Audio slots are included only if `heard`."""
        kinds = ("video", "audio") if heard else ("video",)
        stage = [SlotSpec(kind, f"stage{n}") for n in range(self.stage) for kind in kinds]
        others = [SlotSpec("audio", f"voice{n}") for n in range(self.voices if heard else 0)]
        faces = [SlotSpec("video", f"face{n}") for n in range(self.faces)]
        return (*stage, *others, *faces, *(SlotSpec("video", "screen") for _ in range(self.screen)))


class ForwardingState(NamedTuple):
    """A meeting's open gates, and its sending parties with rooms first."""

    passing: frozenset[Gate]
    sending: tuple[Party, ...]


class SlotAssignment(NamedTuple):
    """The source of each slot, and the frame that describes them to the screen."""

    wanted: SlotSources
    slots: say.Slots


class Subscription(NamedTuple):
    """What a screen subscribed to, as which party, and what it drops to save bandwidth."""

    party: Party
    places: SlotCounts
    heard: bool
    tab: str
    faces: tuple[Party, ...] = ()
    spares: say.Spares = "nothing"


def is_shut_out(meeting: Meeting, screen: Screen) -> bool:
    """Return whether a closed sitting hides speakers and attendance from this screen."""
    hidden = shut_out(meeting)
    return bool(hidden and hidden & eyes_in(meeting, screen.room, screen.viewer))


def assign_slots(
    meeting: Meeting, screen: Screen, subscription: Subscription, state: ForwardingState
) -> SlotAssignment:
    """Return each slot's source, in the order in which the slots were offered."""
    room = screen.room
    places = subscription.places
    if is_shut_out(meeting, screen):
        nothing = (None,) * len(places.sections(heard=subscription.heard))
        return SlotAssignment(nothing, say.Slots(subscription.tab, (), (), ()))
    if meeting.online:
        return _assign_call_slots(meeting, subscription, state)
    stage = _pad(staged(meeting, room, subscription.party), places.stage)
    rest = [party for party in voices(meeting, room, subscription.party) if party not in stage]
    others = _pad(rest, places.voices if subscription.heard else 0)
    gallery = _gallery(meeting, screen, subscription, state, stage)
    default_faces = gallery
    if screen.viewer is ViewerKind.HALL:  # the other remote rooms only
        remote = (party for party in gallery if party.room and is_afar(meeting, party))
        default_faces = tuple(party for party in remote if party not in stage)
    thumbnails = _pad(_faces(meeting, subscription, default_faces), places.faces)
    shared = shares_screen(meeting, room)
    shares = _pad([shared] if shared and shared != subscription.party else [], places.screen)
    rows = (stage, others, thumbnails, shares)
    keys = (tuple(party.key if party else "" for party in row) for row in (*rows, gallery))
    return SlotAssignment(tuple(_sources(subscription, *rows)), say.Slots(subscription.tab, *keys))


def _assign_call_slots(
    meeting: Meeting, subscription: Subscription, state: ForwardingState
) -> SlotAssignment:
    """Give every other caller a voice and a face. The gallery lists those who are connected."""
    places = subscription.places
    callers = active_callers(meeting)
    own = callers.pop(subscription.party.person, None)
    seats = {
        caller.seat - (caller.seat > own.seat): Party(person=person)
        for person, caller in callers.items()
        if own and Party(person=person) in state.sending
    }
    cameras = {seat: party for seat, party in seats.items() if callers[party.person].camera}
    rows = (
        _pad((), places.stage),
        _by_seat(seats, places.voices if subscription.heard else 0),
        _by_seat(cameras if subscription.spares == "nothing" else {}, places.faces),
        _pad([party for party in seats.values() if callers[party.person].sharing], places.screen),
    )
    gallery = tuple(seats.values())
    keys = (tuple(party.key if party else "" for party in row) for row in (*rows, gallery))
    return SlotAssignment(tuple(_sources(subscription, *rows)), say.Slots(subscription.tab, *keys))


def _by_seat(seats: dict[int, Party], places: int) -> SlotParties:
    """Keep each party in its slot while others come and go. Higher seats fill the gaps."""
    overflow = (seats[seat] for seat in sorted(seats) if seat >= places)
    return tuple(seats.get(slot) or next(overflow, None) for slot in range(places))


def assign_lobby_slots(subscription: Subscription, waiting: Collection[str]) -> SlotAssignment:
    """Return the requested lobby previews.

    Only parties that sent a `capture` frame are shown: older pages promise that nobody sees them
    yet.
    """
    requested = _pad(subscription.faces, subscription.places.faces)
    thumbnails = tuple(party if party and party.key in waiting else None for party in requested)
    keys = tuple(party.key if party else "" for party in thumbnails)
    return SlotAssignment(
        tuple(_sources(subscription, (), (), thumbnails, ())),
        say.Slots(subscription.tab, (), (), keys),
    )


def _sources(
    subscription: Subscription,
    stage: SlotParties,
    others: SlotParties,
    thumbnails: SlotParties,
    shares: SlotParties,
) -> Iterator[tuple[Party, Track] | None]:
    """Yield each slot's source. A slow connection keeps the names but gets no video."""
    pictures = subscription.spares != "pictures"
    for party in stage:
        yield (party, Track.FULL) if party and pictures else None
        if subscription.heard:
            yield (party, Track.VOICE) if party else None
    yield from ((party, Track.VOICE) if party else None for party in others)
    yield from ((party, Track.THUMBNAIL) if party else None for party in thumbnails)
    yield from ((party, Track.SCREEN) if party and pictures else None for party in shares)


def _faces(
    meeting: Meeting, subscription: Subscription, gallery: tuple[Party, ...]
) -> tuple[Party, ...]:
    """Return the requested thumbnails, or the gallery by default."""
    if subscription.spares != "nothing":
        return ()
    return (
        tuple(party for party in subscription.faces if is_admitted(meeting, party))
        if subscription.faces
        else gallery
    )


def _gallery(
    meeting: Meeting,
    screen: Screen,
    subscription: Subscription,
    state: ForwardingState,
    stage: SlotParties,
) -> tuple[Party, ...]:
    """Return the remote senders who are not on stage. A hall display gets those on stage too."""
    if not subscription.places.faces:
        return ()
    into = business_room(meeting, screen.room)
    left_out = (
        (subscription.party,) if screen.viewer is ViewerKind.HALL else (subscription.party, *stage)
    )
    return tuple(
        party
        for party in state.sending
        if party not in left_out and Gate(party, Track.THUMBNAIL, into) in state.passing
    )


def _pad(parties: Collection[Party], places: int) -> SlotParties:
    """Truncate the parties, or pad them with None, to the number of slots."""
    first = tuple(parties)[:places]
    return (*first, *(None,) * (places - len(first)))
