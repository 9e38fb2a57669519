"""What the hub advises first."""

from hub.meeting.agenda.guidance import next_steps
from hub.meeting.agenda.steps import Step
from hub.meeting.state.meeting import Meeting


def next_step(meeting: Meeting, room: str) -> Step | None:
    """Return the step that a desk offers which has passed over nothing."""
    return next(iter(next_steps(meeting, room)), None)
