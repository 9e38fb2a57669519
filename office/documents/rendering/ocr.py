"""Reads a scan with tesseract, which gets pixels only and inherits this process's limits."""

from __future__ import annotations

import cmath
import math
import re
import subprocess
import unicodedata
from io import BytesIO
from itertools import groupby, pairwise
from statistics import median
from typing import NamedTuple

from PIL import Image

from hub.meeting.base import Refused
from office.documents.rendering.layout import Box, Line, lines_of
from office.documents.rendering.messages import ENDED_FROM_OUTSIDE
from office.documents.rendering.pictures import dark, paper_of

SECONDS = 120
SURE = 60  # of 100: tesseract's own confidence in a word
COLUMN, BLOCK, ORIENTATION = 4, 6, 0  # its modes


class Reading(NamedTuple):
    """The lines on a picture, in its pixels, and how many of their words are sure or not."""

    lines: list[Line]
    sure: int
    unsure: int

    @property
    def is_poor(self) -> bool:
        return self.unsure > max(self.sure / 3, 5)


def read_page(picture: Image.Image, dpi: int) -> Reading:
    """Read a grey page as one column, levelled: tables and signatures are lost in a slant."""
    degrees = _slant(picture)
    level = picture.rotate(degrees, Image.Resampling.BICUBIC, fillcolor=paper_of(picture))
    reading = read(level, dpi, COLUMN)
    centre, back = complex(*picture.size) / 2, cmath.rect(1, math.radians(degrees))

    def on_picture(word: Box) -> Box:
        middle = complex((word.left + word.right) / 2, word.middle)
        by = (middle - centre) * back + centre - middle
        left, right = word.left + by.real, word.right + by.real
        return Box(word.text, left, word.top + by.imag, right, word.bottom + by.imag)

    return reading._replace(lines=[[*map(on_picture, line)] for line in reading.lines])


def _slant(picture: Image.Image) -> float:
    """Return the turn, against the clock, after which rows of ink and of paper differ most."""
    ink = dark(picture.reduce(3))

    def sharpness(degrees: float) -> int:
        rows = ink.rotate(degrees).resize((1, ink.height), Image.Resampling.BOX).tobytes()
        return sum((one - other) ** 2 for one, other in pairwise(rows))

    rough = max(sorted(range(-4, 5), key=abs), key=sharpness)
    return max((rough + step / 5 for step in sorted(range(-3, 4), key=abs)), key=sharpness)


def read(picture: Image.Image, dpi: int, mode: int) -> Reading:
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
