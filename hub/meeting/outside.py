"""The meeting as those know it whom closed times have shut out; all they see is made of this.

They learn who belongs and attends, how far the programme has come, and who speaks and waits now.
Of the business they learn what was done before them, and what `airing.py` says was taken up since.
A field of the meeting that is not named here is empty for them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.agenda.progress import progress
from hub.meeting.sitting.sieve import Sieve, among, those_among
from hub.meeting.speaking.outside_floor import known_questioning, known_requests, known_speaking
from hub.meeting.state.meeting import Item, Meeting, Scene
from hub.meeting.votes.outside_votes import known_decisions
from hub.meeting.votes.votes import OVER

if TYPE_CHECKING:
    from hub.meeting.state.course_state import Progress
    from hub.meeting.state.meeting import Room

STANDING = (
    *("number", "at", "mark", "simulation", "session", "settings", "rules", "citations"),
    *("people", "groups", "plan", "sittings", "sitting", "attendance", "admitted", "hours"),
    "credentials",  # tablets enrol them unasked, and must know theirs to vote
    "sent_out",  # it keeps no reason that was given in a closed time
    "presentations",  # none outlasts the beginning of a closed time, and none begins in it
)
PROGRESS = ("stage", "started_at", "used", "minutes", "sitting", "parent")
UNNAMED = "Nội dung họp kín"  # in the language of the programme it stands in
MOST_REMEMBERED = 16

_last: dict[frozenset[int], tuple[Meeting, Meeting]] = {}


def known_outside(meeting: Meeting, veils: frozenset[int]) -> Meeting:
    """Return the meeting without what happened behind the veils in these places."""
    if not veils:
        return meeting
    whole, known = _last.get(veils, (None, meeting))
    if whole is not meeting:
        known = _sharing(_sifted(Sieve(meeting, veils)), known)
        if len(_last) >= MOST_REMEMBERED:
            _last.clear()
        _last[veils] = meeting, known
    return known


def _sharing(made: Meeting, earlier: Meeting) -> Meeting:
    """Return a meeting with the earlier one's pieces where they are equal: no part is made anew."""
    names = (name for name in Meeting.__struct_fields__ if name not in STANDING)
    pieces = ((name, getattr(earlier, name)) for name in names)
    return replace(made, **{name: one for name, one in pieces if one == getattr(made, name)})


def _sifted(sieve: Sieve) -> Meeting:
    whole = sieve.meeting
    known = Meeting(
        **{name: getattr(whole, name) for name in STANDING},
        items=_items(sieve),
        agenda=whole.agenda,
        progress_told=_progress(sieve),
        notices=sieve.sift("notice", lambda meeting: meeting.notices),
        requests=known_requests(sieve),
        speaking=known_speaking(sieve),
    )
    known = known_questioning(sieve, known_decisions(sieve, known))
    rooms = {key: _room(sieve, known, room) for key, room in whole.rooms.items()}
    return _with_keys(sieve, replace(known, rooms=rooms))


def _with_keys(sieve: Sieve, known: Meeting) -> Meeting:
    """Tell of a sealing that a closed time touched only once a public vote depends on it."""
    whole = sieve.meeting
    due = any(vote.verifiable and vote.stage not in OVER for vote in known.votes.values())
    touched = (veil.after for veil in sieve.veils if veil.before.sealing is not veil.after.sealing)
    public = whole.sealing is not None and all(
        int(whole.sealing.id) > one.number for one in touched
    )
    if due:
        return replace(known, sealing=whole.sealing, committee=whole.committee)
    return replace(known, sealing=whole.sealing) if public else known


def _progress(sieve: Sieve) -> Progress:
    """Return how far the programme is, without whether a closed time has left a vote to come."""
    private: set[str | None] = set()
    for veil in sieve.veils:
        was = veil.before.items
        private |= {key for key, item in veil.after.items.items() if was.get(key) is not item}
        private |= {room.item for room in veil.before.rooms.values()}
    now = progress(sieve.meeting)
    return now._replace(owed=now.owed - private)


def _items(sieve: Sieve) -> dict[str, Item]:
    """Return the items; an unknown one keeps its place, so that all screens number them alike."""
    known = sieve.sift("item", lambda meeting: meeting.items, PROGRESS)
    return {key: known.get(key) or _unnamed(item) for key, item in sieve.meeting.items.items()}


def _unnamed(item: Item) -> Item:
    return Item(id=item.id, title=UNNAMED, **{name: getattr(item, name) for name in PROGRESS})


def _room(sieve: Sieve, known: Meeting, room: Room) -> Room:
    return replace(
        room,
        vote=among(room.vote, known.votes),
        parked=those_among(room.parked, known.requests),
        scene=room.scene if _may_show(sieve, known, room) else Scene(style=room.scene.style),
        undoable=None,
    )


def _may_show(sieve: Sieve, known: Meeting, room: Room) -> bool:
    """Say whether the scene that the desk has fixed tells nothing of a closed time."""
    scene = room.scene
    if scene.summary and scene.summary not in known.procedure.summaries:
        return False
    return not scene.text or not any(
        _words(veil.before, room.id) != scene.text == _words(veil.after, room.id)
        and not sieve.aired(("words", scene.text), veil)
        for veil in sieve.veils
    )


def _words(meeting: Meeting, room: str) -> str:
    return meeting.rooms[room].scene.text if room in meeting.rooms else ""
