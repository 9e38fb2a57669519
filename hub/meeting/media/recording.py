"""Which sitting is being recorded just now, and whom its film shows."""

from msgspec import Struct

from hub.meeting.base import HALL
from hub.meeting.kinds import Stage
from hub.meeting.media.call_access import filmed
from hub.meeting.media.stage import on_stage
from hub.meeting.people import Party
from hub.meeting.sitting.closed import stops_recording
from hub.meeting.state.meeting import Meeting


class Recorded(Struct, frozen=True):
    """A sitting that is being recorded; its film shows the first of `stage` who sends a picture."""

    sitting: str
    stage: tuple[Party, ...]


def recorded(meeting: Meeting) -> Recorded | None:
    """Return what is recorded just now: nothing in breaks and, as the law has it, in private.

    Whoever stands first before the plenary is filmed, and the hall itself while they sit in it.
    """
    sitting = meeting.sittings.get(meeting.sitting or "")
    if sitting is None or sitting.stage is not Stage.OPEN or not meeting.settings.record_sittings:
        return None
    if stops_recording(meeting):
        return None
    if meeting.online:
        return Recorded(sitting.id, (Party(person=filmed(meeting)),))
    return Recorded(sitting.id, (*on_stage(meeting, HALL)[:1], Party(room=HALL)))
