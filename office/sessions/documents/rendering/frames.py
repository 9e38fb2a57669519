"""Finds what may be a rubber stamp on a picture. OCR of a whole page takes it for a drawing.

A mask is a picture that is white where there is ink, and a rule is a straight line of a stamp's
frame.
"""

from PIL import Image, ImageChops, ImageFilter, ImageOps

from office.sessions.documents.rendering import ocr
from office.sessions.documents.rendering.pictures import colour_mask, dark
from office.sessions.documents.rendering.shapes import Area, connected_areas
from office.sessions.documents.rendering.stamp_letters import Lettering, is_print
from office.sessions.documents.rendering.stamps import is_framed_stamp

COARSE = 2  # blots are sought on a picture so many times smaller
WIDTHS, HEIGHTS = (0.045, 0.42), (0.016, 0.16)  # of a stamp, in parts of the page's short side
MOST = 12


def has_inked_stamp(picture: Image.Image) -> bool:
    side, grey = min(picture.size), picture.convert("L")
    black, ink = dark(grey), ImageOps.invert(grey)
    if not (used := ink.getbbox()):
        return False
    picture, grey, black, ink = (image.crop(used) for image in (picture, grey, black, ink))
    colour, shapes = colour_mask(picture, 50), _shapes(black, 1)
    blots = [(colour, area) for area in _stamp_sized(_shapes(colour, 7), side)]
    blots += [(black, area) for area in _stamp_sized(shapes, side) if _is_hollow(black.crop(area))]
    cuts = (_lettering(ink.crop(area), mask.crop(area)) for mask, area in blots[:MOST])
    framed, lettering = [cut for cut in cuts if cut and is_print(cut)], Lettering(grey, shapes)
    texts = ocr.read_rows([*framed, *lettering.suspects.values()])
    in_frames, others = texts[: len(framed)], texts[len(framed) :]
    return any(map(is_framed_stamp, in_frames)) or lettering.has_stamp(others)


def _shapes(mask: Image.Image, reach: int) -> list[Area]:
    """Return the bounds of each connected shape of ink, from the top.

    A `reach` above 1 blurs the mask sideways, so that neighbouring letters join.
    """
    if not mask.getbbox():
        return []
    small = mask.reduce(COARSE).filter(ImageFilter.BoxBlur((reach - 1, 0)))
    width, height = mask.size
    return [
        (left * COARSE, top * COARSE, min(right * COARSE, width), min(bottom * COARSE, height))
        for left, top, right, bottom in connected_areas(small)
    ]


def _stamp_sized(shapes: list[Area], side: int) -> list[Area]:
    return [
        (left, top, right, bottom)
        for left, top, right, bottom in shapes
        if WIDTHS[0] < (right - left) / side < WIDTHS[1]
        and HEIGHTS[0] < (bottom - top) / side < HEIGHTS[1]
        and right - left > 1.2 * (bottom - top)
    ]


def _is_hollow(mask: Image.Image) -> bool:
    """Return whether a shape has a frame: words of large print are as big as a stamp."""
    level = mask.rotate(_skew(mask), expand=True)
    return _rule(level.crop(level.getbbox()), 0.15, 0.6) > 0


def _skew(mask: Image.Image) -> float:
    def height(degrees: float) -> int:
        area = mask.rotate(degrees, expand=True).getbbox()
        return area[3] - area[1] if area else 0

    rough = min(sorted(range(-20, 21, 4), key=abs), key=height)
    return min((rough + step for step in (0, -1, 1, -2, 2)), key=height)


def _lettering(ink: Image.Image, mask: Image.Image) -> Image.Image | None:
    """Return a shape's letters, levelled, without frame and black on white, or None if
    it has none.
    """
    degrees = _skew(mask)
    ink = ImageChops.multiply(ink, mask.filter(ImageFilter.MaxFilter(3)))
    ink = ink.rotate(degrees, Image.Resampling.BICUBIC, expand=True)
    mask = mask.rotate(degrees, expand=True)
    for depth, share in ((0.3, 0.8), (0.15, 0.9)) * 2:  # top, side, bottom, side
        area = mask.getbbox()
        inside = (0, _rule(mask.crop(area), depth, share), *mask.crop(area).size)
        ink, mask = (image.crop(area).crop(inside).rotate(90, expand=True) for image in (ink, mask))
    ink = ink.crop(mask.getbbox())
    if not mask.getbbox() or not 1 < ink.width / ink.height < 15:
        return None
    return ImageOps.invert(ImageOps.autocontrast(ink))


def _rule(mask: Image.Image, depth: float, share: float) -> int:
    """Return the row below a straight line along the top of a mask, or 0 if there is none.

    The line must lie in the top `depth` of the height, and cover `share` of the width.
    """
    thick = mask.filter(ImageFilter.MaxFilter(3))
    rows = thick.resize((1, mask.height), Image.Resampling.BOX).tobytes()
    ruled = [y for y in range(int(mask.height * depth)) if rows[y] > 255 * share]
    return ruled[-1] + 2 if ruled else 0
