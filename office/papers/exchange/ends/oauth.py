"""Gets and keeps a gateway's OAuth2 tokens, one for each scope."""

import re
from base64 import b64encode
from functools import lru_cache
from io import BytesIO
from time import monotonic
from typing import NamedTuple
from urllib.parse import urlencode

from msgspec import Struct

from office.papers.exchange.ends.answers import Answer
from office.papers.exchange.ends.port import Away, Rejected
from office.papers.exchange.ends.transport import Server

MARGIN_SECONDS = 60
DEFAULT_SECONDS = 3600  # if the server names no lifetime; a 401 ends it sooner
LONGEST_ANSWER = 1 << 20


class Token(NamedTuple):
    value: str
    renew_at: float


class OAuthClient(Struct, frozen=True):
    server: Server
    id: str
    secret: str
    username: str = ""
    password: str = ""

    def __repr__(self) -> str:
        return f"<OAuthClient {self.id}>"

    def token(self, scope: str, *, renew: bool = False) -> str:
        """Return a token for a scope: the cached one, unless it is old or `renew` is set."""
        tokens = _tokens(self)
        token = tokens.get(scope)
        if renew or token is None or monotonic() >= token.renew_at:
            token = self._fetch(scope)
            tokens[scope] = token
        return token.value

    def _fetch(self, scope: str) -> Token:
        """Ask the server for a new token. Raise Away if it cannot be reached or gives none."""
        asked_at = monotonic()
        address = self.server.address
        try:
            answer = self._post(scope)
        except Rejected:
            raise Away("ends.garbled") from None
        except Away as error:
            if error.reason in ("ends.plain_http", "ends.certificate_at"):
                raise
            raise Away("ends.token_unreachable", address=address) from error
        value = answer.text("access_token")
        if not re.fullmatch(r"[!-~]+", value):
            why = f"{answer.description} (HTTP {answer.http_status})".lstrip()
            raise Away("ends.no_token", address=address, scope=scope, why=why)
        lifetime = re.match(r"[0-9]{1,9}", answer.text("expires_in"))
        seconds = int(lifetime[0]) if lifetime else DEFAULT_SECONDS
        return Token(value, asked_at + seconds - MARGIN_SECONDS)

    def _post(self, scope: str) -> Answer:
        fields = {
            "grant_type": "client_credentials",
            "scope": scope,
            "username": self.username,
            "password": self.password,
        }
        form = urlencode({name: value for name, value in fields.items() if value})
        # Only here: a server refuses a client that also names itself in the form (RFC 6749, 2.3).
        basic = b64encode(f"{self.id}:{self.secret}".encode()).decode()
        headers = {
            "Authorization": f"Basic {basic}",
            "Content-Type": "application/x-www-form-urlencoded",
        }
        with self.server.post("", headers, BytesIO(form.encode())) as response:
            return Answer(response, LONGEST_ANSWER, (basic, self.secret, self.password))


@lru_cache(maxsize=8)
def _tokens(_client: OAuthClient) -> dict[str, Token]:
    """Return a client's tokens by scope. They outlive an end, which is opened for each round."""
    return {}
