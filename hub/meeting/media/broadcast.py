"""What the journal lets the public hear and see. No setting opens a closed sitting to it."""

from hub.meeting.base import HALL
from hub.meeting.kinds import Stage
from hub.meeting.media.stage import on_stage
from hub.meeting.people import Party
from hub.meeting.sitting.disclosure import matters_of
from hub.meeting.sitting.roll import party_of
from hub.meeting.state.meeting import Meeting


def public_stretch(meeting: Meeting) -> tuple[str, int] | None:
    """Name the public time under way. It is another after each closed time, however short."""
    sitting = meeting.sittings.get(meeting.sitting or "")
    if sitting is None or sitting.stage is not Stage.OPEN or sitting.closed:
        return None
    return sitting.id, len(sitting.private)


def items_in_hand(meeting: Meeting) -> set[str]:
    """Return the plenary's item, and those of its speech and its vote, which may be others."""
    hall = meeting.rooms[HALL]
    items = {hall.item}
    if hall.speech and (request := meeting.requests.get(hall.speech.request)):
        items.add(request.item)
    if vote := meeting.votes.get(hall.vote or ""):
        items |= {key for kind, key in matters_of(meeting, vote) if kind == "item"}
    return {item for item in items if item}


def filmed(meeting: Meeting) -> tuple[Party, ...]:
    """Return whose camera to show, the best first: the speaker's or the chair's, the hall's."""
    speech = meeting.rooms[HALL].speech
    if speech and speech.person in meeting.people:
        return party_of(meeting, speech.person), Party(room=HALL)
    return *on_stage(meeting, HALL)[:1], Party(room=HALL)
