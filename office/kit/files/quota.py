"""A council's disk quota. It refuses only files that come in, never work on what is there."""

from functools import lru_cache

from hub.errors import UserError
from hub.quota import Usage
from hub.settings import Settings
from office.kit.jobs import Retry

_usage_of = lru_cache(maxsize=8)(Usage)


def used_mb(settings: Settings) -> int:
    """Return the size of the data folder, as it was up to half a minute ago."""
    return _usage_of(settings.data_dir).used() >> 20


def require_quota(settings: Settings, size: int, *, for_citizen: bool = False) -> None:
    """Refuse `size` more bytes if they do not fit. Call it outside transactions."""
    if _usage_of(settings.data_dir).admit(size, settings.quota_mb):
        return
    if for_citizen:
        raise UserError("files.over_quota_citizen")
    raise Retry("files.over_quota", used=used_mb(settings), quota=settings.quota_mb)
