"""One peer's ICE-lite state on the shared port: its credentials and its paths."""

from abc import ABC, abstractmethod

from media.transport.stun import BindingRequest
from media.transport.udp import UdpPath, UdpPort

MAX_PATHS = 8


class IceSession(ABC):
    """A connection that is identified by a ufrag and authenticated by its ICE password."""

    def __init__(self, udp: UdpPort) -> None:
        self.path: UdpPath | None = None  # the one that we send on
        self._udp = udp
        self._passwords: dict[str, str] = {}
        self._paths: list[UdpPath] = []

    @abstractmethod
    def on_binding(self, path: UdpPath, request: BindingRequest, data: bytes, now: float) -> None:
        """Handle an authentic binding request, which `data` holds as it was received."""

    @abstractmethod
    def on_datagram(self, data: bytes, now: float) -> None:
        """Handle any other datagram from a path that has sent an authentic request."""

    def password(self, ufrag: str) -> str:
        return self._passwords[ufrag]

    def send(self, data: bytes | memoryview) -> None:
        """Send a datagram on the selected path. It is dropped if the socket buffer is full."""
        if self.path is not None:
            self.path.send(data)

    def _add_credentials(self, ufrag: str, password: str) -> None:
        """Accept these credentials. The previous ones stay valid until the next call."""
        if ufrag in self._passwords:
            return
        for old in list(self._passwords)[:-1]:
            self._udp.remove_ufrag(old)
            del self._passwords[old]
        self._passwords[ufrag] = password
        self._udp.add_ufrag(ufrag, self)

    def _add_path(self, path: UdpPath, *, nominated: bool) -> bool:
        """Note a path. Return whether it is newly selected: the first, or the last nominated."""
        if path not in self._paths:
            self._paths.append(path)
            if len(self._paths) > MAX_PATHS:
                unused = next(other for other in self._paths if other != self.path)
                self._paths.remove(unused)
                self._udp.remove_path(unused)
        selected = self.path is None or (nominated and path != self.path)
        if selected:
            self.path = path
        return selected

    def _release_credentials(self) -> None:
        for ufrag in self._passwords:
            self._udp.remove_ufrag(ufrag)

    def _release_paths(self) -> None:
        for path in self._paths:
            self._udp.remove_path(path)
