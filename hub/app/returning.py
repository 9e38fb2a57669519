"""A hub that starts finds people signed in: they stay so, and their screens are waited for."""

from __future__ import annotations

import logging
from typing import TYPE_CHECKING

from sqlalchemy.exc import SQLAlchemyError

from hub.app.devices import Place
from hub.auth import sessions
from hub.auth.doors import Door
from hub.meeting.kinds import Stage
from hub.meeting.sitting.comparing import sits

if TYPE_CHECKING:
    from hub.app.house import House
    from hub.meeting.state.meeting import Meeting

log = logging.getLogger(__name__)


def take_over(house: House) -> None:
    """Go on where the last hub left off, before any screen is let in."""
    current = house.current()
    if current is None or current.keeper.meeting.session.stage is Stage.CLOSED:
        return
    try:
        house.clocks.begin(current.keeper.meeting)
        house.watch.expect(current.keeper.number, _expected(house, current.keeper.meeting))
    except SQLAlchemyError as failure:  # neither is worth a hub that does not start
        log.warning("sign-ins were not taken over: %s", type(failure).__name__)


def _expected(house: House, meeting: Meeting) -> dict[Place, str]:
    """Return the screens that should come, each with the address from which it signed in.

    A display stays paired for months, and is rightly switched off outside a sitting.
    """
    found: dict[Place, str] = {}
    for one in sessions.of_all(house.doors, house.clock.now()):
        if one.door is Door.SEAT and one.person in meeting.people:
            found[Place("tablet", one.person)] = one.address
        elif one.is_display and sits(meeting):
            found[Place("hall", one.person)] = one.address
    return found
