"""The lowest journal number that all media processes have confirmed for a meeting."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

if TYPE_CHECKING:
    from media.control.messages import InForce


class Confirmations:
    """One meeting's confirmations; it is recorded by the process called `home`.

    A process that is away confirms nothing, so nothing newer is in force until it is back.
    """

    def __init__(self, processes: int, home: int) -> None:
        self._numbers = [-1] * processes
        self._home = home
        self._home_confirmation: InForce | None = None
        self._expired: set[int] = set()

    @property
    def in_force(self) -> InForce | None:
        """What holds for all, if they all obey."""
        if self._home_confirmation is None or self._expired:
            return None
        return replace(self._home_confirmation, number=min(self._numbers))

    def on_confirmed(self, process: int, confirmation: InForce) -> InForce | None:
        """Take in what a process has confirmed; return what holds for all, if they all obey."""
        self._numbers[process] = confirmation.number
        self._expired.discard(process)
        if process == self._home:
            self._home_confirmation = confirmation
        return self.in_force

    def on_expired(self, process: int) -> None:
        """Take note that a process has closed everything, as no hub was heard."""
        self._expired.add(process)

    def on_disconnected(self, process: int) -> None:
        """Take note that a process is away: what it was told last is not known any more."""
        self._expired.discard(process)
        if process == self._home:
            self._home_confirmation = None
