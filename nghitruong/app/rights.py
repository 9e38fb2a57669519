"""Take rights from open screens when the duty, post or mandate behind them ends.

No journal hears of that, so the accounts and the roster are polled.
"""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy.exc import SQLAlchemyError

from hub.app.socket_users import CHECK_SECONDS, SocketUser
from hub.auth import accounts
from hub.meeting.people import Role
from hub.meeting.sitting.lapses import NO_ROLES
from hub.meeting.sitting.schedule import Schedule
from hub.screens import Screen

if TYPE_CHECKING:
    from nghitruong.app.application import Application
    from nghitruong.app.live import LiveMeeting

ROSTER_SECONDS = 1.0


class WatchedScreen(NamedTuple):
    """A screen's user and meeting, and the roles that the meeting's age had taken as it opened.

    Those stay as they were, so that guests can read the results after a session has closed.
    """

    user: SocketUser
    live: LiveMeeting
    outdated: frozenset[Role]


class RightsMonitor:
    """Keeps the roles of the open screens' users current."""

    def __init__(self, app: Application) -> None:
        self._app = app
        self._screens: dict[Screen, WatchedScreen] = {}
        self._new: list[Screen] = []
        self._seen: object = None

    def add(self, screen: Screen, user: SocketUser, live: LiveMeeting) -> None:
        """Watch a person's screen. A paired display has no roles that could end."""
        if Role.DISPLAY not in user.standing:
            ended = self._app.opened.schedule().ended(user.person, live.processor.number)
            self._screens[screen] = WatchedScreen(user, live, user.lapsed - ended)
            self._new.append(screen)

    def remove(self, screen: Screen) -> None:
        self._screens.pop(screen, None)

    async def follow_roster(self) -> None:
        """Keep the schedule's departures current, until cancelled."""
        while True:
            await asyncio.to_thread(self._app.roster.refresh, self._app.clock.now())
            await asyncio.sleep(ROSTER_SECONDS)

    async def run(self) -> None:
        """Check the screens until cancelled. While the database is down, they keep their rights."""
        while True:
            await asyncio.sleep(CHECK_SECONDS)
            with suppress(SQLAlchemyError):
                await self._check()

    async def _check(self) -> None:
        """Check the new screens, or all if a source of rights has changed."""
        if not self._screens:
            self._new.clear()
            return
        # One that connects during the query may know better, so it waits for the next round.
        screens, count = list(self._screens), len(self._new)
        duties = await asyncio.to_thread(accounts.list_duties, self._app.doors)
        schedule = self._app.opened.schedule()
        seen = duties, schedule.outlines, schedule.timing, schedule.departures
        for screen in self._new[:count] if seen == self._seen else screens:
            if screen in self._screens:
                _update(screen, self._screens[screen], schedule, duties)
        del self._new[:count]
        self._seen = seen


def _update(
    screen: Screen,
    watched: WatchedScreen,
    schedule: Schedule,
    duties: Mapping[str, frozenset[Role]],
) -> None:
    """Give a screen's user their present roles, and dismiss it if its view is not theirs."""
    user, live, outdated = watched
    standing = duties.get(user.person, NO_ROLES)
    lapsed = outdated | schedule.ended(user.person, live.processor.number, standing)
    if (standing, lapsed) != (user.standing, user.lapsed):
        user.standing, user.lapsed = standing, lapsed
        if screen.current_viewer(live.processor.meeting) is not screen.viewer:
            screen.dismiss("rights_changed")
