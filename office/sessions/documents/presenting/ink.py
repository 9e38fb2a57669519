"""Finds the parts of a page that are not blank.

A chart has no words, yet the hall display must show it.
"""

import io
import re
import threading
from collections.abc import Callable

from office.sessions.documents.content import GRID

Rows = tuple[tuple[int, int], ...]

EDGE = 0.04  # of the page on every side, where a scanner leaves shadows
CONTRAST = 32  # of 255, against the paper, which on a scan is not white
REMEMBERED = 8  # pages; every screen that follows asks for the same one

_cache: dict[str, Rows] = {}  # by digest: the picture of an erased secret must not stay in memory
_cache_lock = threading.Lock()  # all tablets ask at once, and one decoding serves them


def inked_rows(digest: str, read: Callable[[], bytes]) -> Rows:
    """Return the top and the bottom of each stretch of rows with ink, in `GRID` parts."""
    if (rows := _cache.get(digest)) is not None:
        return rows
    picture = read()
    with _cache_lock:
        if digest not in _cache:
            if len(_cache) >= REMEMBERED:
                del _cache[next(iter(_cache))]
            _cache[digest] = _find_inked_rows(picture)
        return _cache[digest]


def _find_inked_rows(picture: bytes) -> Rows:
    from PIL import Image

    page = Image.open(io.BytesIO(picture)).convert("L")
    across, down = int(page.width * EDGE), int(page.height * EDGE)
    inner = page.crop((across, down, page.width - across, page.height - down))
    counts = inner.histogram()
    paper = counts.index(max(counts[128:]), 128)
    ink = inner.point([int(abs(shade - paper) > CONTRAST) for shade in range(256)])
    return tuple(
        ((down + run.start()) * GRID // page.height, (down + run.end()) * GRID // page.height)
        for run in re.finditer(b"\x01+", bytes(ink.getprojection()[1]))
    )
