"""Checking in with the same form that signs a delegate in, where the council has chosen that."""

import secrets
from contextlib import suppress
from datetime import timedelta

from msgspec import Struct

from hub.auth import rights
from hub.auth.sessions import Session
from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import CommandContext
from hub.meeting.kinds import Stage
from hub.meeting.sitting.attendance import COMING, CheckIn, sitting_at_hand
from hub.meeting.sitting.roll import is_remote
from hub.meeting.sitting.roll_updates import BY_REPLY
from hub.web.requests import PageRequest

EARLY = timedelta(hours=1)


class Offer(Struct, frozen=True, kw_only=True):
    """Today's sitting. The form shows only `key` and `ticked`, as nobody is signed in yet."""

    session: int
    sitting: str
    ticked: bool
    recorded: bool

    @property
    def key(self) -> str:
        """The form's value, so that a page left open checks nobody in to a later sitting."""
        return f"{self.session}:{self.sitting}"


def offer_for(request: PageRequest, person: str) -> Offer | None:
    """Return the sitting that a person attends in the hall today, if signing in may check in."""
    sessions = request.site.sessions
    number = next(sessions.schedule().sessions_of(person, COMING), 0)
    if number in sessions.schedule().private:
        return None  # the form would tell anybody with this person's number that the body meets
    meeting = sessions.meetings().get(number)
    if meeting is None or not meeting.settings.check_in_at_sign_in or is_remote(meeting, person):
        return None
    sitting = meeting.sittings.get(sitting_at_hand(meeting) or "")
    now = localtime(sessions.hour(number))
    if sitting is None or Stage.CLOSED in (sitting.stage, meeting.session.stage):
        return None
    if not sitting.starts.startswith(f"{now:%Y-%m-%d}"):
        return None
    soon = "T" in sitting.starts and sitting.starts <= f"{now + EARLY:%Y-%m-%dT%H:%M}"
    entry = meeting.attendance.get(sitting.id, {}).get(person)
    return Offer(
        session=number,
        sitting=sitting.id,
        ticked=soon or sitting.stage is not Stage.PLANNED,
        recorded=entry is not None and entry.how != BY_REPLY,
    )


def check_in_if_asked(request: PageRequest, session: Session) -> None:
    """Send the person's own `CheckIn`. It replaces an excuse by reply, and no other entry."""
    offer = offer_for(request, session.person) if "check_in" in request.form else None
    if offer is None or offer.recorded or offer.key != request.form["check_in"]:
        return
    context = CommandContext(session.person, request.now, rights.permitted_roles(session))
    command = CheckIn(sitting=offer.sitting)
    with suppress(UserError):  # the sign-in stands, and the screen then offers to check in
        request.site.sessions.ask(offer.session, context, [(secrets.token_hex(16), command)])
