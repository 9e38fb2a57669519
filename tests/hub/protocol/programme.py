"""A programme of somebody who has read `docs/integrate/protocol.md` and nothing else."""

import re
import ssl
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Self

import httpx
from websockets.asyncio.client import connect

from hub.auth import accounts
from hub.auth.audit import ActingUser
from hub.auth.service import Door
from hub.meeting.base import HUB_ACTOR, Command
from nghitruong.demo.screen import SocketScreen
from tests.hub.forked import ForkedHub
from tests.hub.served import Hub, a_hub
from tests.support.pace import PATIENCE

HIDDEN = re.compile(r'type="hidden" name="(\w+)" value="([^"]*)"')
THE_HUB = ActingUser(HUB_ACTOR, "")
SECONDS = PATIENCE


@contextmanager
def a_hall(folder: Path, *script: tuple[str, Command]) -> Iterator[Hub]:
    """Give a hub as it stands in a hall: over HTTPS, with a certificate of its own authority."""
    with a_hub(folder, ForkedHub, NGHITRUONG_TLS="true") as hub:
        hub.prepare(None, *script)
        yield hub.start()


def trust(hub: Hub) -> ssl.SSLContext:
    """Trust the hub's authority and no other, as strictly as newer Pythons do by themselves."""
    made = ssl.create_default_context(cafile=hub.data / "keys" / "authority.pem")
    made.verify_flags |= ssl.VERIFY_X509_STRICT
    return made


def pin_of(hub: Hub, person: str) -> tuple[str, str]:
    """Return a delegate's number and a new PIN, as the office hands them out."""
    pin = accounts.new_pin(hub.doors, person, THE_HUB, hub.clock.now())
    return str(accounts.find(hub.doors, person).number), pin


def at_desk(hub: Hub, person: str) -> SocketScreen:
    """Return the desk's screen of somebody in the hall."""
    [token] = hub.cookies(person, Door.DESK).values()
    address = f"wss://127.0.0.1:{hub.port}/live?screen=desk"
    return SocketScreen(address, {"__Host-nt-desk": token}, ssl=trust(hub))


class Programme:
    """Gets pages and sends their forms, with every hidden field and all cookies."""

    def __init__(self, hub: Hub) -> None:
        self.hub = hub
        self.browser = httpx.Client(base_url=hub.url, verify=trust(hub), timeout=SECONDS)
        self._page = ""

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.browser.close()

    def get(self, path: str, **headers: str) -> httpx.Response:
        """Get a page and remember its form."""
        answer = self.browser.get(path, headers=headers)
        self._page = answer.text
        return answer

    def send(self, path: str, **fields: str) -> httpx.Response:
        """Send the form of the page with its hidden fields and these."""
        answer = self.browser.post(path, data=dict(HIDDEN.findall(self._page)) | fields)
        self._page = answer.text
        return answer

    def socket(self, query: str, **more: Any) -> connect:
        """Return the live socket with the cookies got so far."""
        cookies = "; ".join(f"{name}={value}" for name, value in self.browser.cookies.items())
        address = f"{self.hub.url.replace('http', 'ws', 1)}/live?{query}"
        headers = {"Cookie": cookies}
        return connect(address, additional_headers=headers, ssl=trust(self.hub), **more)
