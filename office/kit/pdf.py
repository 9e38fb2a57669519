"""A sheet of A4 to be printed, with the hall's own letters and the council's words on it."""

from __future__ import annotations

import logging
from typing import cast
from unicodedata import combining

from fpdf import FPDF

from hub.clock import hall_time
from office.kit.letters import SIGNS, known, letters, printable

SANS, SERIF = "sans", "serif"
# A line with marks is as wide as any other, and is found by the same letters.
_ONLY_MARKS = {"kern": False, "liga": False}
GREY = 90
HAIR = 0.1  # millimetres by which two measures of one line may differ


class Paper(FPDF):
    """A4 upright, in millimetres; `mark` stands at the foot of every page."""

    def __init__(self, language: str, title: str, now: int, mark: str = "") -> None:
        super().__init__("portrait", "mm", "A4")
        self._mark = mark
        self._family = SANS
        logging.getLogger("fontTools").setLevel(logging.WARNING)
        self.alias_nb_pages("")  # else "{nb}" in somebody's text becomes the number of pages
        self.set_lang(language)
        self.set_title(title)
        self.set_creator("Nghị Trường")
        self.set_creation_date(hall_time(now))
        self.set_margins(20, 18, 15)
        self.c_margin = 0
        self.set_auto_page_break(auto=True, margin=18)

    def footer(self) -> None:
        """Say on every page what must not be forgotten about it."""
        if self._mark:
            broken_off = self._family, self.text_shaping
            self.set_y(-12)
            self.write_in(SANS, 9, bold=True)
            self.cell(0, 5, self._mark, align="C")
            self._family, self.text_shaping = broken_off

    def normalize_text(self, text: str) -> str:
        """Make ready for a text; fpdf2 brings each here before it is measured or written.

        Ê Đê has letters that Unicode writes as a letter and a mark: only shaping, which is slow,
        sets the mark above the hat.
        """
        text = printable(text, self._family)
        if SIGNS not in self.fonts and not known(self._family).issuperset(text):
            self.add_font(SIGNS, "", letters(SIGNS, 400))
            self.set_fallback_fonts([SIGNS], exact_match=False)
        self.set_text_shaping(any(map(combining, text)), features=dict(_ONLY_MARKS))
        return text

    def put(self, width: float, height: float, text: str, align: str = "L") -> None:
        """Write one line of somebody's text, and go below it; what is too long ends with dots.

        Not with `cell`, which shapes a mark apart from its letter.
        """
        text = text.replace("\n", " ")
        while len(text) > 1 and self.get_string_width(text) > width + HAIR:
            text = text[:-2] + "…"
        self.multi_cell(width + 2 * HAIR, height, text, align=align, new_x="LMARGIN", new_y="NEXT")

    def make_room(self, height: float) -> bool:
        """Begin a new page unless so much is left on this one; say whether it was begun."""
        full = self.get_y() + height > self.page_break_trigger
        if full:
            self.add_page()
        return full

    def broken(self, text: str, width: float) -> list[str]:
        """Return the lines on which a text will stand."""
        return cast(
            "list[str]", self.multi_cell(width, 1, text, align="L", dry_run=True, output="LINES")
        )

    def write_in(self, family: str, size: float, *, bold: bool = False) -> None:
        """Go on in these letters."""
        self._family, style = family, "B" if bold else ""
        if family + style not in self.fonts:
            self.add_font(family, style, letters(family, 700 if bold else 400))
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
        """Return on how many lines a text stands; a word too wide for one is broken."""
        lines, left = 0, 0.0
        for word in text.split():
            wide = self.get_string_width(word + " ")
            if wide > left:
                whole, wide = divmod(wide, width)
                lines, left = lines + int(whole) + 1, width
            left -= wide
        return lines

    def box(self, x: float, y: float, side: float) -> None:
        """Draw a box to be ticked."""
        self.set_line_width(0.3)
        self.rect(x, y, side, side)

    def cut(self, x1: float, y1: float, x2: float, y2: float) -> None:
        """Draw a line to cut along."""
        self.set_line_width(0.15)
        self.set_draw_color(GREY)
        self.set_dash_pattern(dash=2, gap=2)
        self.line(x1, y1, x2, y2)
        self.set_dash_pattern()
        self.set_draw_color(0)

    def done(self) -> bytes:
        """Return the finished file."""
        return bytes(self.output())
