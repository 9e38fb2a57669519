"""The next and the last session, for the home page while the council is not sitting."""

from collections import Counter

from hub.clock import localtime
from hub.meeting.kinds import Stage
from hub.meeting.votes.descriptions import INCIDENTAL
from office.public.publishing.sessions.public import Session
from portal.kit.requests import PortalRequest
from portal.live.public_state import public_sitting
from portal.sessions.context import published_sessions
from portal.sessions.texts import day_of, days


def teaser(request: PortalRequest) -> dict[str, object]:
    sessions = [session for session in published_sessions(request) if not session.body]
    now = f"{localtime(request.now):%Y-%m-%dT%H:%M}"
    ahead = [(starts, session) for session in sessions if (starts := _next_start(session, now))]
    starts, coming = min(ahead, key=lambda entry: entry[0]) if ahead else ("", None)
    last = next(
        (session for session in sessions if session is not coming and session.starts <= now), None
    )
    if not (coming or last):
        return {}
    values = {"next": coming, "day": day_of(starts), "hour": starts[11:16]} | _looking_back(last)
    return values | {"not_sitting": public_sitting(request).standing == "none"}


def _next_start(session: Session, now: str) -> str:
    """Return when a session's next sitting is planned to begin, or "".

    A time without an hour lies ahead for the whole of its day.
    """
    planned = [
        sitting.starts
        for sitting in session.sittings
        if sitting.stage is Stage.PLANNED and sitting.starts
    ]
    if session.stage is Stage.PLANNED:
        planned = planned or [session.starts]
    ahead = (value for value in planned if value >= now[: len(value)])
    return "" if session.stage is Stage.CLOSED else min(ahead, default="")


def _looking_back(last: Session | None) -> dict[str, object]:
    if not last:
        return {"last": None}
    return {"last": last, "days": days(last.starts, last.ends), **count_verdicts(last)}


def count_verdicts(session: Session) -> dict[str, int]:
    """Count what a session adopted and rejected, without votes on amendments and the like.

    One vote on a list of drafts counts once for each draft.
    """
    drafts = Counter(item.vote for item in session.agenda)
    votes = (
        result
        for result in session.votes
        if not (result.description and result.description.kind in INCIDENTAL)
    )
    verdicts = [vote.passed for vote in votes for _ in range(drafts[vote.id] or 1)]
    return {"adopted": verdicts.count(True), "rejected": verdicts.count(False)}
