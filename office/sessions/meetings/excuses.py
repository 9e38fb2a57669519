"""Marks those who replied that they cannot come as excused on a meeting's roll (its attendance)."""

import secrets

from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.sitting.roll_updates import RecordExcuses
from hub.web.users import OPEN_SECONDS, Site


def record_excuses(site: Site, number: int, people: list[str]) -> None:
    """Mark people as excused on a meeting's roll.

    `people` must be all who are excused now, so the call is safe to repeat.
    """
    context = CommandContext(HUB_ACTOR, site.now())
    command = RecordExcuses(people=tuple(people))
    try:
        # Nearly always nothing has changed, which needs no turn at the journal's lock.
        command.decide(site.sessions.meeting(number, OPEN_SECONDS), context)
        site.sessions.ask(number, context, [(secrets.token_hex(16), command)])
    except UserError as error:
        if error.reason != "nothing_changed":
            raise
