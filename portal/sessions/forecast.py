"""Estimates when the agenda items that have not begun will begin."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from hub.meeting.kinds import ItemStage, Stage

if TYPE_CHECKING:
    from office.public.publishing.sessions.public import Session, Sitting
    from portal.live.public_state import LiveView

_TAKEN = (ItemStage.UNDER_WAY, ItemStage.FINISHED)


def estimate_times(session: Session, live: LiveView | None = None) -> dict[str, str]:
    """Return by item the hour at which it is expected to begin.

    After an item of unknown length, its sitting has no more estimates. For a sitting that has
    begun, the `live` forecast from the hall replaces the one from the published agenda.
    """
    coming = [
        sitting
        for sitting in session.sittings
        if Stage.CLOSED not in (sitting.stage, session.stage)
    ]
    heard: dict[str, str] = {}
    if live and live.session and live.session.id == session.id:
        heard = {topic.id: live.hour(at) for at, topic in live.timetable if topic}
        begun = {item.sitting for item in session.agenda if item.id in heard}
        coming = [
            sitting for sitting in coming if not sitting.opened_at and sitting.id not in begun
        ]
    return dict(pair for sitting in coming for pair in _in_sitting(session, sitting)) | heard


def _in_sitting(session: Session, sitting: Sitting) -> Iterator[tuple[str, str]]:
    """Yield the id of each coming item of a sitting with its expected hour.

    Sub-items are left out, because their time is part of their parent's.
    """
    top_level = (
        entry for entry in session.agenda if entry.sitting == sitting.id and not entry.parent
    )
    items = [entry for entry in top_level if entry.stage is not ItemStage.DROPPED]
    # A start that is only a date, of ten characters, gives no estimate.
    at = datetime.fromisoformat(sitting.starts) if sitting.starts[10:] else None
    if sitting.opened_at:
        at = now = session.published or sitting.opened_at
        for item in items:
            if item.stage is ItemStage.UNDER_WAY and item.started_at:
                at = (
                    max(now, item.started_at + timedelta(minutes=item.minutes))
                    if item.minutes
                    else None
                )
    for item in items:
        if at and item.stage not in _TAKEN:
            yield item.id, f"{at:%H:%M}"
            at = at + timedelta(minutes=item.minutes) if item.minutes else None
