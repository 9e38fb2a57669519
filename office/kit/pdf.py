"""An A4 PDF with the bundled fonts, and helpers for measuring and writing text."""

import logging
import re
from typing import cast
from unicodedata import combining

from fpdf import FPDF

from hub.clock import localtime
from office.kit.fonts import SYMBOL_FONT, font_path, printable, supported_characters

SANS = "sans"
SERIF = "serif"
# A line with marks is as wide as any other, and is found by the same letters.
_ONLY_MARKS = {"kern": False, "liga": False}
_YEAR_RANGE = re.compile(r"\b(\d{4}) ([-–]) (\d{4})\b")  # kept on one line
GREY = 90
HAIR = 0.1  # millimetres by which two measures of one line may differ


class A4PdfWriter(FPDF):
    """A4 portrait, in millimetres. `mark` is a line printed at the foot of every page."""

    def __init__(self, language: str, title: str, now: int, mark: str = "") -> None:
        super().__init__("portrait", "mm", "A4")
        self._mark = mark
        self._family = SANS
        logging.getLogger("fontTools").setLevel(logging.WARNING)
        self.alias_nb_pages("")  # else "{nb}" in somebody's text becomes the number of pages
        self.set_lang(language)
        self.set_title(title)
        self.set_creator("Nghị Trường")
        self.set_creation_date(localtime(now))
        self.set_margins(20, 18, 15)
        self.c_margin = 0
        self.set_auto_page_break(auto=True, margin=18)

    def footer(self) -> None:
        """Print the mark; fpdf2 calls this at the end of each page."""
        if self._mark:
            interrupted = self._family, self.text_shaping
            self.set_y(-12)
            self.write_in(SANS, 9, bold=True)
            self.cell(0, 5, self._mark, align="C")
            self._family, self.text_shaping = interrupted

    def normalize_text(self, text: str) -> str:
        """Choose fallback fonts and shaping; fpdf2 calls this before it measures or writes text.

        Shaping is slow, so it is used only for combining marks, which Ê Đê needs.
        """
        text = _YEAR_RANGE.sub("\\1\u00a0\\2\u00a0\\3", printable(text, self._family))
        if SYMBOL_FONT not in self.fonts and not supported_characters(self._family).issuperset(
            text
        ):
            self.add_font(SYMBOL_FONT, "", font_path(SYMBOL_FONT, 400))
            self.set_fallback_fonts([SYMBOL_FONT], exact_match=False)
        self.set_text_shaping(any(map(combining, text)), features=dict(_ONLY_MARKS))
        return text

    def put(self, width: float, height: float, text: str, align: str = "L") -> None:
        """Write one line, cut with an ellipsis if it is too long, and move below it.

        This avoids `cell`, which shapes a combining mark apart from its letter.
        """
        text = text.replace("\n", " ")
        while len(text) > 1 and self.get_string_width(text) > width + HAIR:
            text = text[:-2] + "…"
        self.multi_cell(width + 2 * HAIR, height, text, align=align, new_x="LMARGIN", new_y="NEXT")

    def make_room(self, height: float) -> bool:
        """Start a new page if less than `height` is left, and return whether it did."""
        full = self.get_y() + height > self.page_break_trigger
        if full:
            self.add_page()
        return full

    def broken(self, text: str, width: float) -> list[str]:
        return cast(
            "list[str]", self.multi_cell(width, 1, text, align="L", dry_run=True, output="LINES")
        )

    def write_in(self, family: str, size: float, *, bold: bool = False) -> None:
        """Select a font, loading it on first use."""
        self._family = family
        style = "B" if bold else ""
        if family + style not in self.fonts:
            self.add_font(family, style, font_path(family, 700 if bold else 400))
        self.set_font(family, style, size)

    def fitting(self, text: str, family: str, size: float, width: float, least: float = 7) -> float:
        """Return the largest size, down to `least`, at which a bold line fits into a width."""
        while size > least:
            self.write_in(family, size, bold=True)
            if self.get_string_width(text) <= width:
                break
            size -= 0.5
        return size

    def lines(self, text: str, width: float) -> int:
        """Estimate the number of lines, counting breaks within words that are too wide."""
        lines = 0
        left = 0.0
        for word in text.split():
            wide = self.get_string_width(word + " ")
            if wide > left:
                whole, wide = divmod(wide, width)
                lines += int(whole) + 1
                left = width
            left -= wide
        return lines

    def cut(self, x1: float, y1: float, x2: float, y2: float) -> None:
        self.set_line_width(0.15)
        self.set_draw_color(GREY)
        self.set_dash_pattern(dash=2, gap=2)
        self.line(x1, y1, x2, y2)
        self.set_dash_pattern()
        self.set_draw_color(0)

    def done(self) -> bytes:
        return bytes(self.output())
