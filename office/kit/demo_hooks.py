"""What the demonstration adds to a running office, which does not import it."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from office.kit.jobs import JobKind


@dataclass(frozen=True)
class DemoSound:
    file: Path
    seconds: float


@dataclass(frozen=True)
class DemoHooks:
    jobs: Sequence[JobKind] = ()
    read_aloud: Callable[[str], Path | None] = lambda text: None  # the sound of a made-up speech
    speech_sound: Callable[[str], DemoSound | None] = lambda name: None  # the same, by its name
    session_files: Callable[[], list[tuple[str, bytes]]] = list  # names and contents, to import


_load: Callable[[], DemoHooks] = DemoHooks


def set_demo_hooks(load: Callable[[], DemoHooks]) -> None:
    """Register a loader. It runs only on use, because a hub starts before the office is loaded."""
    global _load
    _load = load


def demo_hooks() -> DemoHooks:
    """Return the demonstration's hooks, or ones that do nothing if none are registered."""
    return _load()
