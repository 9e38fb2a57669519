"""Tells the clerk that the portal is silent about the current session."""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.meeting.kinds import Stage
from office.kit.roles import RECORDING
from office.kit.today import Panel
from office.publishing import editions
from office.publishing.sessions.making import page_of
from office.publishing.sessions.public import SESSIONS
from office.session.visiting import current

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.asking import Ask


def today(ask: Ask) -> Iterator[Panel]:
    """It is no to-do, because many meetings are meant to stay internal."""
    held = None if ask.site.doors.settings.portal == "off" else current(ask)
    if not held or not held.roles & RECORDING or held.meeting.session.stage is Stage.CLOSED:
        return
    with ask.site.office.connect() as connection:
        published = editions.versions(connection, SESSIONS, str(held.number), ask.now)
    if not published:
        yield Panel("publishing/unannounced.html", {"path": page_of(held.number)})
