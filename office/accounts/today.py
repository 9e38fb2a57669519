"""Locked devices on "Việc hôm nay": somebody sits before each and can't sign in."""

from collections.abc import Iterator

from hub.auth import devices
from hub.catalogue import text
from hub.web.asking import Ask
from office.kit.today import Todo

NAMED = 10


def today(ask: Ask) -> Iterator[Todo]:
    """Yield one line for all that are locked."""
    if marks := devices.locked_marks(ask.site.doors, ask.now):
        yield Todo(
            title=text(ask.here.language, "accounts.unlock", count=len(marks)),
            detail=", ".join(marks[:NAMED]),
            path="/office/devices",
            act=text(ask.here.language, "accounts.see_locked"),
            urgent=True,
        )
