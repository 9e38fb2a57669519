"""What this phone has sent, as one cookie for each thing.

A receipt can so add one without reading the others, and the browser sends them only to `/sent`.
"""

import re
from typing import NamedTuple

from starlette.responses import Response

from hub.web.security import YEAR
from portal.kit.proof_of_work import KEY
from portal.kit.requests import PortalRequest

PATH = "/sent"
PREFIX = "nt-sent-"
REPORT, SUBMISSION = "r", "s"
# `forms/form.ts` sets this, followed by the form's key, in case the receipt never arrives.
PENDING = f"{PREFIX}k"
_CHOSEN = ".own"
_NAME = re.compile(rf"{PREFIX}([{REPORT}{SUBMISSION}])([0-9]{{1,12}})")


class Remembered(NamedTuple):
    cookie: str
    kind: str
    number: str  # a report's code or a submission's id
    secret: str  # a report's key or the digits of a submission's code
    chosen: bool  # its sender has said that the phone is their own


def name_of(kind: str, number: str | int) -> str:
    return f"{PREFIX}{kind}{number}"


def remember_report(request: PortalRequest, response: Response, code: str, key: str) -> None:
    _set(request, response, name_of(REPORT, code), key)


def remember_submission(
    request: PortalRequest, response: Response, submission: int, code: str, *, chosen: bool = False
) -> None:
    digits = re.sub("[^0-9]", "", code)
    _set(request, response, name_of(SUBMISSION, submission), digits + _CHOSEN * chosen)


def forget(response: Response, cookie: str) -> None:
    response.delete_cookie(cookie, path=PATH)


def remembered(request: PortalRequest) -> list[Remembered]:
    return [
        Remembered(name, match[1], match[2], value.removesuffix(_CHOSEN), value.endswith(_CHOSEN))
        for name, value in request.cookies.items()
        if (match := _NAME.fullmatch(name))
    ]


def pending_keys(request: PortalRequest) -> list[str]:
    """Return the keys of the forms that this phone sent without getting a receipt."""
    keys = (name.removeprefix(PENDING) for name in request.cookies if name.startswith(PENDING))
    return [key for key in keys if KEY.fullmatch(key)]


def forget_pending(response: Response, key: str) -> None:
    if KEY.fullmatch(key):
        forget(response, PENDING + key)


def _set(request: PortalRequest, response: Response, name: str, value: str) -> None:
    secure = request.settings.portal_url.startswith("https:")
    response.set_cookie(name, value, YEAR, path=PATH, secure=secure, httponly=True)
