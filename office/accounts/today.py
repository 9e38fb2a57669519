"""Locked devices on "Việc hôm nay": somebody sits before each and can't sign in."""

from collections.abc import Iterator

from hub.auth import devices
from hub.catalogue import text
from hub.web.requests import PageRequest
from office.accounts.paths import DEVICES
from office.kit.today import Todo

NAMED = 10


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield one line for all that are locked."""
    if marks := devices.locked_short_ids(request.site.auth, request.now):
        yield Todo(
            title=text(request.user.language, "accounts.unlock", count=len(marks)),
            detail=", ".join(marks[:NAMED]),
            path=DEVICES,
            act=text(request.user.language, "accounts.see_locked"),
            urgent=True,
        )
