"""Where a page is not blank. A chart has no words, yet the wall must show it."""

from __future__ import annotations

import io
import re
import threading
from typing import TYPE_CHECKING

from office.documents.content import GRID

if TYPE_CHECKING:
    from collections.abc import Callable

Rows = tuple[tuple[int, int], ...]

EDGE = 0.04  # of the page on every side, where a scanner leaves shadows
CONTRAST = 32  # of 255, against the paper, which on a scan is not white
REMEMBERED = 8  # pages; every screen that follows asks for the same one

_known: dict[str, Rows] = {}  # by digest: the picture of an erased secret must not stay in memory
_looking = threading.Lock()  # all tablets ask at once, and one decoding serves them


def inked_rows(digest: str, read: Callable[[], bytes]) -> Rows:
    """Return the top and the bottom of each stretch of rows with ink, in `GRID` parts."""
    if (rows := _known.get(digest)) is not None:
        return rows
    picture = read()
    with _looking:
        if digest not in _known:
            if len(_known) >= REMEMBERED:
                del _known[next(iter(_known))]
            _known[digest] = _found_in(picture)
        return _known[digest]


def _found_in(picture: bytes) -> Rows:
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
