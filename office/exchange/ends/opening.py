"""Chooses the end that the settings name."""

from hub.settings import Settings
from office.exchange.ends.axis import AxisEnd
from office.exchange.ends.folder import FolderEnd
from office.exchange.ends.port import End


def open_end(settings: Settings) -> End | None:
    """Return the end, without calling it yet; None when the exchange is not set up."""
    if not settings.exchanges:
        return None
    organ, limit = settings.exchange_organ_id, settings.exchange_limit
    if settings.exchange_url:
        return AxisEnd(settings.exchange_url, organ, settings.exchange_token, limit)
    return FolderEnd(settings.data_dir / settings.exchange_folder, organ, limit)
