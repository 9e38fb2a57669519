"""Give each request the council's profile, and hide the pages of modules that are off."""

from collections.abc import Callable
from threading import Lock

from sqlalchemy import Engine

from office.kit.council.profile import Profile, current_profile
from office.kit.council.store import last_profile, load_profile

FRESH_SECONDS = 1.0
# Paths with these beginnings are served while one of the modules is on.
PATHS = {
    ("petitions",): (
        "/contact/petition",
        "/petitions",
        "/meetings",
        "/feeds/meetings",
        "/data/petitions",
        "/data/meetings",
    ),
    ("supervision",): (
        "/promises",
        "/conclusions",
        "/feeds/promises",
        "/feeds/overdue",
        "/data/promises",
    ),
    ("letters",): ("/contact/complaint",),
    ("feedback",): ("/feedback", "/map/", "/open311/", "/data/feedback"),
    ("centre",): ("/api/",),
}


def link_on(path: str) -> bool:
    """Return False if the path belongs to a module that is off."""
    off = current_profile().modules_off
    return not off or not any(
        off.issuperset(modules) and path.startswith(paths) for modules, paths in PATHS.items()
    )


class ProfileCache:
    """Holds the council's profile, and reads it once a second at most.

    A slow database holds up only one request.
    """

    def __init__(self, office: Engine, seconds: Callable[[], float]) -> None:
        self._office = office
        self._seconds = seconds
        self._expires: float | None = None
        self._lock = Lock()

    def get(self) -> Profile:
        """Return the profile. While one thread reloads it, the others use the old one."""
        if self._expires is None:  # until the first answer, nobody knows what is off
            self._load()
        elif self._seconds() >= self._expires and self._lock.acquire(blocking=False):
            try:
                self._load()
            finally:
                self._lock.release()
        return last_profile(self._office)

    def _load(self) -> None:
        load_profile(self._office)
        self._expires = self._seconds() + FRESH_SECONDS
