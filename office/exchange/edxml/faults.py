"""Why a package is neither read nor written."""

from hub.errors import UserError

LIMIT = 100 << 20  # bytes of a whole package, unless the settings say otherwise
CHUNK = 3 << 16  # a multiple of three, so that base64 needs no padding in between
MOST_ATTACHMENTS = 500
SECRET = "edxml.secret"


class BadPackage(UserError):
    """`text(language, bad.reason, **bad.values)` names the cause."""


class Leniency:
    """Notes each departure from the standard that is forgiven; a strict one forgives none."""

    def __init__(self, strict: bool = False) -> None:
        self.strict = strict
        self.warnings: set[str] = set()

    def forgive(self, key: str) -> None:
        if self.strict:
            raise BadPackage(key)
        self.warnings.add(key)


def require_within(size: int, limit: int) -> None:
    if size > limit:
        raise BadPackage("edxml.too_large", limit=megabytes(limit))


def megabytes(size: int) -> str:
    return f"{size / (1 << 20):.4g}"
