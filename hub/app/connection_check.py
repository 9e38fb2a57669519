"""Notice a screen whose media connection does not come up, and tell which part fails."""

import asyncio
import logging
from collections.abc import Callable, Sequence
from ipaddress import ip_address, ip_network

from hub.media_frames import NetworkFault, Unreachable
from media.transport.sdp import candidate_addresses

log = logging.getLogger(__name__)
CHECK_SECONDS = 8.0  # a connection takes under a second; the media process gives up after 15
PROOF_SECONDS = 600.0  # for so long, one device from outside proves that the port is forwarded
PRIVATE_NETWORKS = [
    ip_network(network)
    for network in (
        *("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10"),
        *("127.0.0.0/8", "169.254.0.0/16", "::1/128", "fc00::/7", "fe80::/10"),
    )
]


def is_public(host: str) -> bool:
    """Return whether `host` is an IP address outside the private and carrier-NAT ranges."""
    try:
        address = ip_address(host.removeprefix("::ffff:"))
    except ValueError:
        return False
    return not any(address in network for network in PRIVATE_NETWORKS)


class Reachability:
    """What a hub knows of the way from outside to its media port."""

    def __init__(self, *, has_relay: bool) -> None:
        self._has_relay = has_relay
        self._proven_until = float("-inf")

    def on_connected(self, client: str, now: float) -> None:
        if is_public(client):
            self._proven_until = now + PROOF_SECONDS

    def diagnose(self, client: str, offered: Sequence[str], now: float) -> NetworkFault:
        """Return the likeliest reason why `client` reaches none of the `offered` addresses."""
        if not is_public(client):
            return "local_network"
        if self._has_relay:
            return "relay"
        if not any(map(is_public, offered)):
            return "no_public_address"
        return "device_network" if now < self._proven_until else "port_closed"


class ConnectionCheck:
    """Times one screen's new connections. `failure` stands until one of them comes up."""

    def __init__(
        self, client: str, reachability: Reachability, send: Callable[[Unreachable], None]
    ) -> None:
        self.failure = Unreachable()
        self._client = client
        self._reachability = reachability
        self._send = send
        self._timers: dict[str, asyncio.TimerHandle] = {}  # by connection

    def expect(self, connection: str, sdp: str) -> None:
        """Start the time in which a connection, described by the engine's SDP, must come up."""
        if connection not in self._timers:
            loop = asyncio.get_running_loop()
            self._timers[connection] = loop.call_later(CHECK_SECONDS, self._on_timeout, sdp)

    def cancel(self, connection: str) -> None:
        if timer := self._timers.pop(connection, None):
            timer.cancel()

    def on_connected(self, connection: str) -> None:
        self.cancel(connection)
        self._reachability.on_connected(self._client, asyncio.get_running_loop().time())
        self._report(Unreachable())

    def _on_timeout(self, sdp: str) -> None:
        offered = candidate_addresses(sdp)
        hosts, now = [host for host, _ in offered], asyncio.get_running_loop().time()
        fault = self._reachability.diagnose(self._client, hosts, now)
        # The announced address is the last, and only its port concerns a device outside.
        index = -1 if is_public(self._client) else 0
        self._report(Unreachable(fault=fault, port=offered[index][1] if offered else 0))

    def _report(self, failure: Unreachable) -> None:
        if failure.fault != self.failure.fault:
            self._send(failure)
            if failure.fault:
                log.warning(
                    "a screen does not reach the media port", extra={"reason": failure.fault}
                )
        self.failure = failure
