"""Renew the server's certificate when its addresses change or it expires.

An installed certificate is served for its own hosts while it is valid. A server without
certificates of its own, such as one behind a proxy, never imports `cryptography`.
"""

import asyncio
import logging
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path
from socket import socket
from ssl import SSLContext
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from hub.addresses import is_address
from hub.app.listener import peek_server_name
from hub.clock import localtime
from hub.settings import Settings

if TYPE_CHECKING:
    from hub.auth.certificates import CertificateFiles
    from hub.auth.installed_certificate import InstalledCertificate

POLL_SECONDS = 1.0
COUNCIL = "Nghị Trường"
log = logging.getLogger(__name__)


class AddressMonitor:
    """Monitors the server's addresses and certificate.

    `authority` issues the certificate, and defaults to the data folder's own. `recorded` is the
    time of the journal's last event.
    """

    def __init__(
        self, settings: Settings, authority: CertificateFiles | None = None, recorded: int = 0
    ) -> None:
        self._origins = settings.allowed_origins
        self._configured = [urlsplit(origin).hostname or "" for origin in settings.origins]
        self._folder = settings.keys_dir
        self._authority = authority
        self._recorded = localtime(recorded)
        self._certified: frozenset[str] = frozenset()
        self._last_error = ""
        self._installed: InstalledCertificate | None = None
        self._installed_version: tuple[int, int] | None = None
        if settings.own_certificate:
            self._refresh_installed()
        self.pair = self._issue() if settings.own_certificate else None
        self._version = _version(self.pair.certificate) if self.pair else None

    async def run(self, context: SSLContext | None, on_moved: Callable[[], None]) -> None:
        """Poll until cancelled. A renewed certificate affects only new connections.

        The callback runs when the primary origin changes.
        """
        origin = self._origins.all[0]
        loaded = self._version
        while True:
            await asyncio.sleep(POLL_SECONDS)
            try:
                pair = await asyncio.to_thread(self._refresh)
                if context is not None and pair is not None and self._version != loaded:
                    context.load_cert_chain(pair.certificate, pair.key)
                    loaded = self._version
                self._last_error = ""
            except (OSError, ValueError) as error:
                self._log_once(type(error).__name__)
            if self._origins.all[0] != origin:
                origin = self._origins.all[0]
                log.info("the hub is reached at %s", origin)
                on_moved()

    async def choose_context(self, own: SSLContext, sock: socket) -> SSLContext:
        """Return a new connection's context. A browser that asks an IP address sends no name."""
        installed = self._installed
        if installed is None or not installed.is_valid(datetime.now(UTC)):
            return own
        name = await peek_server_name(sock)
        hosts = (urlsplit(origin).hostname or "" for origin in self._origins.all)
        host = name.lower() if name else next(filter(is_address, hosts), "")
        return installed.context if host in installed.hosts else own

    def _refresh_installed(self) -> None:
        from hub.auth.installed_certificate import FILE, load_installed

        version = _version(self._folder / FILE)
        if version == self._installed_version:
            return
        installed = load_installed(self._folder)
        if installed:
            self._origins.add_certified(installed.hosts)
        self._origins.certified = frozenset(installed.hosts if installed else ())
        self._installed = installed
        self._installed_version = version

    def _refresh(self) -> CertificateFiles | None:
        """Refresh the addresses and return the certificate, renewed if necessary."""
        self._origins.refresh()
        if self.pair is None:
            return None
        self._refresh_installed()
        if not self._is_valid():
            self.pair = self._issue()
        self._version = _version(self.pair.certificate)  # an administrator may have renewed it
        return self.pair

    def _is_valid(self) -> bool:
        begins, ends = self._validity
        return self._certified == self._origins.names and begins <= datetime.now(UTC) < ends

    def _issue(self) -> CertificateFiles:
        from hub.auth import certificates

        now = datetime.now(UTC)
        names = self._origins.names
        # Extending the authority for these would make devices install it again for nothing.
        served = self._installed.hosts if self._installed else ()
        configured = [host for host in self._configured if host not in served]
        issuer = self._authority or certificates.ensure_authority(
            self._folder, COUNCIL, now, hosts=names, configured=configured
        )
        pair = certificates.ensure_server_from(issuer, self._folder, names, now, self._recorded)
        self._certified = names
        self._validity = certificates.usable_period(pair.certificate)
        return pair

    def _log_once(self, error: str) -> None:
        """Log a failure once, although every poll retries."""
        if error != self._last_error:
            log.warning("the certificate can't be renewed: %s", error)
            self._last_error = error


def _version(file: Path) -> tuple[int, int] | None:
    """Return a value that changes when a file is replaced or removed."""
    try:
        status = file.stat()
    except OSError:
        return None
    return status.st_ino, status.st_mtime_ns
