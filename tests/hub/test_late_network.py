"""The network comes later than the hub, and changes while it serves: nobody restarts anything."""

import socket
import ssl
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http.client import HTTPConnection
from pathlib import Path

import pytest

from hub.auth.certificates import authority_file
from tests.hub.placed import PlacedHub
from tests.hub.served import START_SECONDS
from tests.support.pace import PATIENCE
from tests.support.places import Place, places, tool
from tests.support.servers import wait_until

FIRST, SECOND, MODERN = "10.77.0.2", "10.78.0.2", "fd77::2"
TABLETS = "10.77.0.9", "10.78.0.9", "fd77::9"

pytestmark = [pytest.mark.slow, pytest.mark.no_cover]


class Tablet:
    """A device at the other end of the cable, which trusts the hub's authority and nobody else."""

    def __init__(self, place: Place, hub: PlacedHub) -> None:
        self.place, self.hub = place, hub

    @contextmanager
    def line(self, address: str, name: str = "") -> Iterator[HTTPConnection]:
        """Connect to an address; the certificate has to name it, or the name typed for it."""
        trust = ssl.create_default_context(cafile=authority_file(self.hub.data / "keys"))
        with self.place.inside():
            plain = socket.create_connection((address, self.hub.port), timeout=3)
        with plain, trust.wrap_socket(plain, server_hostname=name or address) as sealed:
            made = HTTPConnection(name or address, self.hub.port)
            made.sock = sealed
            yield made

    def opens(self, address: str, name: str = "") -> bool:
        """Say whether the page opens; as long as the address is not known it does not."""
        with suppress(OSError), self.line(address, name) as line:
            return asked(line) == 200
        return False


def asked(line: HTTPConnection, **headers: str) -> int:
    """Ask for a page on this connection; return the status."""
    line.request("GET", "/sign-in", headers=headers)
    with line.getresponse() as answer:
        answer.read()
        return answer.status


@contextmanager
def a_late_hub(folder: Path, host: str = "0.0.0.0") -> Iterator[tuple[PlacedHub, Tablet]]:
    """Give a hub that has no network, and a tablet that will be on it."""
    with places(2) as (office, hall):
        hub = PlacedHub(folder / "data", office, host, NGHITRUONG_TLS="true")
        try:
            yield hub, Tablet(hall, hub)
        finally:
            hub.close()


def plugged_in(hub: PlacedHub, tablet: Tablet, *addresses: str) -> None:
    hub.place.connect(tablet.place)
    for address in TABLETS:
        tablet.place.take(f"{address}/24")
    for address in addresses:
        hub.place.take(f"{address}/24")


def test_a_network_that_comes_later_is_answered_within_seconds(tmp_path: Path) -> None:
    with a_late_hub(tmp_path) as (hub, tablet):
        hub.start()
        assert not hub.says(f"https://{FIRST}")
        plugged_in(hub, tablet, FIRST)
        wait_until(lambda: tablet.opens(FIRST), PATIENCE)
        wait_until(lambda: hub.says(f"https://{FIRST}:{hub.port}\n"), PATIENCE)
        with tablet.line(FIRST) as line:
            assert asked(line, Host=f"rebound.example:{hub.port}") == 421


def test_addresses_and_names_that_change_turn_nobody_away(tmp_path: Path) -> None:
    with a_late_hub(tmp_path) as (hub, tablet):
        plugged_in(hub, tablet, FIRST)
        hub.start()
        with tablet.line(FIRST) as before:
            assert asked(before) == 200
            hub.place.take(f"{SECOND}/24")
            wait_until(lambda: tablet.opens(SECOND), PATIENCE)
            assert hub.process is not None
            tool("nsenter", "--target", str(hub.process.pid), "--uts", "hostname", "Phong-Hop")
            wait_until(lambda: tablet.opens(FIRST, name="phong-hop.local"), PATIENCE)
            assert asked(before) == 200, "whoever is connected stays so"
        hub.place.lose(f"{FIRST}/24")
        wait_until(lambda: hub.says(f"https://{SECOND}:{hub.port}\n"), PATIENCE)
        for known_once in (FIRST, f"{socket.gethostname().lower().partition('.')[0]}.local"):
            assert tablet.opens(SECOND, name=known_once)


@pytest.mark.parametrize(("listens", "addresses"), [(FIRST, (FIRST,)), ("::", (MODERN, FIRST))])
def test_it_listens_where_it_is_told_to_before_that_is_there(
    tmp_path: Path, listens: str, addresses: tuple[str, ...]
) -> None:
    with a_late_hub(tmp_path, listens) as (hub, tablet):
        hub.launched()
        last = "does not have the address" if listens == FIRST else "Serving at"
        wait_until(lambda: last in hub.told.read_text("utf-8"), START_SECONDS)
        plugged_in(hub, tablet, *addresses)
        for address in addresses:
            wait_until(lambda address=address: tablet.opens(address), PATIENCE)  # type: ignore[misc]
        assert ("does not have the address" in hub.told.read_text("utf-8")) == (listens == FIRST)
