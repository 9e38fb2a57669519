"""Decides which of a council session's pages also exist for the meeting of a smaller body.

Such a meeting, of a committee for example, is stored as a session with a `Host`. An instant meeting
is one that was started without planning. Pages that are not listed are for the council's sessions
only.
"""

from hub.meeting.state.host_state import Host, MeetingPurpose
from office.kit.slice import SESSION

SESSION_ROOTS = (SESSION, "/my/convening/{session}", "/my/comments/{session}")
# The path segment after `SESSION`. Whoever starts an instant meeting is its secretary, so nothing
# here may change accounts or reach beyond the meeting.
EVERY_MEETING = frozenset({"documents", "recordings", "transcripts", "replay", "paper", "counts"})
PLANNED_MEETING = EVERY_MEETING | {"publishing", "archive", "settings"}


def for_meeting(route: str, host: Host) -> bool:
    """Return whether a body's meeting has the page at this route.

    It always has the overview, which leads to the meeting's own page.
    """
    if route == SESSION or not route.startswith(SESSION_ROOTS):
        return True
    segment = route.removeprefix(f"{SESSION}/").partition("/")[0]
    if segment == "questioning":
        return host.purpose is MeetingPurpose.QUESTIONING
    return segment in (EVERY_MEETING if host.instant else PLANNED_MEETING)
