"""Keeps what is published from the public while the portal is held after a restore."""

import re

from sqlalchemy import Engine

from hub.errors import UserError
from office.public.publishing.hold import is_held

WAITING = "kit.restored"
# The forms for citizens, the sitting under way, and what their pages need. Any other page waits.
_GOES_ON = re.compile(
    r"/(feedback|feedback/new|choose|emblem\.png|accessibility|ask|privacy)$"
    r"|/(static|contact|sent|live|broadcast|map|zalo|feedback/places)(/|$)"
)


class Hold:
    """No portal runs during a restore, so one that was found open need not ask again."""

    def __init__(self, office: Engine) -> None:
        self._office = office
        self._may_be_held = True

    def refuse_waiting(self, url: str) -> None:
        """Raise UserError if this page must wait."""
        if not self._may_be_held or _GOES_ON.match(url.partition("?")[0]):
            return
        with self._office.connect() as connection:
            if is_held(connection):
                raise UserError(WAITING)
        self._may_be_held = False
