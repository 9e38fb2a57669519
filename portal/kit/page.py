"""What a part declares: an address, and the handlers that answer there."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec import Struct

if TYPE_CHECKING:
    from collections.abc import Callable

    from starlette.responses import Response

    from hub.meeting.base import Refused
    from portal.kit.visit import Visit

    Handler = Callable[[Visit], Response]
    Refusing = Callable[[Visit, Refused], Response]


class Page(Struct, frozen=True):
    """Handlers run in a thread. Anybody reaches them: the portal knows no accounts."""

    path: str
    get: Handler | None = None
    post: Handler | None = None
    cache: int = 0  # seconds for which everybody gets the same answer to a GET
    photos: bool = False  # the form may bring files
    for_apps: bool = False  # pages of other sites may read it and post to it
    refusing: Refusing | None = None  # an API's own form of errors
    streams: bool = (
        False  # `get` answers JSON, HTML by element id, and an EventSource may follow it
    )
