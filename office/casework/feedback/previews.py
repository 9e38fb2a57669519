"""Short-lived passes to what is not public: the clerk's preview, and a reporter's photos."""

from hmac import compare_digest

from hub.auth.keys import Key
from hub.auth.service import MINUTE
from hub.settings import Settings
from office.casework.feedback import identity
from office.casework.feedback.public import ViewerKind
from office.kit.formats import parse_id

PASS_LIFETIME = 30 * MINUTE


def preview_url(settings: Settings, case_id: int, now: int) -> str:
    """Return the portal's address that shows a case as it would be once published."""
    given = new_pass(identity.key_of(settings), case_id, ViewerKind.PREVIEW, now)
    return f"{settings.portal_url}/feedback/preview/{case_id}?pass={given}"


def new_pass(seal: Key, case_id: int, viewer: ViewerKind, now: int) -> str:
    """Return a signed, short-lived pass that lets a kind of viewer see a case."""
    return _signed(seal, case_id, viewer, (now + PASS_LIFETIME) // MINUTE)


def get_viewer_kind(seal: Key, case_id: int, given: str, now: int) -> ViewerKind:
    """Return the kind of viewer that a pass admits. A wrong or expired one gives PUBLIC."""
    until = parse_id(given.partition("-")[0])
    if until * MINUTE <= now or not given.isascii():
        return ViewerKind.PUBLIC
    for viewer in (ViewerKind.PREVIEW, ViewerKind.REPORTER):
        if compare_digest(given, _signed(seal, case_id, viewer, until)):
            return viewer
    return ViewerKind.PUBLIC


def _signed(seal: Key, case_id: int, viewer: ViewerKind, until: int) -> str:
    """Return a pass: the minute at which it expires, and a signature."""
    return f"{until}-{seal.digest('pass', f'{case_id} {viewer} {until}'.encode()).hex()[:32]}"
