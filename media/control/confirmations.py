"""The lowest journal number that all media processes have confirmed for a meeting."""

from msgspec.structs import replace

from media.control.messages import InForce


class Confirmations:
    """One meeting's confirmations. The process `home` records the meeting.

    An unreachable process confirms nothing, so no newer order is in force until it is back.
    """

    def __init__(self, processes: int, home: int) -> None:
        self._numbers = [-1] * processes
        self._home = home
        self._home_confirmation: InForce | None = None
        self._expired: set[int] = set()

    @property
    def in_force(self) -> InForce | None:
        """The order that all processes enforce, or None."""
        if self._home_confirmation is None or self._expired:
            return None
        return replace(self._home_confirmation, number=min(self._numbers))

    def on_confirmed(self, process: int, confirmation: InForce) -> InForce | None:
        """Store one process's confirmation, and return `in_force`."""
        self._numbers[process] = confirmation.number
        self._expired.discard(process)
        if process == self._home:
            self._home_confirmation = confirmation
        return self.in_force

    def on_expired(self, process: int) -> None:
        """Note that a process's lease has expired."""
        self._expired.add(process)

    def on_disconnected(self, process: int) -> None:
        """Note that a process is unreachable, so that its state is unknown."""
        self._expired.discard(process)
        if process == self._home:
            self._home_confirmation = None
