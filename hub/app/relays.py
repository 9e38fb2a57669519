"""Issue expiring TURN credentials for devices that cannot connect directly."""

import base64
import hashlib
import hmac

from hub.media_frames import Relays
from hub.settings import Settings


class TurnCredentials:
    """Signs credentials with the secret shared with the relay (TURN REST)."""

    def __init__(self, urls: tuple[str, ...], secret: str, minutes: int) -> None:
        self._urls = urls
        self._secret = secret.encode()
        self._seconds = minutes * 60
        self.renewed = self._seconds / 2  # how often a screen gets new ones

    @classmethod
    def of(cls, settings: Settings) -> TurnCredentials | None:
        """Return None if no relay is configured."""
        if not (settings.turn_urls and settings.turn_secret):
            return None
        return cls(settings.turn_urls, settings.turn_secret, settings.turn_minutes)

    def give(self, user: str, now: float) -> Relays:
        """Return credentials valid from the Unix time `now`."""
        name = f"{int(now) + self._seconds}:{user}"
        signature = hmac.new(self._secret, name.encode(), hashlib.sha1).digest()
        return Relays(self._urls, name, base64.b64encode(signature).decode())
