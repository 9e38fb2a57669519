"""Give memory back to the system. glibc keeps what is freed unless it is told."""

import ctypes
import gc
import mmap
from pathlib import Path

M_ARENA_MAX = -8  # mallopt(3)
GROWTH_BYTES = 2 << 20
_libc = ctypes.CDLL(None)


def share_one_heap() -> None:
    """Make all threads use one heap. A thread's own stays as large as its largest task."""
    _libc.mallopt(M_ARENA_MAX, 1)


def release_free_memory() -> None:
    _libc.malloc_trim(0)


def freeze_loaded() -> None:
    """Exempt what is loaded from garbage collection, and release the heap that loading used."""
    gc.freeze()
    release_free_memory()


def resident_bytes() -> int:
    """Return this process's resident memory."""
    return int(Path("/proc/self/statm").read_text().split()[1]) * mmap.PAGESIZE


class GrowthCollector:
    """Collects garbage whenever the process has grown. Not for a hub, whose loop would pause.

    Python's collector counts objects, not bytes. A finished Word or PDF file is a few objects in a
    cycle that hold megabytes, so dozens of them pile up before it runs.
    """

    def __init__(self) -> None:
        self._size = resident_bytes()

    def collect_if_grown(self) -> None:
        if resident_bytes() > self._size + GROWTH_BYTES:
            gc.collect()
            release_free_memory()
            self._size = resident_bytes()
