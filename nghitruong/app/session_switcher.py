"""Chooses the session for a screen that names none, and moves screens that were left open."""

import asyncio
from typing import TYPE_CHECKING

from hub.app.socket_users import SocketUser
from hub.meeting.base import SECOND
from hub.meeting.sitting.lapses import NO_ROLES
from hub.meeting.sitting.schedule import Timing
from hub.screens import Screen
from hub.web.access import SCREENS

if TYPE_CHECKING:
    from nghitruong.app.application import Application

CHECK_SECONDS = 2.0
AFTER_CLOSING = 600 * SECOND  # people still read the results and check their receipts


class SessionSwitcher:
    """`screens` are those that follow the schedule, each with the session that it shows."""

    def __init__(self, app: Application) -> None:
        self.screens: dict[Screen, tuple[SocketUser, int]] = {}
        self._app = app

    def session_for(self, visitor: SocketUser, kind: str, shown: int = 0) -> int | None:
        """Return the session that a screen should show, given the one it has shown so far."""
        schedule = self._app.opened.schedule()
        timing = schedule.timing.get(shown)
        # Never switch a desk, nor a hall display between two sittings.
        pauses = kind == "hall" and timing is Timing.UPCOMING and schedule.outlines[shown].begun
        # A body's meeting that was left open must not keep a tablet from the council's votes.
        council_sits = schedule.timing.get(schedule.current or 0) is Timing.RUNNING
        needed = council_sits and schedule.roles_in(visitor.person, schedule.current or 0)
        stays = timing is Timing.RUNNING and not (needed and shown in schedule.private)
        if stays or pauses or (timing and kind == "desk"):
            return shown
        roles = SCREENS.get(kind, NO_ROLES) & visitor.through
        sessions = schedule.sessions_of(visitor.person, roles, visitor.standing)
        first = next(sessions, schedule.current)
        if first and timing is Timing.CLOSED and self._just_closed(shown, first):
            return first if schedule.timing[first] is Timing.RUNNING else shown
        return first

    def _just_closed(self, shown: int, following: int) -> bool:
        """Return whether a session closed minutes ago and the next has had no event since."""
        since = max(self._app.clock.now() - AFTER_CLOSING, self._last_event(following))
        return self._last_event(shown) > since

    def _last_event(self, number: int) -> int:
        if live := self._app.meetings.get(number):
            return live.processor.meeting.at
        glance = self._app.listing.glances.get(number)
        return glance.at if glance else 0

    async def run(self) -> None:
        """Disconnect screens that should show another session. They reconnect to it at once."""
        while True:
            await asyncio.sleep(CHECK_SECONDS)
            for screen, (visitor, shown) in list(self.screens.items()):
                if self.session_for(visitor, screen.kind, shown) != shown:
                    del self.screens[screen]
                    screen.dismiss("rights_changed")
