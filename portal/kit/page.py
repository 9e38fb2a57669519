"""The route declaration of a portal page."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.errors import UserError

if TYPE_CHECKING:
    from starlette.responses import Response

    from portal.kit.requests import PortalRequest


type Handler = Callable[[PortalRequest], Response]
type ErrorHandler = Callable[[PortalRequest, UserError], Response]

MAX_PHOTO_FORM_BYTES = 24 << 20  # three photos that the browser has not resized


class Page(Struct, frozen=True):
    """A path and its handlers, which run in a thread. Every page is public."""

    path: str
    get: Handler | None = None
    post: Handler | None = None
    cache: int = 0  # seconds for which a GET's response is cached, unless the office changes
    fixed: bool = False  # it shows nothing of the office's data, so its cache need not ask
    photos: bool = False  # the form may include files
    for_apps: bool = False  # allow cross-origin reads and posts
    refusing: ErrorHandler | None = None  # renders errors in an API's own format
    streams: bool = False  # `get` returns JSON (HTML by element id), also as server-sent events
    cookies: str = ""  # handlers get the cookies whose names begin so, unless the page is cached
