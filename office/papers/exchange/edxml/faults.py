"""The errors and limits for reading and writing a package."""

from hub.errors import UserError

LIMIT = 100 << 20  # bytes of a whole package, unless the settings say otherwise
CHUNK = 3 << 16  # a multiple of three, so that base64 needs no padding in between
MOST_ATTACHMENTS = 500
SECRET = "edxml.secret"


class BadPackage(UserError):
    """A package cannot be read or written. `text(language, reason, **values)` says why."""


class Leniency:
    """Collects the departures from the standard that are tolerated. A strict one raises."""

    def __init__(self, strict: bool = False) -> None:
        self.strict = strict
        self.warnings: set[str] = set()

    def forgive(self, key: str) -> None:
        """Record the departure with this catalogue key as a warning, or raise it if strict."""
        if self.strict:
            raise BadPackage(key)
        self.warnings.add(key)


def require_within(size: int, limit: int) -> None:
    if size > limit:
        raise BadPackage("edxml.too_large", limit=megabytes(limit))


def megabytes(size: int) -> str:
    return f"{size / (1 << 20):.4g}"
