"""The product under load: a real hub process, and who comes in by which of its doors."""

import json
import secrets
import urllib.request
from collections.abc import Iterable

import httpx
import msgspec

from bench.machine import pin, places
from hub.meeting.base import Command
from tests.hub.served import DOORS, Hub, PatientScreen


def asked(command: Command) -> str:
    """Return the text with which a screen asks something."""
    request = {"say": "ask", "id": secrets.token_hex(16), "command": msgspec.to_builtins(command)}
    return msgspec.json.encode(request).decode()


def started(hub: Hub) -> int:
    """Start the hub on the servers' core and return the number of its process."""
    hub.start()
    assert hub.process is not None
    pin(hub.process.pid, places()[0])
    if port := hub.environment.get("NGHITRUONG_PORTAL_PORT"):
        wait_for_portal(port)
    return hub.process.pid


def wait_for_portal(port: int | str) -> None:
    """Wait until the portal answers. The hub starts it only once it is open itself."""
    transport = httpx.HTTPTransport(retries=6)
    with httpx.Client(transport=transport, timeout=60) as client:
        client.get(f"http://127.0.0.1:{port}/")


def doors(hub: Hub, kind: str, people: Iterable[str]) -> list[tuple[str, str]]:
    """Sign people in and return, for each, the path of their screen and its cookie."""
    entered = (cookie.popitem() for cookie in _cookies(hub, kind, people))
    return [(f"/live?screen={kind}", f"{name}={token}") for name, token in entered]


def desk_of(hub: Hub, person: str) -> PatientScreen:
    """Return somebody's desk, over TLS if the hub speaks it."""
    url = f"ws{hub.url.removeprefix('http')}/live?screen=desk"
    return PatientScreen(url, _cookies(hub, "desk", [person])[0], hub.url, ssl=hub.trust())


def _cookies(hub: Hub, kind: str, people: Iterable[str]) -> list[dict[str, str]]:
    prefix = "__Host-" if hub.url.startswith("https") else ""
    entered = (cookie.popitem() for cookie in hub.all_cookies(people, DOORS[kind]))
    return [{prefix + name: token} for name, token in entered]


def screens_of(hub: Hub) -> int:
    """Return how many screens the hub has just now."""
    with urllib.request.urlopen(f"{hub.url}/healthz", timeout=5) as answer:
        return int(json.load(answer)["screens"])
