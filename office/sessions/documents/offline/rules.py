"""How long a tablet may keep a document, and how fast a hall full of tablets may fetch."""

from datetime import date, datetime, time, timedelta

from hub.meeting.base import SECOND
from hub.meeting.kinds import Stage, VoteStage
from hub.meeting.rules.day_count import HALL_ZONE
from hub.meeting.state.meeting import Meeting
from office.sessions.documents.rules import Offline

OVERTIME = 12 * 3600  # seconds, for a session that has no last day or is past it
# Bytes a second for all tablets together. During a sitting the Wi-Fi belongs to the live screens.
QUIET_RATE, SITTING_RATE = 12_000_000, 2_500_000
MOST_PACKS = 20  # a second, however small they are
LONGEST_PAUSE = 300.0


def may_keep(rule: str, meeting: Meeting) -> bool:
    if rule == Offline.SESSION:
        return meeting.session.stage is not Stage.CLOSED
    return rule == Offline.ALWAYS


def session_seconds(meeting: Meeting, now: int) -> int:
    """Return for how many more seconds an offline tablet may assume that the session goes on.

    That is until the end of its last planned day, but at least `OVERTIME`. It is 0 once the session
    has closed.
    """
    if meeting.session.stage is Stage.CLOSED:
        return 0
    planned = (meeting.session.ends, *(sitting.ends for sitting in meeting.sittings.values()))
    return max(OVERTIME, *(_end_of_day(text) - now // SECOND for text in planned))


def _end_of_day(text: str) -> int:
    try:
        following = date.fromisoformat(text[:10]) + timedelta(days=1)
    except ValueError, OverflowError:
        return 0
    return int(datetime.combine(following, time(), HALL_ZONE).timestamp())


def is_voting(meeting: Meeting) -> bool:
    return any(vote.stage is VoteStage.OPEN for vote in meeting.votes.values())


def is_sitting(meeting: Meeting) -> bool:
    return any(sitting.stage is Stage.OPEN for sitting in meeting.sittings.values())


def next_turn(last: float, now: float, size: int, meeting: Meeting) -> float:
    """Return when a tablet that got `size` bytes may ask again.

    `last` is the latest such time given to any tablet.
    """
    takes = max(size / (SITTING_RATE if is_sitting(meeting) else QUIET_RATE), 1 / MOST_PACKS)
    return min(max(last, now) + takes, now + LONGEST_PAUSE)
