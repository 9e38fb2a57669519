"""Finds what may be a rubber stamp on a picture. OCR of a whole page takes it for a drawing."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from PIL import Image, ImageChops, ImageFilter, ImageOps

from office.documents.rendering import ocr
from office.documents.rendering.layout import joined
from office.documents.rendering.pictures import coloured, dark
from office.documents.rendering.stamps import is_framed_stamp

if TYPE_CHECKING:
    from collections.abc import Iterator

Area = tuple[int, int, int, int]

COARSE = 2  # blots are sought on a picture so many times smaller
WIDTHS, HEIGHTS = (0.045, 0.42), (0.016, 0.16)  # of a stamp, in parts of the page's short side
MOST = 12
ROW = 44  # the height at which each is read
_INK = re.compile(rb"[^\x00]+")


def has_framed_stamp(picture: Image.Image) -> bool:
    """Say whether a page bears a secrecy stamp in a frame or in coloured ink, even askew."""
    grey = picture.convert("L")
    black, colour = dark(grey), coloured(picture, 50)
    blots = [(colour, area) for area in _blots(colour, 7)]
    blots += [(black, area) for area in _blots(black, 1) if _is_hollow(black.crop(area))]
    ink = ImageOps.invert(grey)
    cuts = (_lettering(ink.crop(area), mask.crop(area)) for mask, area in blots[:MOST])
    return _reads_as_stamp([cut for cut in cuts if cut])


def _blots(mask: Image.Image, reach: int) -> list[Area]:
    """Return the areas of a stamp's size in which ink hangs together, from the top."""
    if not mask.getbbox():
        return []
    small = mask.reduce(COARSE).filter(ImageFilter.BoxBlur((reach - 1, 0)))
    side = min(small.size)
    return [
        (left * COARSE, top * COARSE, right * COARSE, bottom * COARSE)
        for left, top, right, bottom in sorted(_connected(small), key=lambda area: area[1])
        if WIDTHS[0] < (right - left) / side < WIDTHS[1]
        and HEIGHTS[0] < (bottom - top) / side < HEIGHTS[1]
        and right - left > 1.2 * (bottom - top)
    ]


def _connected(mask: Image.Image) -> Iterator[Area]:
    """Yield the bounds of each shape, found by joining the runs of ink in neighbouring rows."""
    pixels, width = mask.tobytes(), mask.width
    rows = [
        {run.span() for run in _INK.finditer(pixels[start : start + width])}
        for start in range(0, len(pixels), width)
    ]
    for y, row in enumerate(rows):
        while row:
            yield _take_shape(rows, y, row.pop())


def _take_shape(rows: list[set[tuple[int, int]]], y: int, run: tuple[int, int]) -> Area:
    shape = [(y, *run)]
    for at, left, right in shape:  # which grows
        for near in (at - 1, at + 1):
            runs = rows[near] if 0 <= near < len(rows) else set()
            touching = [other for other in runs if other[0] <= right and left <= other[1]]
            runs.difference_update(touching)
            shape += [(near, *other) for other in touching]
    ys, lefts, rights = zip(*shape, strict=True)
    return min(lefts), min(ys), max(rights), max(ys) + 1


def _is_hollow(mask: Image.Image) -> bool:
    """Say whether a shape has a frame: words of large print are as big as a stamp."""
    level = mask.rotate(_skew(mask), expand=True)
    return _rule(level.crop(level.getbbox()), 0.3, 0.6) > 0


def _skew(mask: Image.Image) -> float:
    def height(degrees: float) -> int:
        area = mask.rotate(degrees, expand=True).getbbox()
        return area[3] - area[1] if area else 0

    rough = min(sorted(range(-20, 21, 4), key=abs), key=height)
    return min((rough + step for step in (0, -1, 1, -2, 2)), key=height)


def _lettering(ink: Image.Image, mask: Image.Image) -> Image.Image | None:
    """Return a blot level, without its frame, black on white."""
    degrees = _skew(mask)
    ink = ImageChops.multiply(ink, mask.filter(ImageFilter.MaxFilter(3)))
    ink = ink.rotate(degrees, Image.Resampling.BICUBIC, expand=True)
    mask = mask.rotate(degrees, expand=True)
    for depth, share in ((0.3, 0.8), (0.15, 0.9)) * 2:  # top, side, bottom, side
        area = mask.getbbox()
        inside = (0, _rule(mask.crop(area), depth, share), *mask.crop(area).size)
        ink, mask = (one.crop(area).crop(inside).rotate(90, expand=True) for one in (ink, mask))
    ink = ink.crop(mask.getbbox())
    if not mask.getbbox() or not 1 < ink.width / ink.height < 15:
        return None
    ink = ink.resize((ink.width * ROW // ink.height, ROW), Image.Resampling.LANCZOS)
    return ImageOps.invert(ImageOps.autocontrast(ink))


def _rule(mask: Image.Image, depth: float, share: float) -> int:
    """Return where a rule along the top of a mask ends; 0 if there is none."""
    thick = mask.filter(ImageFilter.MaxFilter(3))
    rows = thick.resize((1, mask.height), Image.Resampling.BOX).tobytes()
    ruled = [y for y in range(int(mask.height * depth)) if rows[y] > 255 * share]
    return ruled[-1] + 2 if ruled else 0


def _reads_as_stamp(cuts: list[Image.Image]) -> bool:
    """Read all on one sheet, for tesseract takes longer to start than to read."""
    if not cuts:
        return False
    sheet = Image.new(
        "L", (max(cut.width for cut in cuts) + 2 * ROW, (2 * len(cuts) + 1) * ROW), 255
    )
    for number, cut in enumerate(cuts):
        sheet.paste(cut, (ROW, (2 * number + 1) * ROW))
    return any(is_framed_stamp(joined(line).text) for line in ocr.read(sheet, 300, ocr.BLOCK).lines)
