"""Why a package is neither read nor written."""

from hub.meeting.base import Refused

LIMIT = 100 << 20  # bytes of a whole package, unless the settings say otherwise
SECRET = "edxml.secret"


class BadPackage(Refused):
    """`text(language, bad.reason, **bad.values)` names the cause."""
