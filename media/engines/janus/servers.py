"""The Janus servers in use: managed ones that we start, and external ones."""

import secrets
from collections.abc import Iterator
from pathlib import Path
from typing import Self

from hub.settings import Settings
from media.engines.janus.process import UNIX, JanusProcess

URL_PREFIXES = ("ws://", "wss://", UNIX)


class JanusServers:
    """The servers of `media_janus`, each a program or a URL."""

    def __init__(
        self,
        names: tuple[str, ...],
        secret: str = "",
        hosts: tuple[str, ...] = (),
        ports: tuple[int, int] = (0, 0),
        folder: Path | None = None,
    ) -> None:
        self._external = [name for name in names if name.startswith(URL_PREFIXES)]
        self._secret, self._managed_secret = secret, secrets.token_hex(16)
        managed = [name for name in names if not name.startswith(URL_PREFIXES)]
        parts = zip(managed, _split_ports(ports, len(managed)), strict=True)
        self.processes = [
            JanusProcess(
                name, hosts, part, self._managed_secret, folder / str(number) if folder else None
            )
            for number, (name, part) in enumerate(parts)
        ]
        self.addresses = tuple((host, ports[0]) for host in hosts)

    @classmethod
    def of(cls, settings: Settings) -> Self:
        """Return the servers of these settings."""
        return cls(
            settings.media_janus,
            settings.media_janus_secret,
            settings.media_bound,
            settings.media_janus_ports,
            settings.data_dir.resolve() / "janus",
        )

    def prepare(self) -> Iterator[tuple[str, str]]:
        """Yield each server's URL and API secret."""
        for name in self._external:
            yield name, self._secret
        for process in self.processes:
            yield process.prepare(), self._managed_secret

    def close(self) -> None:
        for process in self.processes:
            process.close()


def _split_ports(ports: tuple[int, int], count: int) -> Iterator[tuple[int, int]]:
    """Divide a port range among the managed servers."""
    first, last = ports
    size = (last - first + 1) // count if count else 0
    for number in range(count):
        yield first + number * size, first + (number + 1) * size - 1
