"""Store the visitor's language and text size in a cookie.

Browsers don't separate cookies by port, so the portal also receives the hub's. It reads only its
own, and passes a handler only those of `Page.cookies`.
"""

import re

from starlette.responses import RedirectResponse, Response

from hub.catalogue import LANGUAGES
from hub.web.security import YEAR
from portal.kit.requests import PortalRequest

COOKIE = "nt-portal"
_COOKIE_VALUE = re.compile(rf"(?:^|; *){COOKIE}=({'|'.join(LANGUAGES)})(-large)?".encode())
_LOCAL_URL = re.compile(r"/(?![/\\])[^\x00-\x20]*")


def read_preferences(cookies: bytes, language: str) -> tuple[str, bool]:
    """Return the language and whether text is large. `language` is the default."""
    match = _COOKIE_VALUE.search(cookies)
    return (match[1].decode(), bool(match[2])) if match else (language, False)


def set_preferences(request: PortalRequest) -> Response:
    """Save the preferences in the query string, and redirect to `back` if it is local."""
    requested = request.query.get("language")
    back = request.query.get("back", "")
    language = requested if requested in LANGUAGES else request.language
    large = request.query["large"] == "1" if "large" in request.query else request.large
    response = RedirectResponse(back if _LOCAL_URL.fullmatch(back) else "/", 303)
    save_preferences(response, language, large=large)
    return response


def save_preferences(response: Response, language: str, *, large: bool) -> None:
    response.set_cookie(COOKIE, f"{language}{'-large' * large}", YEAR, httponly=True)
