"""Keep the C library from holding on to memory that was freed. Only glibc needs it."""

import ctypes

M_ARENA_MAX = -8  # mallopt(3)
_libc = ctypes.CDLL(None)


def share_one_heap() -> None:
    """Otherwise each thread has its own, which stays as large as its largest task."""
    if hasattr(_libc, "mallopt"):
        _libc.mallopt(M_ARENA_MAX, 1)


def release_free_memory() -> None:
    if hasattr(_libc, "malloc_trim"):
        _libc.malloc_trim(0)
