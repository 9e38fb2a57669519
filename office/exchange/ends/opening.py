"""Chooses the end that the settings name."""

from hub.settings import Settings
from office.exchange.ends.port import End


def open_end(settings: Settings) -> End | None:
    """Return the end, without calling it yet; None when the exchange is not set up."""
    if not settings.exchanges:
        return None
    raise NotImplementedError
