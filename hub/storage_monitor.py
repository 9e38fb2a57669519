"""Detect a full or unwritable disk, which blocks all of a hub's sessions.

A fault is found by a failed write or by polling. It clears only when there is space to spare, so
that the state does not flap with every command.
"""

import asyncio
import logging
from collections.abc import Callable

from sqlalchemy.exc import SQLAlchemyError

from db.faults import StorageFault, classify_error

log = logging.getLogger(__name__)

POLL_SECONDS = 0.5
STUCK_SECONDS = 3.0
LOG_MESSAGES = {
    None: "the disk takes what is recorded again",
    StorageFault.FULL: "the disk is full: nothing is recorded until there is room again",
    StorageFault.UNWRITABLE: "the disk can't be written to: nothing is recorded until it can",
}


class StorageMonitor:
    """Tracks whether the database can be written to. The application owns the `run` task.

    `probe(recovering)` is called in a thread and returns the current fault, if any.
    """

    def __init__(self, probe: Callable[[bool], StorageFault | None] = lambda _: None) -> None:
        self.disk: StorageFault | None = None
        self.unreachable = False  # the database did not answer the last probe
        self._probe = probe

    def refusal_reason(self, *, readable: bool) -> str:
        """Return the reason for refusing commands, or an empty string."""
        return self.disk or ("" if readable else StorageFault.AWAY)

    def call[Result](self, work: Callable[[], Result]) -> Result:
        """Run database work in the calling thread, and probe at once if the disk fails it."""
        try:
            return work()
        except (SQLAlchemyError, OSError) as error:
            fault = classify_error(error)
            if fault is not StorageFault.AWAY:
                probed = self._find_fault()  # an exhausted quota looks like a failing disk
                self.disk = fault if probed is StorageFault.AWAY else probed
            raise

    async def run(self, on_change: Callable[[], None]) -> None:
        """Poll until cancelled, and call `on_change` when the disk's state changes."""
        reported: StorageFault | None = None
        while True:
            recovering = self.disk is not None
            probed = await self._probe_in_thread(recovering)
            self.unreachable = probed is StorageFault.AWAY
            # Keep a fault that a write found during the probe.
            if not self.unreachable and (recovering or probed):
                self.disk = probed
            if self.disk is not reported:
                reported = self.disk
                log.log(logging.ERROR if reported else logging.WARNING, LOG_MESSAGES[reported])
                on_change()
            await asyncio.sleep(POLL_SECONDS)

    async def _probe_in_thread(self, recovering: bool) -> StorageFault | None:
        """Probe in a thread. The database counts as unreachable while the probe hangs."""
        future = asyncio.ensure_future(asyncio.to_thread(self._find_fault, recovering))
        _, pending = await asyncio.wait((future,), timeout=STUCK_SECONDS)
        self.unreachable = self.unreachable or bool(pending)
        return await future

    def _find_fault(self, recovering: bool = True) -> StorageFault | None:
        try:
            return self._probe(recovering)
        except (SQLAlchemyError, OSError) as error:
            return classify_error(error)
