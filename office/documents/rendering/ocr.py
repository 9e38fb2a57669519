"""Reads a scan with tesseract, which gets pixels only and inherits this process's limits."""

from __future__ import annotations

import re
import subprocess
import unicodedata
from io import BytesIO
from itertools import groupby
from statistics import median
from typing import TYPE_CHECKING, NamedTuple

from hub.meeting.base import Refused
from office.documents.rendering.layout import Box, Line, lines_of
from office.documents.rendering.messages import ENDED_FROM_OUTSIDE

if TYPE_CHECKING:
    from PIL import Image

SECONDS = 120
SURE = 60  # of 100: tesseract's own confidence in a word
PAGE, BLOCK, ORIENTATION = 3, 6, 0  # its modes


class Reading(NamedTuple):
    """The lines on a picture, in its pixels, and how many of their words are sure or not."""

    lines: list[Line]
    sure: int
    unsure: int

    @property
    def is_poor(self) -> bool:
        return self.unsure > max(self.sure / 3, 5)


def read(picture: Image.Image, dpi: int, mode: int = PAGE) -> Reading:
    table = _tesseract(picture, dpi, mode, "-l", "vie", "-c", "tessedit_create_tsv=1")
    if table is None:
        raise Refused("pipeline.too_big")  # pixels can't be damaged
    rows = [row for row in (line.split("\t") for line in table.splitlines()) if row[0] == "5"]
    rows = [row for row in rows if row[11].strip(" |_")]  # rules of tables are no words
    lines = [_line([*own]) for _, own in groupby(rows, lambda row: row[2:5])]
    sure = sum(float(row[10]) >= SURE for row in rows)
    return Reading([part for line in lines for part in lines_of(line)], sure, len(rows) - sure)


def upright_turn(picture: Image.Image, dpi: int) -> int:
    """Return by how many degrees a picture seems to need turning clockwise."""
    found = re.search(r"Rotate: (\d+)", _tesseract(picture, dpi, ORIENTATION) or "")
    return int(found[1]) if found else 0


def _line(rows: list[list[str]]) -> Line:
    """Give all words one height, as in print: tesseract's boxes hug the ink."""
    boxes = [[int(number) for number in row[6:10]] for row in rows]
    half = 0.65 * median(box[3] for box in boxes)
    middle = median(box[1] + box[3] / 2 for box in boxes)
    texts = (unicodedata.normalize("NFC", row[11].strip()) for row in rows)
    return [
        Box(text, left, middle - half, left + width, middle + half)
        for text, (left, _, width, _) in zip(texts, boxes, strict=True)
    ]


def _tesseract(picture: Image.Image, dpi: int, mode: int, *options: str) -> str | None:
    picture.convert("L").save(pixels := BytesIO(), "PPM")
    command = ["tesseract", "stdin", "stdout", "--dpi", str(dpi), "--psm", str(mode), *options]
    try:
        ran = subprocess.run(command, input=pixels.getvalue(), capture_output=True, timeout=SECONDS)
    except subprocess.TimeoutExpired as slow:
        raise Refused("pipeline.too_slow", limit=SECONDS) from slow
    if -ran.returncode in ENDED_FROM_OUTSIDE:
        raise Refused("pipeline.interrupted")
    return None if ran.returncode else ran.stdout.decode(errors="replace")
