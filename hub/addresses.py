"""Discover this machine's host names and addresses, which can change while the hub runs.

A host stays valid until the hub stops, so a network change locks nobody out during a sitting.
"""

import fcntl
import re
import socket
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import lru_cache
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network
from pathlib import Path
from struct import pack, unpack_from
from urllib.parse import urlsplit

import ifaddr

LOOPBACK = ("localhost", "127.0.0.1", "::1")
WILDCARD_HOSTS = ("0.0.0.0", "::", "")
LISTENS_TO_IPV6 = ("::", "")
MAX_HOSTS = 100
DEFAULT_PORTS = {"http": ":80", "https": ":443"}
NAME = re.compile(r"[a-z0-9_-]+(\.[a-z0-9_-]+)*")
ROUTES = Path("/proc/net/route")
Address = IPv4Address | IPv6Address
# See netdevice(7).
SIOCGIFFLAGS = 0x8913
IFF_RUNNING = 0x40


class Origins:
    """The server's origins: the configured ones, or else this machine's. Links use the first."""

    def __init__(self, configured: tuple[str, ...], bind_host: str, scheme: str, port: int) -> None:
        self._bind_host = bind_host
        self._scheme = scheme
        self._port = port
        self._hosts: tuple[str, ...] = ()
        self._added: tuple[str, ...] = ()
        self.certified: frozenset[str] = frozenset()  # the hosts of an installed certificate
        self._configured = bool(configured)
        self._set_origins(configured)
        self.refresh()

    def refresh(self) -> bool:
        """Scan the machine's addresses again. Return whether they changed."""
        if self._configured:
            return False
        before = self._hosts
        current = local_hosts(self._bind_host)
        hosts = tuple(dict.fromkeys((*current, *before)))[:MAX_HOSTS]
        self._hosts = tuple(sorted(hosts, key=_host_rank))
        if self._hosts != before:
            self._set_origins(map(self._origin, self._hosts))
        return self._hosts != before

    @property
    def direct(self) -> str:
        """An origin by IP address. Only there do browsers always let a user pass their warning."""
        return self._origin(next(filter(is_address, local_hosts(self._bind_host))))

    def add_certified(self, hosts: Iterable[str]) -> None:
        """Accept an installed certificate's hosts, and `direct` in case browsers reject it."""
        origins = [self.direct] if self._configured else map(self._origin, hosts)
        self._added = tuple(dict.fromkeys((*origins, *self._added)))[:MAX_HOSTS]
        self._set_origins(self.all)

    def _origin(self, host: str) -> str:
        return f"{self._scheme}://{_url_host(host)}:{self._port}"

    def _set_origins(self, origins: Iterable[str]) -> None:
        accepted = map(strip_default_port, (*origins, *self._added))
        self.all: tuple[str, ...] = tuple(dict.fromkeys(accepted))
        urls = [urlsplit(origin) for origin in self.all]
        self.hosts = frozenset(url.netloc for url in urls)
        with_ports = (
            f"{url.netloc}{DEFAULT_PORTS[url.scheme]}" for url in urls if url.port is None
        )
        self.allowed_hosts = self.hosts | frozenset(
            with_ports
        )  # some proxies send the default port

    @property
    def names(self) -> frozenset[str]:
        """Host names and addresses without ports, for the certificate."""
        return frozenset(urlsplit(origin).hostname or "" for origin in self.all)


def strip_default_port(origin: str) -> str:
    """Return an origin without its default port, as browsers send it."""
    return origin.removesuffix(DEFAULT_PORTS[urlsplit(origin).scheme])


def local_hosts(bind_host: str) -> tuple[str, ...]:
    """Return the current names and addresses of a server bound to `bind_host`."""
    local = ("localhost", "127.0.0.1")
    if bind_host in LOOPBACK:
        return local
    if bind_host not in WILDCARD_HOSTS:
        return tuple(dict.fromkeys((bind_host, *_host_names(), *local)))
    addresses = lan_addresses(ipv6=bind_host in LISTENS_TO_IPV6)
    return tuple(dict.fromkeys((*addresses, *_host_names(), *local)))


def is_missing_address(bind_host: str) -> bool:
    """Return whether `bind_host` is an address that this machine does not currently have."""
    try:
        address = ip_address(bind_host)
    except ValueError:
        return False
    if address.is_unspecified or address.is_loopback:
        return False
    return address not in {ip for _, ip in _addresses(ipv6=True)}


def lan_addresses(*, ipv6: bool = False) -> tuple[str, ...]:
    """Return the non-loopback addresses, the most likely to be reachable first.

    Prefer connected adapters, assigned addresses and the default route. A container bridge
    therefore comes last.
    """
    candidates = [(name, ip) for name, ip in _addresses(ipv6=ipv6) if not ip.is_loopback]
    gateway = _default_adapter()
    running = _connected_adapters({name for name, _ in candidates})

    def rank(candidate: tuple[str, Address]) -> tuple[bool, bool, bool]:
        name, address = candidate
        return name not in running, address.is_link_local, name != gateway

    return tuple(str(address) for _, address in sorted(candidates, key=rank))


def _host_rank(host: str) -> int:
    """Sort key: IP addresses, then names, then loopback."""
    if host in LOOPBACK:
        return 2
    return 0 if is_address(host) else 1


def is_address(host: str) -> bool:
    """Return whether a host is an IP address rather than a name."""
    try:
        ip_address(host)
    except ValueError:
        return False
    return True


def _url_host(host: str) -> str:
    return f"[{host}]" if ":" in host else host


def _host_names() -> tuple[str, ...]:
    """Return this machine's host names, including its mDNS name."""
    full_name = socket.gethostname().lower()
    short_name = full_name.partition(".")[0]
    names = dict.fromkeys((full_name, short_name, f"{short_name}.local"))
    return tuple(name for name in names if NAME.fullmatch(name) and short_name != "localhost")


def _addresses(*, ipv6: bool) -> Iterator[tuple[str, Address]]:
    """Yield (adapter, address) pairs.

    Skip link-local IPv6 addresses: they need a zone id, which browsers do not accept.
    """
    try:
        adapters = list(ifaddr.get_adapters())
    except OSError:  # permission denied, or too many open files
        return
    for adapter in adapters:
        for ip in adapter.ips:
            address = ip_address(ip.ip if isinstance(ip.ip, str) else ip.ip[0])
            if address.version == 4 or (ipv6 and not address.is_link_local):
                yield adapter.name, address


def _default_adapter() -> str:
    """Return the adapter of the default route, or an empty string."""
    with suppress(OSError):
        routes = (line.split() for line in ROUTES.read_text("ascii").splitlines()[1:])
        defaults = [
            (int(route[6]), route[0]) for route in routes if route[1] == route[7] == "00000000"
        ]
        return min(defaults, default=(0, ""))[1]
    return ""


def _connected_adapters(adapters: Iterable[str]) -> set[str]:
    """Return the adapters whose link is up."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as sock:
        return {name for name in adapters if _flags(sock, name) & IFF_RUNNING}


def _flags(sock: socket.socket, adapter: str) -> int:
    """Return an adapter's interface flags, or 0 if it has just been removed."""
    with suppress(OSError):
        reply = fcntl.ioctl(sock, SIOCGIFFLAGS, pack("16sH22x", adapter.encode(), 0))
        return int(unpack_from("16xH", reply)[0])
    return 0


def is_network_list(text: str) -> bool:
    """Return whether a text is empty, or lists addresses and networks such as `10.0.0.0/8`."""
    try:
        return not text or bool(_parse_networks(text))
    except ValueError:
        return False


def in_networks(address: str, networks: str) -> bool:
    """Return whether an address is in a list of networks. What is no address is in none."""
    try:
        parsed = ip_address(address)
    except ValueError:
        return False
    parsed = getattr(parsed, "ipv4_mapped", None) or parsed
    return any(parsed in network for network in _parse_networks(networks))


def covers_internet(networks: str) -> bool:
    """Return whether a list has a network that is wider than any private one, like `0.0.0.0/0`."""
    return any(network.prefixlen < 7 for network in _parse_networks(networks))


@lru_cache(8)
def _parse_networks(text: str) -> tuple[IPv4Network | IPv6Network, ...]:
    items = text.replace(",", " ").replace(";", " ").split()
    return tuple(ip_network(item, strict=False) for item in items)
