"""Keeps a server reachable while it serves: its addresses change, and its certificate ends."""

from __future__ import annotations

import asyncio
import logging
from datetime import UTC, datetime
from typing import TYPE_CHECKING

from hub.auth import certificates
from hub.clock import hall_time

if TYPE_CHECKING:
    from collections.abc import Callable
    from ssl import SSLContext

    from hub.auth.certificates import Pair
    from hub.settings import Settings

LOOK_SECONDS = 1.0
COUNCIL = "Nghị Trường"
log = logging.getLogger(__name__)


class Reachable:
    """What a server answers to, and the certificate that vouches for it.

    The certificate is of the `authority` given, else of the folder's own. `recorded` is the hour of
    the record's last event.
    """

    def __init__(
        self, settings: Settings, authority: Pair | None = None, recorded: int = 0
    ) -> None:
        self._origins, self._folder = settings.reached, settings.keys_dir
        self._authority, self._recorded = authority, hall_time(recorded)
        self._certified: frozenset[str] = frozenset()
        self._trouble = ""
        self.pair = self._issue() if settings.own_certificate else None

    async def keep(self, context: SSLContext | None, moved: Callable[[], None]) -> None:
        """Look at the machine until cancelled; new connections get what is new, others go on.

        `moved` is called when links lead elsewhere than before.
        """
        home, loaded = self._origins.all[0], self.pair
        while True:
            await asyncio.sleep(LOOK_SECONDS)
            try:
                pair = await asyncio.to_thread(self._look)
                if context is not None and pair is not None and pair is not loaded:
                    context.load_cert_chain(pair.certificate, pair.key)
                    loaded = pair
                self._trouble = ""
            except (OSError, ValueError) as failure:
                self._complain(type(failure).__name__)
            if self._origins.all[0] != home:
                home = self._origins.all[0]
                log.info("the hub is reached at %s", home)
                moved()

    def _look(self) -> Pair | None:
        """Look once; return the certificate, made anew where it had to be."""
        self._origins.look()
        if self.pair is not None and not self._is_good():
            self.pair = self._issue()
        return self.pair

    def _is_good(self) -> bool:
        begins, ends = self._in_force
        return self._certified == self._origins.names and begins <= datetime.now(UTC) < ends

    def _issue(self) -> Pair:
        now, names = datetime.now(UTC), self._origins.names
        issuer = self._authority or certificates.authority(self._folder, COUNCIL, now)
        pair = certificates.server_by(issuer, self._folder, names, now, self._recorded)
        self._certified, self._in_force = names, certificates.in_force(pair.certificate)
        return pair

    def _complain(self, trouble: str) -> None:
        """Say once what is wrong; it is tried again with every look."""
        if trouble != self._trouble:
            log.warning("the certificate can't be renewed: %s", trouble)
            self._trouble = trouble
