"""When the items that have not begun are expected."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from hub.meeting.kinds import ItemStage, Stage

if TYPE_CHECKING:
    from collections.abc import Iterator

    from office.publishing.sessions.public import Session, Sitting
    from portal.live.showing import Shown

_TAKEN = (ItemStage.UNDER_WAY, ItemStage.FINISHED)


def expected(session: Session, live: Shown | None = None) -> dict[str, str]:
    """Return hours by item. After an item of unknown length, its sitting has no more.

    While the session sits, the hall's own forecast replaces the edition's for all that has begun.
    """
    coming = [it for it in session.sittings if Stage.CLOSED not in (it.stage, session.stage)]
    heard: dict[str, str] = {}
    if live and live.session and live.session.id == session.id:
        heard = {topic.id: live.hour(at) for at, topic in live.timetable if topic}
        begun = {it.sitting for it in session.agenda if it.id in heard}
        coming = [it for it in coming if not it.opened_at and it.id not in begun]
    return dict(pair for it in coming for pair in _in_sitting(session, it)) | heard


def _in_sitting(session: Session, sitting: Sitting) -> Iterator[tuple[str, str]]:
    """An item within another takes its time from that one."""
    own = (it for it in session.agenda if it.sitting == sitting.id and not it.parent)
    items = [it for it in own if it.stage is not ItemStage.DROPPED]
    at = datetime.fromisoformat(sitting.starts) if sitting.starts[10:] else None
    if sitting.opened_at:
        at = now = session.published or sitting.opened_at
        for it in items:
            if it.stage is ItemStage.UNDER_WAY and it.started_at:
                at = max(now, it.started_at + timedelta(minutes=it.minutes)) if it.minutes else None
    for it in items:
        if at and it.stage not in _TAKEN:
            yield it.id, f"{at:%H:%M}"
            at = at + timedelta(minutes=it.minutes) if it.minutes else None
