"""Finds a secrecy stamp on a picture by the shape of its letters, in any ink and frame or none.

The stamp ends in "MẬT" (secret).
"""

from itertools import islice, pairwise

from PIL import Image, ImageOps

from office.sessions.documents.rendering import ocr
from office.sessions.documents.rendering.layout import Box, join_boxes
from office.sessions.documents.rendering.shapes import Area
from office.sessions.documents.rendering.stamps import has_stamp

SMALLEST = 12  # the height of a capital of 8 points, in pixels
LEAST_INK = 0.09
MOST_SHAPES, MOST_EXAMINED, MOST_READ = 8000, 300, 12


class Lettering:
    """The lines that a page's `shapes` form.

    `suspects` holds pictures of those that may be a stamp.
    """

    def __init__(self, grey: Image.Image, shapes: list[Area]) -> None:
        self._grey, self._shapes = grey, [Box("", *shape) for shape in shapes[:MOST_SHAPES]]
        self._lines = sorted(_lines(self._shapes), key=lambda line: line.top)
        short = [line for line in self._lines if 1.2 < (line.right - line.left) / line.height < 14]
        cuts = ((line, _cut(grey, line, self._shapes)) for line in short[:MOST_EXAMINED])
        likely = ((line, cut) for line, cut in cuts if _ends_like_mat(cut))
        self.suspects = dict(islice(likely, MOST_READ))

    def has_stamp(self, texts: list[str]) -> bool:
        read = _with_texts([*self.suspects], texts)
        boxes = [line for line in read if has_stamp([[line]], recognised=True)]
        # Its neighbours tell a stamp from "BÍ / MẬT" on two lines, or from the head of a column.
        near = [line for line in self._lines if any(_is_neighbour(line, box) for box in boxes)]
        cuts = [_cut(self._grey, line, self._shapes) for line in near[:MOST_READ]]
        context = _with_texts(near[:MOST_READ], ocr.read_rows(cuts))
        return has_stamp([[line] for line in (*boxes, *context)], recognised=True)


def _lines(shapes: list[Box]) -> list[Box]:
    ended: list[list[Box]] = []
    growing: list[list[Box]] = []
    for shape in sorted(
        (box for box in shapes if box.height >= SMALLEST), key=lambda box: box.left
    ):
        middle = shape.middle
        level = (line for line in growing if line[-1].top <= middle <= line[-1].bottom)
        if line := next((line for line in level if _follows(line[-1], shape)), None):
            line.append(shape)
            continue
        ended += (line for line in growing if not _reaches(line[-1], shape))
        growing = [*(line for line in growing if _reaches(line[-1], shape)), [shape]]
    return [join_boxes(line, "") for line in (*ended, *growing)]


def _reaches(last: Box, shape: Box) -> bool:
    return shape.left - last.right < 1.8 * last.height


def _follows(last: Box, shape: Box) -> bool:
    is_inside = shape.right <= last.right  # then `last` is a frame
    return not is_inside and _reaches(last, shape) and 0.45 < shape.height / last.height < 2.2


def _is_neighbour(line: Box, stamp: Box) -> bool:
    if line == stamp._replace(text=""):
        return False
    return line.is_level_with(stamp) or line.is_just_above(stamp) or stamp.is_just_above(line)


def _cut(grey: Image.Image, line: Box, shapes: list[Box]) -> Image.Image:
    """Return the picture of a line with its accents and full stop, level and black on white."""
    reach = line.height / 2
    top, bottom, right = line.top - reach, line.bottom + reach, line.right + reach
    near = (box for box in shapes if top <= box.top and box.bottom <= bottom)
    marks = (box for box in near if line.left <= box.left and box.right <= right)
    whole = join_boxes([line, *(box for box in marks if box.right - box.left < line.height)])
    ink = ImageOps.invert(ImageOps.autocontrast(grey.crop(whole[1:5]), 2))
    ink.thumbnail((1280, 2 * ocr.ROW))
    ink = ink.rotate(_slant(ink), Image.Resampling.BICUBIC, expand=True)
    return ImageOps.invert(ink.crop(ink.point([0] * 100 + [255] * 156).getbbox()))


def _slant(ink: Image.Image) -> int:
    def sharpness(degrees: int) -> int:
        level = ink.rotate(degrees, expand=True)
        rows = level.resize((1, level.height), Image.Resampling.BOX).tobytes()
        return int(
            sum((entry - other) ** 2 for entry, other in pairwise((0, *rows, 0))) * level.width**2
        )

    steepest = min(21, 60 * ink.height // ink.width) // 3 * 3
    return max(sorted(range(-steepest, steepest + 1, 3), key=abs), key=sharpness)


def _ends_like_mat(cut: Image.Image) -> bool:
    """Return whether a line may end in "MẬT": in a letter with a dot below, and then a "T".

    This test spares most pages an OCR.
    """
    mask, (width, height) = cut.point([255] * 156 + [0] * 100), cut.size
    dot = mask.crop((0, round(height * 0.9), width, height)).getbbox()
    if not dot or not 0.35 < (width - dot[2]) / height < 2.2:
        return False
    arm = mask.crop((width - max(height // 12, 1), 0, width, height)).getbbox()
    return arm is not None and 0.05 * height < arm[1] < arm[3] < 0.62 * height and is_print(cut)


def is_print(cut: Image.Image) -> bool:
    """Return whether a picture shows print, unlike a signature, which leaves most of
    its box blank.
    """
    return sum(cut.histogram()[:156]) > LEAST_INK * cut.width * cut.height


def _with_texts(lines: list[Box], texts: list[str]) -> list[Box]:
    return [line._replace(text=text) for line, text in zip(lines, texts, strict=True)]
