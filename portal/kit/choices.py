"""A reader's language and size of text, kept in a cookie.

Browsers don't keep cookies apart by port, so the hub's come here too. Only this one is read, and
no handler sees the others.
"""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from starlette.responses import RedirectResponse

from hub.catalogue import LANGUAGES
from hub.web.security import YEAR

if TYPE_CHECKING:
    from starlette.responses import Response

    from portal.kit.visit import Visit

COOKIE = "nt-portal"
_CHOSEN = re.compile(rf"(?:^|; *){COOKIE}=({'|'.join(LANGUAGES)})(-large)?".encode())
_OWN_PAGE = re.compile(r"/(?![/\\])[^\x00-\x20]*")


def chosen(cookies: bytes, language: str) -> tuple[str, bool]:
    found = _CHOSEN.search(cookies)
    return (found[1].decode(), bool(found[2])) if found else (language, False)


def choose(visit: Visit) -> Response:
    asked, back = visit.query.get("language"), visit.query.get("back", "")
    language = asked if asked in LANGUAGES else visit.language
    large = visit.query["large"] == "1" if "large" in visit.query else visit.large
    answer = RedirectResponse(back if _OWN_PAGE.fullmatch(back) else "/", 303)
    answer.set_cookie(COOKIE, f"{language}{'-large' * large}", YEAR, httponly=True)
    return answer
