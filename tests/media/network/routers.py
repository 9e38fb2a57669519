"""A council's server behind one NAT router, and homes behind others, in network namespaces."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import NamedTuple

from tests.support.machine import require
from tests.support.places import Place, at, lines, places, tool

PUBLIC, SERVER = "203.0.113.2", "192.168.10.2"
# `random` gives each destination another source port, as the strictest routers do.
RULES = """
table ip router {
    chain inbound { type nat hook prerouting priority -100; }
    chain outbound { type nat hook postrouting priority 100; oifname "wan" masquerade random; }
    chain passing {
        type filter hook forward priority 0; policy drop;
        iifname "lan" accept
        ct state established accept
        ct status dnat accept
    }
    chain own { type filter hook input priority 0; policy drop; }
}
"""


class Site(NamedTuple):
    """A machine behind a router, which lets in only replies and forwarded ports."""

    machine: Place
    router: Place

    def forward(self, protocol: str, port: int) -> None:
        rule = f'iifname "wan" {protocol} dport {port} dnat to {SERVER}'
        self._nft(f"add rule ip router inbound {rule}")

    def block_udp(self) -> None:
        self._nft("insert rule ip router passing meta l4proto udp drop")

    def plug_in(self, internet: Place, number: int, public: str, private: str) -> None:
        """Give the router a public address, and the machine a private one."""
        provider, gateway = (f"{host.rpartition('.')[0]}.1" for host in (public, private))
        cable = f"line{number}"
        lines(
            self.router.name,
            f"link add wan type veth peer name {cable} netns {internet.name}",
            "link set wan up",
        )
        lines(internet.name, f"link set {cable} up")
        internet.take(f"{provider}/24", cable)
        self.router.take(f"{public}/24", "wan")
        self.router.connect(self.machine, "lan")
        self.router.take(f"{gateway}/24", "lan")
        self.machine.take(f"{private}/24", "lan")
        lines(self.router.name, f"route add default via {provider}")
        lines(self.machine.name, f"route add default via {gateway}")
        self._nft(RULES)

    def _nft(self, rules: str) -> None:
        tool("ip", "netns", "exec", self.router.name, "nft", "-f", "-", said=rules)


@contextmanager
def council_and_home() -> Iterator[tuple[Site, Site]]:
    """Yield the two sites. Nothing is forwarded yet, and this machine's network is untouched."""
    require("nft")
    with places(5) as (internet, *rest):
        council, home = Site(*rest[:2]), Site(*rest[2:])
        for place in (internet, *rest):
            # A browser would wait for IPv6's duplicate address detection.
            settings = ("net.ipv4.ip_forward=1", "net.ipv6.conf.default.disable_ipv6=1")
            at(place.name, "sysctl", "-q", "-w", *settings)
        council.plug_in(internet, 1, PUBLIC, SERVER)
        home.plug_in(internet, 2, "198.51.100.2", "192.168.1.20")
        yield council, home
