"""After a restart, keep people signed in and expect their screens to reconnect."""

import logging
from typing import TYPE_CHECKING

from sqlalchemy.exc import SQLAlchemyError

from hub.app.devices import DeviceKey
from hub.auth import sessions
from hub.auth.service import Door
from hub.meeting.kinds import Stage
from hub.meeting.sitting.clock_checks import sits
from hub.meeting.state.meeting import Meeting

if TYPE_CHECKING:
    from nghitruong.app.application import Application

log = logging.getLogger(__name__)


def restore_sign_ins(app: Application) -> None:
    """Restore the previous hub's sign-in state. Call this before accepting screens."""
    current = app.current()
    if current is None or current.processor.meeting.session.stage is Stage.CLOSED:
        return
    try:
        app.clocks.begin(current.processor.meeting)
        app.watch.expect(current.processor.number, _expected(app, current.processor.meeting))
    except SQLAlchemyError as error:  # this must not prevent startup
        log.warning("sign-ins were not taken over: %s", type(error).__name__)


def _expected(app: Application, meeting: Meeting) -> dict[DeviceKey, str]:
    """Return the expected screens, each with the address it signed in from.

    Displays stay paired for months, so they are expected only during a sitting.
    """
    addresses: dict[DeviceKey, str] = {}
    for session in sessions.list_sessions(app.doors, app.clock.now()):
        if session.door is Door.SEAT and session.person in meeting.people:
            addresses[DeviceKey("tablet", session.person)] = session.address
        elif session.is_display and sits(meeting):
            addresses[DeviceKey("hall", session.person)] = session.address
    return addresses
