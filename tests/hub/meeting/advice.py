"""What the hub advises first."""

from hub.meeting.guidance import next_steps
from hub.meeting.state import Meeting
from hub.meeting.steps import Step


def next_step(meeting: Meeting, room: str) -> Step | None:
    """Return the step that a desk offers which has passed over nothing."""
    return next(iter(next_steps(meeting, room)), None)
