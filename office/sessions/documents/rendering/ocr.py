"""Reads a scan with tesseract, which gets pixels only and inherits this process's limits.

A row is one word in tesseract's TSV output. Its columns 2 to 4 number the block, paragraph and
line, 6 to 9 are left, top, width and height, 10 is the confidence and 11 the text.
"""

import cmath
import math
import subprocess
import unicodedata
from collections import Counter
from io import BytesIO
from itertools import groupby, pairwise
from statistics import median
from typing import NamedTuple

from PIL import Image

from hub.errors import UserError
from office.sessions.documents.rendering.layout import Box, Line, join_boxes, lines_of
from office.sessions.documents.rendering.messages import ENDED_FROM_OUTSIDE
from office.sessions.documents.rendering.pictures import dark, paper_of
from office.sessions.documents.rendering.shapes import print_on

SECONDS = 120
SURE = 60  # of 100: tesseract's own confidence in a word
VERY_SURE = 85
COLUMN, BLOCK = 4, 6  # its modes
ROW = 44  # the height at which a single line is read
SAMPLE_INCHES = 2


class Reading(NamedTuple):
    """The lines on a picture, in its pixels, and how many of their words are sure or not."""

    lines: list[Line]
    sure: int
    unsure: int

    @property
    def is_poor(self) -> bool:
        return self.unsure > max(self.sure / 3, 5)

    @property
    def is_doubtful(self) -> bool:
        """Whether the picture may lie sideways or upside down."""
        return self.unsure >= self.sure / 4


def read_page(picture: Image.Image, dpi: int) -> Reading:
    """Straighten a grey page and read it as one column. Positions refer to the given picture.

    On a slanted page, tesseract would lose tables and signatures.
    """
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
    """Return the counterclockwise angle at which rows of ink and of paper differ most."""
    ink = dark(picture.reduce(3))

    def sharpness(degrees: float) -> int:
        rows = ink.rotate(degrees).resize((1, ink.height), Image.Resampling.BOX).tobytes()
        return sum((value - other) ** 2 for value, other in pairwise(rows))

    rough = max(sorted(range(-4, 5), key=abs), key=sharpness)
    return max((rough + step / 5 for step in sorted(range(-3, 4), key=abs)), key=sharpness)


def read(picture: Image.Image, dpi: int, mode: int) -> Reading:
    """Read a picture in one of tesseract's page segmentation modes."""
    rows = _words(picture, dpi, mode)
    groups = [[*group] for _, group in groupby(rows, lambda row: row[2:5])]
    sure = sum(
        float(row[10]) >= SURE for group in groups if not _is_vertical(group) for row in group
    )
    return Reading(
        [part for group in groups for part in lines_of(_line(group))], sure, len(rows) - sure
    )


def read_rows(cuts: list[Image.Image]) -> list[str]:
    """Return the text of each picture, which shows one line.

    They are pasted onto one image, since tesseract takes longer to start than to read.
    """
    if not cuts:
        return []
    sizes = [(max(cut.width * ROW // cut.height, 1), ROW) for cut in cuts]
    sheet = Image.new("L", (max(sizes)[0] + 2 * ROW, (2 * len(cuts) + 1) * ROW), 255)
    for number, (cut, size) in enumerate(zip(cuts, sizes, strict=True)):
        sheet.paste(cut.resize(size, Image.Resampling.LANCZOS), (ROW, (2 * number + 1) * ROW))
    lines = [join_boxes(line) for line in read(sheet, 300, BLOCK).lines]
    return [
        " ".join(line.text for line in lines if (line.middle - ROW / 2) // (2 * ROW) == number)
        for number in range(len(cuts))
    ]


def upright_turn(picture: Image.Image, dpi: int) -> int:
    """Return the clockwise turn in which a sample of a page reads best.

    tesseract's own detection gives up on a page of few lines.
    """
    sample = _densest_print(picture, dpi)
    if sample is None:
        return 0
    step = sample.height + ROW
    sheet = Image.new("L", (step, 4 * step), paper_of(sample))
    for quarter in range(4):
        sheet.paste(sample.rotate(-90 * quarter), (ROW // 2, quarter * step + ROW // 2))
    letters = Counter[int]()
    for row in _words(sheet, dpi, BLOCK):
        if float(row[10]) >= VERY_SURE and len(row[11]) > 1:
            letters[(int(row[7]) + int(row[9]) // 2) // step] += len(row[11])
    best = max(range(4), key=letters.__getitem__)
    return 90 * best if letters[best] > letters[0] + 5 else 0


def _densest_print(picture: Image.Image, dpi: int) -> Image.Image | None:
    """Return the square of a page that has the most print, or None if the page is blank."""
    factor, side = round(dpi / 75), min(SAMPLE_INCHES * dpi, *picture.size)
    shapes = print_on(dark(picture).reduce(factor))
    # Each shape counts for the four overlapping squares that hold it.
    squares = Counter(
        (2 * left * factor // side - across, 2 * top * factor // side - down)
        for left, top, _, _ in shapes
        for across, down in ((0, 0), (0, 1), (1, 0), (1, 1))
    )
    if not squares:
        return None
    column, row = (max(at, 0) for at in squares.most_common(1)[0][0])
    x, y = (
        min(column * side // 2, picture.width - side),
        min(row * side // 2, picture.height - side),
    )
    return picture.crop((x, y, x + side, y + side))


def _words(picture: Image.Image, dpi: int, mode: int) -> list[list[str]]:
    table = _tesseract(picture, dpi, mode, "-l", "vie", "-c", "tessedit_create_tsv=1")
    if table is None:
        raise UserError("pipeline.too_big")  # pixels can't be damaged
    rows = [row for row in (line.split("\t") for line in table.splitlines()) if row[0] == "5"]
    return [row for row in rows if row[11].strip(" |_")]  # rules of tables are no words


def _is_vertical(rows: list[list[str]]) -> bool:
    """Return whether a line runs downwards. tesseract reads it with confidence, but the page needs
    turning.
    """
    width, height = (sum(int(row[column]) for row in rows) for column in (8, 9))
    return height > width and any(len(row[11]) > 2 for row in rows)


def _line(rows: list[list[str]]) -> Line:
    """Build a line from tesseract's rows.

    All words get one height, because its boxes hug the ink.
    """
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
        raise UserError("pipeline.too_slow", limit=SECONDS) from slow
    if -ran.returncode in ENDED_FROM_OUTSIDE:
        raise UserError("pipeline.interrupted")
    return None if ran.returncode else ran.stdout.decode(errors="replace")
