"""Draws a report's charts in black on white, so that they survive photocopying."""

import io

from PIL import Image, ImageDraw

from office.decisions.record.annexes.charts import BLACK, GREY, TEXT, WHITE, WIDTH, font, png_of
from office.decisions.record.annexes.contents import Chart
from office.oversight.centre import charts
from office.oversight.centre.rules import Count, Debt

LABELS, BAR, ROW, HIGH, GAP, STEP = 420, 1030, 44, 32, 5, 10
SCALE_X, SCALE_Y, DOT = WIDTH / charts.WIDTH, 1.6, 9


def debts_png(caption: str, debts: list[Debt]) -> bytes:
    rows = tuple((debt.name, debt.cases, str(debt.cases)) for debt in debts)
    bars = Image.open(io.BytesIO(png_of(Chart("", caption, rows))))
    picture = _captioned(caption, bars.height)
    picture.paste(bars, (0, ROW))
    return _as_png(picture)


def trend_png(caption: str, trend: charts.Trend, names: dict[str, str]) -> bytes:
    """Draw the cases received as a grey line with squares, and those done as a black one."""
    picture = _captioned(caption, round(charts.HEIGHT * SCALE_Y))
    pen = ImageDraw.Draw(picture)

    def at(x: float, y: float) -> tuple[float, float]:
        return x * SCALE_X, ROW + STEP + y * SCALE_Y

    for cases, level in trend.grid.items():
        pen.line([at(charts.LEFT, level), at(charts.RIGHT, level)], GREY)
        pen.text(at(charts.LEFT - STEP, level), str(cases), BLACK, font(TEXT), "rm")
    for point in trend.lines["done"].points:
        below = at(point.x, charts.BOTTOM + charts.LABEL_HEIGHT)
        pen.text(below, str(point.month.month), BLACK, font(TEXT), "mm")
    for name, line in trend.lines.items():
        points = [at(point.x, point.y) for point in line.points]
        pen.line(points, BLACK if name == "done" else GREY, GAP)
        for x, y in points:
            if name == "done":
                pen.circle((x, y), DOT - 2, BLACK)
            else:
                pen.rectangle((x - DOT, y - DOT, x + DOT, y + DOT), WHITE, BLACK, 2)
        label = at(charts.RIGHT + STEP, line.label_y)
        pen.text(label, f"{names[name]} {line.last}", BLACK, font(TEXT), "lm")
    return _as_png(picture)


def _captioned(caption: str, height: int) -> Image.Image:
    picture = Image.new("L", (WIDTH, ROW + height), WHITE)
    ImageDraw.Draw(picture).text((0, HIGH), caption, BLACK, font(TEXT), "ls")
    return picture


def _as_png(picture: Image.Image) -> bytes:
    picture.save(result := io.BytesIO(), "PNG")
    return result.getvalue()


def shares_png(caption: str, bars: list[tuple[str, Count, str]], legend: list[str]) -> bytes:
    """Draw a bar for each kind of work, divided into the four classes.

    Only reports that were stored in the first layout (edition 1) have this chart.
    """
    picture = Image.new("L", (WIDTH, ROW * (len(bars) + 2) + 14), WHITE)
    pen = ImageDraw.Draw(picture)
    pen.text((0, HIGH), caption, BLACK, font(TEXT), "ls")
    for place, (label, count, share) in enumerate(bars, 1):
        x, y = float(LABELS), ROW * place + 10
        pen.text((WIDTH - STEP, y + HIGH / 2), share, BLACK, font(TEXT), "rm")
        pen.text((0, y + HIGH / 2), label, BLACK, font(TEXT), "lm")
        for index, part in enumerate(count.classes):
            if wide := BAR * part / count.due:
                picture.paste(_patch(index, max(GAP, round(wide) - GAP)), (round(x), y))
            x += wide
    for index, words in enumerate(legend):
        left, y = index * WIDTH // len(legend), ROW * (len(bars) + 1) + 20
        picture.paste(_patch(index, 50), (left, y))
        pen.text((left + 62, y + HIGH / 2), words, BLACK, font(TEXT), "lm")
    return _as_png(picture)


def _patch(index: int, wide: int) -> Image.Image:
    """Draw the fill of a class by its index: solid, dotted, diagonal or horizontal stripes."""
    patch = Image.new("L", (wide, HIGH), WHITE if index else BLACK)
    pen = ImageDraw.Draw(patch)
    pen.rectangle((0, 0, wide - 1, HIGH - 1), outline=BLACK, width=3)
    diagonal = [(x, HIGH, x + HIGH, 0) for x in range(-HIGH, wide, STEP + 4)]
    level = [(0, y, wide, y) for y in range(STEP, HIGH, STEP)]
    gaps = [(x, 0, x, HIGH) for x in range(STEP // 2, wide - 3, STEP)]
    for line in ([], gaps + level[:2], diagonal, level)[index]:
        pen.line(line, WHITE if index == 1 else BLACK, 4)
    return patch
