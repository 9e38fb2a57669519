"""`nghitruong token`: lets the hub's pages, and no others, have the token in this PC sign.

Typing the PIN once gives a grant for several signatures, which the page names in its later
requests.
"""

import secrets
import time
from base64 import b64encode
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Lock
from typing import TYPE_CHECKING, Annotated

import msgspec
from msgspec import Meta, Struct

from hub.errors import UserError
from office.papers.signing.pdf.certificates import name_in

if TYPE_CHECKING:
    from office.papers.signing.token.device import Device

HOST = "127.0.0.1"
BODY = 64 * 1024
GRANT_SECONDS = 300


class SignRequest(Struct, frozen=True):
    """A digest to be signed. Without a `grant`, the holder is asked for `count` signatures."""

    digest: Annotated[bytes, Meta(min_length=32, max_length=32)]
    titles: list[str]
    count: Annotated[int, Meta(ge=1, le=200)]
    grant: str = ""


class Grant(Struct):
    """What the holder has agreed to by typing the PIN."""

    name: str
    pin: str
    left: int
    until: float


class Agent(ThreadingHTTPServer):
    """A local server that signs digests with the token, for pages of one origin.

    `ask_pin` shows the titles and the number of signatures, and returns the PIN or "".
    """

    def __init__(
        self, port: int, origin: str, device: Device, ask_pin: Callable[[list[str], int], str]
    ) -> None:
        super().__init__((HOST, port), _Request)
        self.origin, self._device, self._ask_pin = origin, device, ask_pin
        self._grant: Grant | None = None
        self._using = Lock()

    def service_actions(self) -> None:
        """Forget the PIN of an act that was broken off."""
        grant = self._grant
        if grant and grant.until < time.monotonic():
            self._grant = None

    def answer(self, path: str, body: bytes) -> dict[str, object]:
        """Sign a digest if the path is `/sign`, or else describe the token's certificate."""
        if not self._using.acquire(timeout=5):
            raise UserError("signing.token_busy")
        try:
            if path == "/sign":
                return self._sign(msgspec.json.decode(body, type=SignRequest))
            chain = self._device.chain()
            return {
                "chain": " ".join(b64encode(entry.dump()).decode() for entry in chain),
                "name": name_in(chain[0].subject),
                "until": f"{chain[0].not_valid_after:%m/%Y}",
            }
        finally:
            self._using.release()

    def _sign(self, request: SignRequest) -> dict[str, object]:
        """Sign a digest, and first ask for the PIN unless the request has a valid grant."""
        grant, self._grant = self._grant, None  # after a failure the PIN is never tried again
        if grant is None or not secrets.compare_digest(grant.name.encode(), request.grant.encode()):
            titles = ["".join(filter(str.isprintable, title))[:200] for title in request.titles]
            pin = self._ask_pin(titles, request.count)
            if not pin:
                raise UserError("signing.token_declined")
            grant = Grant(
                secrets.token_hex(16), pin, request.count, time.monotonic() + GRANT_SECONDS
            )
        signature = self._device.sign(request.digest, grant.pin)
        grant.left -= 1
        self._grant = grant if grant.left else None
        return {"signature": signature, "grant": grant.name}


class _Request(BaseHTTPRequestHandler):
    server: Agent
    timeout = 10

    def do_OPTIONS(self) -> None:
        self._send(200 if self._is_from_hub() else 403, {})

    def do_POST(self) -> None:
        length = self.headers.get("content-length", "0")
        if not self._is_from_hub() or not length.isdecimal() or int(length) > BODY:
            self._send(403, {})
            return
        try:
            self._send(200, self.server.answer(self.path, self.rfile.read(int(length))))
        except UserError as error:
            self._send(400, {"reason": error.reason})
        except msgspec.DecodeError:
            self._send(400, {})

    def _is_from_hub(self) -> bool:
        """Return whether the request comes from one of the hub's pages.

        The host is checked too, since another site's name may be made to point at this PC.
        """
        wanted = (f"{HOST}:{self.server.server_port}", self.server.origin)
        return (self.headers.get("host"), self.headers.get("origin")) == wanted

    def _send(self, status: int, answer: dict[str, object]) -> None:
        body = msgspec.json.encode(answer)
        self.send_response(status)
        if status != 403:
            self.send_header("access-control-allow-origin", self.server.origin)
            self.send_header("access-control-allow-private-network", "true")
        self.send_header("content-type", "application/json")
        self.send_header("content-length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format: str, *args: object) -> None:
        """Log nothing. The window is the signer's, and shows only what they are asked."""
