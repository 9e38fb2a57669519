"""The technician signs in with a link from the command, so the page has no password to guess."""

from time import monotonic

from hub.auth.keys import new_token, token_digest

LINK_SECONDS = 15 * 60
SESSION_SECONDS = 12 * 3600
MAX_TOKENS = 100


class Tokens:
    """Secrets that expire. They are held in memory, so a restart ends them all."""

    def __init__(self, seconds: float) -> None:
        self._seconds = seconds
        self._expiry: dict[bytes, float] = {}

    def issue(self) -> str:
        if len(self._expiry) >= MAX_TOKENS:
            del self._expiry[next(iter(self._expiry))]
        token = new_token()
        self._expiry[token_digest(token)] = monotonic() + self._seconds
        return token

    def is_valid(self, token: str) -> bool:
        return self._expiry.get(token_digest(token), 0) > monotonic()

    def end(self, token: str) -> bool:
        """Return whether it was valid."""
        return self._expiry.pop(token_digest(token), 0) > monotonic()


class SignIn:
    def __init__(self, link_seconds: float = LINK_SECONDS) -> None:
        self.links = Tokens(link_seconds)
        self.sessions = Tokens(SESSION_SECONDS)
