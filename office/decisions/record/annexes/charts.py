"""Draws seat plans and charts in black on white: shapes carry the meaning, so copies keep it."""

import io
from functools import lru_cache

from PIL import Image, ImageDraw, ImageFont

from office.decisions.record.annexes.contents import Chart, Drawing, Mark, Seats
from office.kit.fonts import font_path, printable
from office.sessions.session.seats.picture import MARGIN

WIDTH, TALLEST = 1600, 1100  # pixels
TEXT, ROW = 34, 52
BLACK, GREY, WHITE = 0, 150, 255
LABELS, BAR = 560, 730


def png_of(drawing: Drawing) -> bytes:
    picture = _plan(drawing) if isinstance(drawing, Seats) else _chart(drawing)
    picture.save(result := io.BytesIO(), "PNG", compress_level=3)
    return result.getvalue()


@lru_cache(maxsize=8)
def font(size: int) -> ImageFont.FreeTypeFont:
    return ImageFont.truetype(font_path("official", 400), size)


def _cut(words: str, size: int, room: float) -> str:
    """Shorten a text with an ellipsis until it fits into `room` pixels."""
    words = printable(" ".join(words.split())[:120], "official")
    while len(words) > 1 and font(size).getlength(words) > room:
        words = words[:-2] + "…"
    return words


def _chart(chart: Chart) -> Image.Image:
    picture = Image.new("L", (WIDTH, ROW * len(chart.bars) + 10), WHITE)
    pen, longest = ImageDraw.Draw(picture), max(value for _, value, _ in chart.bars) or 1
    for place, (label, value, words) in enumerate(chart.bars):
        y, end = ROW * (place + 0.5) + 5, LABELS + BAR * value / longest
        pen.text((LABELS - 15, y), _cut(label, TEXT, LABELS - 20), BLACK, font(TEXT), "rm")
        pen.rectangle((LABELS, y - 16, end + 2, y + 16), 70)
        pen.text((end + 15, y), words, BLACK, font(TEXT), "lm")
    return picture


def _plan(plan: Seats) -> Image.Image:
    hall, left, scale = _hall(tuple(seat[:3] for seat in plan.seats), tuple(plan.legend.items()))
    pen = ImageDraw.Draw(picture := hall.copy())
    for x, y, _, mark in plan.seats:
        _mark(pen, left + x * scale, (y - 4) * scale, 7.5 * scale, mark)
    return picture


@lru_cache(maxsize=1)  # lettering takes most of the time, and is the same for every vote
def _hall(
    seats: tuple[tuple[float, float, str], ...], legend: tuple[tuple[Mark, str], ...]
) -> tuple[Image.Image, float, float]:
    """Draw the seats' labels and the legend. Return that picture, its left edge and scale."""
    wide = max(x for x, _, _ in seats) + MARGIN
    high = max(y for _, y, _ in seats) + MARGIN
    scale = min(WIDTH / wide, TALLEST / high, 3)
    picture = Image.new("L", (WIDTH, round(high * scale) + 2 * ROW + 10), WHITE)
    pen, size, left = ImageDraw.Draw(picture), max(8, round(9 * scale)), (WIDTH - wide * scale) / 2
    for x, y, label in seats:
        at = (left + x * scale, (y + 9) * scale)
        pen.text(at, _cut(label, size, 30 * scale), BLACK, font(size), "mm")
    for place, (mark, words) in enumerate(legend):
        x, y = 120 + 480 * (place % 3), high * scale + ROW * (place // 3 + 0.5)
        _mark(pen, x, y, 18, mark)
        pen.text((x + 30, y), words, BLACK, font(TEXT), "lm")
    return picture, left, scale


def _mark(pen: ImageDraw.ImageDraw, x: float, y: float, radius: float, mark: Mark) -> None:
    box, stroke = (x - radius, y - radius, x + radius, y + radius), max(1, round(radius / 6))
    if mark is Mark.EMPTY:
        pen.circle((x, y), radius / 3, GREY)
    elif mark is Mark.AGAINST:
        pen.line(box, BLACK, 3 * stroke)
        pen.line((box[0], box[3], box[2], box[1]), BLACK, 3 * stroke)
    else:
        pen.ellipse(box, BLACK if mark is Mark.FOR else WHITE, BLACK, stroke)
    if mark is Mark.UNREACHED:
        pen.line((box[0], box[3], box[2], box[1]), BLACK, stroke)
    if mark is Mark.ABSTAIN:
        pen.pieslice(box, 90, 270, BLACK)
