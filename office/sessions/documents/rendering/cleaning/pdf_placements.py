"""Finds where a PDF draws its pictures, and how much of each can be seen there.

A clip is an area outside which nothing is drawn: the polygons of one path, in the page's
coordinates.
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Any, NamedTuple

import pikepdf
from pikepdf import Dictionary, Matrix, Name, Rectangle, Stream
from PIL import Image, ImageChops, ImageDraw

from office.sessions.documents.rendering.cleaning.crops import VIEW_SIDE

type Point = tuple[float, float]
type Clip = list[list[Point]]

MARGIN = 2.0  # points: programs round a picture's frame by less, and no letter fits in it
MOST_COMMAND_BYTES = 16 << 20  # more would not fit in memory when parsed
DEEPEST = 40
CURVE_STEPS = 12
SMALLEST_INLINE = 100  # bytes; no JPEG is shorter
_INLINE = re.compile(rb"(?<![\w/])BI\s*/")
_DRAWS = re.compile(rb"\sDo\b")
_PAINTING = ("n", "f", "F", "f*", "S", "s", "B", "B*", "b", "b*")
_OPERATORS = " ".join(("q Q cm Do W W* re m l c v y", *_PAINTING))
_UNIT = Rectangle(0, 0, 1, 1)


class TooComplex(Exception):
    """A page's drawing commands cannot be followed."""


class Placement(NamedTuple):
    """One drawing of a picture. `matrix` maps the unit square to its place on the page."""

    picture: Any
    matrix: Matrix
    clips: tuple[Clip, ...]

    def view(self) -> Image.Image | None:
        """Return an image that is white where the picture is shown, or None if all of it is."""
        matrix, bounds = self.matrix, self.matrix.transform(_UNIT)
        cutting = [clip for clip in self.clips if not _surrounds(clip, bounds)]
        if not cutting or abs(matrix.a * matrix.d - matrix.b * matrix.c) < MARGIN**2:
            return None
        to_view = matrix.inverse() @ Matrix(VIEW_SIDE, 0, 0, -VIEW_SIDE, 0, VIEW_SIDE)
        outline = round(2 * MARGIN * VIEW_SIDE / max(bounds.width, bounds.height))
        view = Image.new("L", (VIEW_SIDE, VIEW_SIDE), 255)
        for clip in cutting:
            inside = Image.new("L", view.size)
            draw = ImageDraw.Draw(inside)
            for polygon in clip:
                points = [_near(to_view.transform(point)) for point in (*polygon, polygon[0])]
                draw.polygon(points, 255)
                draw.line(points, 255, max(outline, 1), "curve")
            view = ImageChops.darker(view, inside)
        return view


def name_inline_pictures(pdf: pikepdf.Pdf) -> None:
    """Turn the pictures that stand among drawing commands into objects of their own."""
    for page in pdf.pages:
        if _INLINE.search(_commands(page.obj)):
            page.externalize_inline_images(SMALLEST_INLINE, shallow=True)
    for form in [entry for entry in pdf.objects if isinstance(entry, Stream) and "/BBox" in entry]:
        if _INLINE.search(_commands(form)):
            is_form = "/Subtype" in form
            form.Subtype = Name.Form  # qpdf would not look into a pattern
            pikepdf.Page(form).externalize_inline_images(SMALLEST_INLINE, shallow=True)
            if not is_form:
                del form.Subtype


def placements_on(page: pikepdf.Page) -> Iterator[Placement]:
    """Yield each drawing of a picture on a page and in its annotations, except in signatures."""
    edges = tuple(_box(Rectangle(box), Matrix()) for box in (page.mediabox, page.cropbox))
    yield from _follow(page.obj, page.obj.get("/Resources"), Matrix(), edges, 0)
    for annotation in annotations_of(page.obj):
        if not is_signature(annotation) and (drawn := appearance_of(annotation)):
            yield from _in_form(drawn[0], None, drawn[1], edges, 0)


def annotations_of(page: Any) -> list[Any]:
    listed = page.get("/Annots")
    if not isinstance(listed, pikepdf.Array):
        return []
    return [entry for entry in listed.as_list() if isinstance(entry, Dictionary)]


def is_signature(annotation: Any) -> bool:
    return bool(annotation.get("/FT", annotation.get("/Parent", {}).get("/FT")) == Name.Sig)


def appearance_of(annotation: Any) -> tuple[Any, Matrix] | None:
    """Return the form that an annotation shows, and the matrix that puts it on the page."""
    form = annotation.get("/AP", {}).get("/N")
    if isinstance(form, Dictionary):
        form = form.get(str(annotation.get("/AS", "/Off")))
    if not (isinstance(form, Stream) and "/BBox" in form and "/Rect" in annotation):
        return None
    box, place = _matrix_of(form).transform(_rectangle(form.BBox)), _rectangle(annotation.Rect)
    if not (box.width and box.height and place.width and place.height):
        return None
    across, down = place.width / box.width, place.height / box.height
    shift = place.llx - box.llx * across, place.lly - box.lly * down
    return form, Matrix(across, 0, 0, down, *shift)


def _in_form(
    form: Any, resources: Any, matrix: Matrix, clips: tuple[Clip, ...], depth: int
) -> Iterator[Placement]:
    matrix = _matrix_of(form) @ matrix
    edge = [_box(_rectangle(form.BBox), matrix)] if "/BBox" in form else []
    yield from _follow(form, form.get("/Resources", resources), matrix, (*clips, *edge), depth + 1)


def _follow(
    owner: Any, resources: Any, matrix: Matrix, clips: tuple[Clip, ...], depth: int
) -> Iterator[Placement]:
    named = resources.get("/XObject") if isinstance(resources, Dictionary) else None
    if not isinstance(named, Dictionary) or not _DRAWS.search(commands := _commands(owner)):
        return
    if len(commands) > MOST_COMMAND_BYTES or depth > DEEPEST:
        raise TooComplex
    saved: list[tuple[Matrix, tuple[Clip, ...]]] = []
    path: list[tuple[str, Any]] = []
    is_clip = False
    for instruction in pikepdf.parse_content_stream(owner, _OPERATORS):
        operator, operands = str(instruction.operator), instruction.operands
        if operator == "q":
            saved.append((matrix, clips))
        elif operator == "Q":
            matrix, clips = saved.pop() if saved else (matrix, clips)
        elif operator == "cm":
            matrix = Matrix(*map(float, operands)) @ matrix
        elif operator == "Do":
            drawn = named.get(str(operands[0]))
            if isinstance(drawn, Stream) and drawn.get("/Subtype") == Name.Image:
                yield Placement(drawn, matrix, clips)
            elif isinstance(drawn, Stream):
                yield from _in_form(drawn, resources, matrix, clips, depth)
        elif operator in _PAINTING:
            clips = (*clips, _polygons(path, matrix)) if is_clip and path else clips
            path, is_clip = [], False
        elif operator in ("W", "W*"):
            is_clip = True
        else:
            path.append((operator, operands))


def _polygons(path: list[tuple[str, Any]], matrix: Matrix) -> Clip:
    """Return a path's parts as polygons on the page, with short lines for its curves."""
    polygons: Clip = []
    for operator, operands in path:
        numbers = [float(number) for number in operands]
        if operator == "re":
            x, y, width, height = numbers
            polygons += _box(Rectangle(x, y, x + width, y + height), matrix)
            continue
        points = [
            matrix.transform((x, y)) for x, y in zip(numbers[::2], numbers[1::2], strict=True)
        ]
        if operator == "m" or not polygons:
            polygons.append(points)
        elif operator == "l":
            polygons[-1] += points
        else:
            start = polygons[-1][-1]
            controls = {"v": [start, *points], "y": [*points, points[-1]]}.get(operator, points)
            polygons[-1] += _curve([start, *controls])
    return polygons


def _curve(points: list[Point]) -> Iterator[Point]:
    for step in range(1, CURVE_STEPS + 1):
        t = step / CURVE_STEPS
        weights = (1 - t) ** 3, 3 * t * (1 - t) ** 2, 3 * t**2 * (1 - t), t**3
        weighted = list(zip(weights, points, strict=True))
        yield sum(w * x for w, (x, _) in weighted), sum(w * y for w, (_, y) in weighted)


def _box(box: Rectangle, matrix: Matrix) -> Clip:
    corners = (box.llx, box.lly), (box.urx, box.lly), (box.urx, box.ury), (box.llx, box.ury)
    return [[matrix.transform(corner) for corner in corners]]


def _surrounds(clip: Clip, bounds: Rectangle) -> bool:
    corners = {(round(x, 1), round(y, 1)) for polygon in clip for x, y in polygon}
    xs, ys = sorted({x for x, _ in corners}), sorted({y for _, y in corners})
    if (len(corners), len(xs), len(ys)) != (4, 2, 2):
        return False
    lost = xs[0] - bounds.llx, ys[0] - bounds.lly, bounds.urx - xs[1], bounds.ury - ys[1]
    return max(lost) <= MARGIN


def _near(point: Point) -> Point:
    """Keep a point within the numbers that Pillow draws with."""
    x, y = (max(-1e6, min(side, 1e6)) for side in point)
    return x, y


def _rectangle(array: Any) -> Rectangle:
    x, y, x_end, y_end = map(float, array)
    return Rectangle(min(x, x_end), min(y, y_end), max(x, x_end), max(y, y_end))


def _matrix_of(form: Any) -> Matrix:
    return Matrix(form.Matrix) if "/Matrix" in form else Matrix()


def _commands(owner: Any) -> bytes:
    """Return the drawing commands of a page or form, without the streams that are damaged."""
    contents = owner if isinstance(owner, Stream) else owner.get("/Contents")
    parts = []
    for stream in contents.as_list() if isinstance(contents, pikepdf.Array) else [contents]:
        with suppress(pikepdf.PdfError):
            parts += [stream.read_bytes()] if isinstance(stream, Stream) else []
    return b"\n".join(parts)
