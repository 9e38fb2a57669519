"""Short-lived passes to what is not public: the clerk's preview, and a reporter's photos."""

from __future__ import annotations

from hmac import compare_digest
from typing import TYPE_CHECKING

from hub.auth.doors import MINUTE
from office.feedback import identity
from office.feedback.public import Eyes
from office.kit.written import id_in

if TYPE_CHECKING:
    from hub.auth.keys import Key
    from hub.settings import Settings

LASTS = 30 * MINUTE


def preview_url(settings: Settings, case_id: int, now: int) -> str:
    """Return the portal's address that shows a case as it would be once published."""
    given = new_pass(identity.key_of(settings), case_id, Eyes.PREVIEW, now)
    return f"{settings.portal_url}/feedback/preview/{case_id}?pass={given}"


def new_pass(seal: Key, case: int, eyes: Eyes, now: int) -> str:
    return _signed(seal, case, eyes, (now + LASTS) // MINUTE)


def eyes_of(seal: Key, case: int, given: str, now: int) -> Eyes:
    """A pass that is wrong or has run out opens what is public."""
    until = id_in(given.partition("-")[0])
    for eyes in (Eyes.PREVIEW, Eyes.REPORTER) if until * MINUTE > now else ():
        if given.isascii() and compare_digest(given, _signed(seal, case, eyes, until)):
            return eyes
    return Eyes.PUBLIC


def _signed(seal: Key, case: int, eyes: Eyes, until: int) -> str:
    return f"{until}-{seal.digest('pass', f'{case} {eyes} {until}'.encode()).hex()[:32]}"
