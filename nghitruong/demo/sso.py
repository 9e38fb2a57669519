"""A simulated OpenID Connect provider on loopback. It shares no code with the client."""

import json
import secrets
import time
from base64 import b64decode, urlsafe_b64encode
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from hashlib import sha256
from html import escape
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from threading import Thread
from urllib.parse import parse_qsl, unquote_plus, urlencode

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.utils import decode_dss_signature
from cryptography.hazmat.primitives.hashes import SHA256
from msgspec.structs import replace

from hub.auth import identities
from hub.auth.identities import Identity
from hub.catalogue import LANGUAGES, text
from hub.meeting.state.meeting import Meeting
from hub.settings import Settings
from hub.web.users import Site
from nghitruong.demo.links import OUR_OWN, shown_people
from nghitruong.demo.web.pages import is_local

CLIENT_ID = "nghitruong-simulated"
USERS = ("clerk", "other")
MAX_BODY = 10_000

Fields = dict[str, str]
Answer = tuple[int, object]  # a status, and a page, a redirect's target or JSON


class SimulatedProvider(ThreadingTCPServer):
    """Lets a visitor choose who they are, without a password."""

    daemon_threads = True
    request_queue_size = 64

    def __init__(self, origins: tuple[str, ...]) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.url = f"http://127.0.0.1:{self.server_address[1]}"
        self.secret = secrets.token_urlsafe()
        self.redirect_uris = [f"{origin}/sign-in/sso/callback" for origin in origins]
        self._grants: deque[Fields] = deque(maxlen=100)
        self.rotate_key()

    def rotate_key(self) -> None:
        self._key = ec.generate_private_key(ec.SECP256R1())
        self.key_id = secrets.token_hex(4)

    @contextmanager
    def running(self, poll_seconds: float = 0.5) -> Iterator[None]:
        Thread(target=self.serve_forever, args=(poll_seconds,), daemon=True).start()
        try:
            yield
        finally:
            self.shutdown()
            self.server_close()

    def answer(self, route: str, fields: Fields, authorization: str) -> Answer:
        match route:
            case "GET /.well-known/openid-configuration":
                return 200, self.metadata()
            case "GET /keys":
                return 200, {"keys": [self.public_key()]}
            case "GET /authorize":
                return self._authorize(fields)
            case "POST /token":
                return self._token(fields, authorization)
        return 404, {"error": "not_found"}

    def metadata(self) -> dict[str, object]:
        return {
            "issuer": self.url,
            "authorization_endpoint": f"{self.url}/authorize",
            "token_endpoint": f"{self.url}/token",
            "jwks_uri": f"{self.url}/keys",
            "authorization_response_iss_parameter_supported": True,
        }

    def public_key(self) -> Fields:
        point = self._key.public_key().public_numbers()
        x = encode(point.x.to_bytes(32))
        y = encode(point.y.to_bytes(32))
        return {"kty": "EC", "crv": "P-256", "kid": self.key_id, "x": x, "y": y}

    def sign(self, claims: dict[str, object]) -> str:
        parts = ({"alg": "ES256", "kid": self.key_id}, claims)
        content = ".".join(encode(json.dumps(part).encode()) for part in parts)
        r, s = decode_dss_signature(self._key.sign(content.encode(), ec.ECDSA(SHA256())))
        return f"{content}.{encode(r.to_bytes(32) + s.to_bytes(32))}"

    def _authorize(self, fields: Fields) -> Answer:
        fixed = {"client_id": CLIENT_ID, "response_type": "code", "code_challenge_method": "S256"}
        if not (
            fixed.items() <= fields.items()
            and {"state", "nonce", "code_challenge"} <= fields.keys()
            and "openid" in fields.get("scope", "").split()
            and fields.get("redirect_uri") in self.redirect_uris
        ):
            return 400, {"error": "invalid_request"}
        if fields.get("user") not in USERS:
            return 200, _page(fields)
        result = {"code": secrets.token_urlsafe(), "state": fields["state"], "iss": self.url}
        self._grants.append(fields | result)
        return 303, f"{fields['redirect_uri']}?{urlencode(result)}"

    def _token(self, fields: Fields, authorization: str) -> Answer:
        credentials = b64decode(authorization.removeprefix("Basic ")).decode().split(":")
        if list(map(unquote_plus, credentials)) != [CLIENT_ID, self.secret]:
            return 401, {"error": "invalid_client"}
        if fields.get("grant_type") != "authorization_code":
            return 400, {"error": "unsupported_grant_type"}
        given = {
            "code": fields.get("code", ""),
            "redirect_uri": fields.get("redirect_uri", ""),
            "code_challenge": encode(sha256(fields.get("code_verifier", "").encode()).digest()),
        }
        grant = next((one for one in list(self._grants) if given.items() <= one.items()), None)
        if grant is None:
            return 400, {"error": "invalid_grant"}
        self._grants.remove(grant)
        now = int(time.time())
        claims: dict[str, object] = {
            "iss": self.url,
            "aud": CLIENT_ID,
            "sub": grant["user"],
            "email": f"{grant['user']}@mo-phong.example",
            "nonce": grant["nonce"],
            "auth_time": now,
            "iat": now,
            "exp": now + 300,
        }
        return 200, {"token_type": "Bearer", "access_token": "-", "id_token": self.sign(claims)}


class _Handler(BaseHTTPRequestHandler):
    server: SimulatedProvider
    timeout = 10

    def handle(self) -> None:
        with suppress(ConnectionError, ValueError):
            super().handle()

    def do_GET(self) -> None:
        path, _, query = self.path.partition("?")
        self._respond(path, query)

    def do_POST(self) -> None:
        length = min(abs(int(self.headers.get("Content-Length", "0"))), MAX_BODY)
        self._respond(self.path, self.rfile.read(length).decode())

    def log_message(self, format: str, *args: object) -> None:
        pass

    def _respond(self, path: str, fields: str) -> None:
        status, body = self.server.answer(
            f"{self.command} {path}", dict(parse_qsl(fields)), self.headers.get("Authorization", "")
        )
        self.send_response(status)
        if status == 303:
            self.send_header("Location", str(body))
        kind = "text/html" if isinstance(body, str) else "application/json"
        self.send_header("Content-Type", f"{kind}; charset=utf-8")
        self.end_headers()
        self.wfile.write((body if isinstance(body, str) else json.dumps(body)).encode())


@contextmanager
def with_provider(settings: Settings) -> Iterator[Settings]:
    """Yield settings that lead to the simulator, if every visitor's browser can reach it."""
    if settings.oidc_issuer or not is_local(settings):
        yield settings
        return
    provider = SimulatedProvider(settings.public_origins)
    with provider.running():
        yield replace(
            settings,
            oidc_issuer=provider.url,
            oidc_client_id=CLIENT_ID,
            oidc_client_secret=provider.secret,
            oidc_name=text(settings.language, "demo.sso_name"),
        )


def link_clerk(site: Site, meeting: Meeting) -> None:
    """Link the clerk's account. The simulator has another address at each start."""
    settings = site.auth.settings
    if settings.oidc_client_id == CLIENT_ID:
        clerk = next(person for role, _, person in shown_people(meeting) if role == "clerk")
        identity = Identity(settings.oidc_issuer, "clerk", "clerk@mo-phong.example")
        identities.link(site.auth, clerk.id, identity, OUR_OWN, site.now())


def encode(content: bytes) -> str:
    return urlsafe_b64encode(content).decode().rstrip("=")


def _page(fields: Fields) -> str:
    links = "".join(
        f'<p><a href="?{escape(urlencode(fields | {"user": user}))}">'
        f"{_in_both_languages(f'demo.sso_user_{user}')}</a></p>"
        for user in USERS
    )
    return (
        '<!doctype html><html lang="vi"><meta name="viewport" content="width=device-width">'
        f"<title>{text('vi', 'demo.sso_name')}</title>"
        '<main style="font: 1.25rem/1.6 sans-serif; max-width: 44rem; margin: 3rem auto">'
        f"<h1>{_in_both_languages('demo.sso_name')}</h1>{links}</main></html>"
    )


def _in_both_languages(key: str) -> str:
    return " / ".join(f'<span lang="{code}">{escape(text(code, key))}</span>' for code in LANGUAGES)
