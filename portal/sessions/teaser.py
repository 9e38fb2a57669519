"""The next and the last session, for the home page while the council is not sitting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.clock import hall_time
from hub.meeting.kinds import Stage
from portal.live.showing import public_sitting
from portal.sessions.showing import published
from portal.sessions.wording import day_of, days

if TYPE_CHECKING:
    from office.publishing.sessions.public import Session
    from portal.kit.visit import Visit


def teaser(visit: Visit) -> dict[str, object]:
    sessions, now = published(visit), f"{hall_time(visit.now):%Y-%m-%dT%H:%M}"
    ahead = [(starts, it) for it in sessions if (starts := _next_start(it, now))]
    starts, coming = min(ahead, key=lambda it: it[0]) if ahead else ("", None)
    last = next((it for it in sessions if it is not coming and it.starts <= now), None)
    if not (coming or last):
        return {}
    values = {"next": coming, "day": day_of(starts), "hour": starts[11:16]} | _looking_back(last)
    return values | {"not_sitting": public_sitting(visit).standing == "none"}


def _next_start(session: Session, now: str) -> str:
    """A time without an hour lies ahead for the whole of its day."""
    planned = [it.starts for it in session.sittings if it.stage is Stage.PLANNED and it.starts]
    if session.stage is Stage.PLANNED:
        planned = planned or [session.starts]
    ahead = (it for it in planned if it >= now[: len(it)])
    return "" if session.stage is Stage.CLOSED else min(ahead, default="")


def _looking_back(last: Session | None) -> dict[str, object]:
    if not last:
        return {"last": None}
    verdicts = [vote.passed for it in last.agenda if (vote := last.vote_by_id.get(it.vote))]
    counted = {"adopted": verdicts.count(True), "rejected": verdicts.count(False)}
    return {"last": last, "days": days(last.starts, last.ends), **counted}
