"""Filter the meeting for viewers who were excluded from closed periods of a sitting.

They see members, attendance, the programme's progress, and who speaks and waits now. Of the
business, they see what was done in their presence or disclosed since
(`hub/meeting/sitting/disclosure.py`). Any field that is not listed here is empty for them.
"""

from msgspec.structs import replace

from hub.meeting.agenda.progress import progress
from hub.meeting.sitting.privacy_filter import PrivacyFilter, among, those_among
from hub.meeting.speaking.outside_floor import known_questioning, known_requests, known_speaking
from hub.meeting.state.course_state import Progress
from hub.meeting.state.meeting import Item, Meeting, Room, Scene
from hub.meeting.votes.outside_votes import known_decisions
from hub.meeting.votes.votes import OVER

STANDING = (
    *("number", "at", "mark", "simulation", "session", "settings", "rules", "citations"),
    *("people", "groups", "plan", "sittings", "sitting", "attendance", "admitted", "hours"),
    *("deleted", "convener", "host", "leavers", "first_presidium"),
    "credentials",  # tablets enrol them automatically, and need theirs to vote
    "losses",  # they hold no title from a closed period
    "call",  # who is in it now
    "sent_out",  # holds no reason given in a closed period
    "presentations",  # a closed period ends them, and none starts during one
)
PROGRESS = ("stage", "started_at", "used", "minutes", "sitting", "parent")
UNNAMED = "Nội dung họp kín"  # in the programme's language
CACHE_SIZE = 16

_cache: dict[frozenset[int], tuple[Meeting, Meeting]] = {}


def without_closed_periods(meeting: Meeting, periods: frozenset[int]) -> Meeting:
    """Return the meeting without what happened in the closed periods with these indexes."""
    if not periods:
        return meeting
    full, visible = _cache.get(periods, (None, meeting))
    if full is not meeting:
        visible = _reuse_unchanged(_filter_meeting(PrivacyFilter(meeting, periods)), visible)
        if len(_cache) >= CACHE_SIZE:
            _cache.clear()
        _cache[periods] = meeting, visible
    return visible


def without_any_closed_period(meeting: Meeting) -> Meeting:
    """Remove all closed periods, including those that excluded no screen."""
    veils, airings = meeting.privacy
    if any(not veil.eyes for veil in veils):
        aired = tuple(
            airing for airing in airings if not any(veil.covers(airing.number) for veil in veils)
        )
        meeting = replace(meeting, privacy=meeting.privacy._replace(airings=aired))
    return without_closed_periods(meeting, frozenset(range(len(veils))))


def _reuse_unchanged(filtered: Meeting, earlier: Meeting) -> Meeting:
    """Reuse the earlier meeting's objects where they are equal, so that cached parts stay valid."""
    names = (name for name in Meeting.__struct_fields__ if name not in STANDING)
    pieces = ((name, getattr(earlier, name)) for name in names)
    return replace(
        filtered, **{name: value for name, value in pieces if value == getattr(filtered, name)}
    )


def _filter_meeting(privacy: PrivacyFilter) -> Meeting:
    full = privacy.meeting
    visible = Meeting(
        **{name: getattr(full, name) for name in STANDING},
        items=_items(privacy),
        agenda=full.agenda,
        progress_told=_progress(privacy),
        notices=privacy.sift("notice", lambda meeting: meeting.notices),
        notes=privacy.sift("note", lambda meeting: meeting.notes),
        requests=known_requests(privacy),
        speaking=known_speaking(privacy),
    )
    visible = known_questioning(privacy, known_decisions(privacy, visible))
    rooms = {key: _room(privacy, visible, room) for key, room in full.rooms.items()}
    return _with_keys(privacy, replace(visible, rooms=rooms))


def _with_keys(privacy: PrivacyFilter, visible: Meeting) -> Meeting:
    """Hide a key ceremony that a closed period touched, until a public vote depends on it."""
    full = privacy.meeting
    due = any(vote.verifiable and vote.stage not in OVER for vote in visible.votes.values())
    touched = (
        period.after
        for period in privacy.veils
        if period.before.sealing is not period.after.sealing
    )
    public = full.sealing is not None and all(
        int(full.sealing.id) > after.number for after in touched
    )
    if due:
        return replace(visible, sealing=full.sealing, committee=full.committee)
    return replace(visible, sealing=full.sealing) if public else visible


def _progress(privacy: PrivacyFilter) -> Progress:
    """Return the programme's progress, without the votes that a closed period left pending."""
    private: set[str | None] = set()
    for period in privacy.veils:
        before = period.before.items
        private |= {key for key, item in period.after.items.items() if before.get(key) is not item}
        private |= {room.item for room in period.before.rooms.values()}
    current = progress(privacy.meeting)
    return current._replace(owed=current.owed - private)


def _items(privacy: PrivacyFilter) -> dict[str, Item]:
    """Return the items. Hidden ones keep their position, so all screens number them alike."""
    visible = privacy.sift("item", lambda meeting: meeting.items, PROGRESS)
    return {key: visible.get(key) or _unnamed(item) for key, item in privacy.meeting.items.items()}


def _unnamed(item: Item) -> Item:
    return Item(id=item.id, title=UNNAMED, **{name: getattr(item, name) for name in PROGRESS})


def _room(privacy: PrivacyFilter, visible: Meeting, room: Room) -> Room:
    return replace(
        room,
        vote=among(room.vote, visible.votes),
        promises=those_among(room.promises, visible.questioning.promises),
        parked=those_among(room.parked, visible.requests),
        scene=room.scene if _may_show(privacy, visible, room) else Scene(style=room.scene.style),
        undoable=None,
    )


def _may_show(privacy: PrivacyFilter, visible: Meeting, room: Room) -> bool:
    """Return whether the scene that the desk selected reveals nothing of a closed period."""
    scene = room.scene
    if scene.summary and scene.summary not in visible.procedure.summaries:
        return False
    return not scene.text or not any(
        _scene_text(period.before, room.id) != scene.text == _scene_text(period.after, room.id)
        and not privacy.aired(("words", scene.text), period)
        for period in privacy.veils
    )


def _scene_text(meeting: Meeting, room: str) -> str:
    return meeting.rooms[room].scene.text if room in meeting.rooms else ""
