"""What the wall knows once there has been a closed time: the desk's preview must not know more."""

from hub.meeting.agenda.agenda import agenda_part
from hub.meeting.agenda.version_shapes import VersionsPart
from hub.meeting.agenda.version_views import versions_part
from hub.meeting.personnel.election_shapes import ElectionsPart, elections_part
from hub.meeting.questioning.question_shapes import QuestioningPart
from hub.meeting.questioning.question_views import questioning_part
from hub.meeting.shape import Shape
from hub.meeting.shapes import AgendaPart
from hub.meeting.sitting.group_shapes import GroupsPart
from hub.meeting.sitting.group_views import groups_part
from hub.meeting.speaking.floor_shapes import floor_part
from hub.meeting.speaking.speech_shapes import FloorPart
from hub.meeting.state.meeting import Meeting
from hub.meeting.verifiable.box_part import BoxPart, box_part
from hub.meeting.votes.procedure_shapes import ProceedingsPart
from hub.meeting.votes.procedure_views import proceedings_part


class WallPart(Shape, frozen=True):
    """Part `wall`: other parts as the hall displays receive them, for the desk's preview.

    It stays empty until the session first sits in private. `hidden` is true while a closed sitting
    excludes the displays. `vote` is the id of the room's vote as the displays know it.
    """

    hidden: bool
    vote: str | None = None
    agenda: AgendaPart | None = None
    floor: FloorPart | None = None
    questioning: QuestioningPart | None = None
    proceedings: ProceedingsPart | None = None
    groups: GroupsPart | None = None
    versions: VersionsPart | None = None
    elections: ElectionsPart | None = None
    box: BoxPart | None = None


def wall_part(meeting: Meeting, place: str, *, hidden: bool) -> WallPart:
    """Return what the wall of a room is drawn from, given the meeting as walls know it."""
    if hidden:
        return WallPart(hidden=True)
    return WallPart(
        hidden=False,
        vote=meeting.rooms[place].vote,
        agenda=agenda_part(meeting, place),
        floor=floor_part(meeting, place),
        questioning=questioning_part(meeting, place),
        proceedings=proceedings_part(meeting),
        groups=groups_part(meeting),
        versions=versions_part(meeting),
        elections=elections_part(meeting),
        box=box_part(meeting, place),
    )
