"""Draws the strips of an official paper on its pages."""

import io
from collections.abc import Iterable
from functools import cache
from itertools import chain, groupby
from typing import Any
from unicodedata import combining

import uharfbuzz  # type: ignore[import-untyped]
from fontTools.ttLib import TTFont  # type: ignore[import-untyped]
from fpdf.fonts import HarfBuzzFont

from office.kit.fonts import font_path, supported_characters
from office.kit.pdf import A4PdfWriter
from office.kit.picture_metadata import without_notes
from office.text.official.document import Official, Printout
from office.text.official.pdf.archival import add_field, to_archival_pdf
from office.text.official.pdf.ballots import MARGIN, BallotLayout, lay_out_ballot
from office.text.official.pdf.form import strips_of
from office.text.official.pdf.line_breaks import FAMILY, Frame, Typesetter
from office.text.official.pdf.strips import HEIGHT, LEFT, TOP, Face, Strip, Word, paginate

JPEG = b"\xff\xd8"


def as_pdf(official: Official, shorter: Iterable[Official] = ()) -> bytes:
    """Return the paper as a PDF.

    `shorter` are abridged variants of it. If it overflows one page, the first of them that fits is
    used instead, or else the last.
    """
    paper = _Pages(official.language, official.title, official.made_at)
    paper.set_auto_page_break(auto=False)
    paper.add_page()
    typesetter = Typesetter(paper.measure)
    if isinstance(official, Printout) and official.ballots:
        layout = lay_out_ballot(typesetter, official, official.ballots)
        _draw_ballots(paper, layout, official.ballots.copies)
        return to_archival_pdf(paper, official)
    mark = typesetter.lines(official.mark, Face(10, bold=True), Frame())
    for edition in chain([official], shorter):
        if len(pages := paginate(strips_of(typesetter, edition))) == 1:
            break
    number = 0
    for strips in pages:
        if number:
            paper.add_page()
        number = 1 if strips[0][1].new_page else number + 1  # each annex counts its own pages
        if number > 1:
            paper.draw(typesetter.lines(str(number), Face(13), Frame())[0], TOP / 2)
        for y, strip in strips:
            paper.draw(strip, TOP + y)
        for at, line in enumerate(mark):
            paper.draw(line, TOP + HEIGHT + 4 + at * line.height)
    return to_archival_pdf(paper, official)


def _draw_ballots(paper: _Pages, layout: BallotLayout, copies: int) -> None:
    width = paper.w / layout.columns
    height = paper.h / layout.rows
    for number, strips in enumerate(layout.pages * copies):
        row, column = divmod(number % (layout.rows * layout.columns), layout.columns)
        if row == column == 0:
            if number:
                paper.add_page()
            if layout.rows > 1:
                paper.cut(0, height, paper.w, height)
            if layout.columns > 1:
                paper.cut(width, 0, width, paper.h)
            paper.set_line_width(0.25)
        for y, strip in strips:
            paper.draw(strip, row * height + MARGIN + y, column * width + layout.left)


@cache
def _plain_letters() -> frozenset[str]:
    return frozenset(value for value in supported_characters(FAMILY) if not combining(value))


@cache
def _regular_shaper() -> HarfBuzzFont:
    """Return Tinos Regular without its positioning table, so that HarfBuzz places marks itself.

    Unlike those of the bold and the italic, that table leaves the breve of Ê Đê beside its letter.
    """
    content = io.BytesIO()
    with TTFont(font_path(FAMILY, 400), lazy=True) as font:
        del font["GPOS"]
        font.save(content)
    return HarfBuzzFont(uharfbuzz.Face(content.getvalue()))


class _Pages(A4PdfWriter):
    _face: Face | None = None

    def normalize_text(self, text: str) -> str:
        """Prepare text for fpdf2, skipping its slow work for plain letters."""
        if self.text_shaping or not _plain_letters().issuperset(text):
            text = super().normalize_text(text)
        if self.text_shaping and FAMILY in self.fonts:
            regular: Any = self.fonts[FAMILY]
            regular._hbfont = _regular_shaper()
        return text

    def measure(self, text: str, face: Face) -> float:
        self._use_face(face)
        return self.get_string_width(text)

    def draw(self, strip: Strip, top: float, left: float = LEFT) -> None:
        for x, baseline, text, face in strip.words:
            self._use_face(face)
            self._write(left + x, top + baseline, text)
        self._underline(strip.words, top, left)
        for x, y, width, height in strip.rules:
            self.line(left + x, top + y, left + x + width, top + y + height)
        for name, box in strip.fields.items():
            if blank := strip.blanks.get(name):
                self._use_face(blank.face)
            placed = box._replace(x=left + box.x, y=top + box.y)
            add_field(self, name, placed, blank.text if blank else "")
        if strip.picture:
            from office.text.official.pictures import opaque  # its decoders take 6 MB

            picture, (x, y, width, height) = strip.picture
            bare = without_notes(picture.png).content
            png = io.BytesIO(bare if bare[:2] == JPEG else opaque(bare) or b"")
            self.image(png, left + x, top + y, width, height, alt_text=picture.description)

    def _underline(self, words: list[Word], top: float, left: float) -> None:
        for (underlined, baseline), run in groupby(
            words, lambda word: (word.face.underlined, word[1])
        ):
            if underlined:
                run_words, y = list(run), top + baseline + 0.6
                end = run_words[-1].x + self.measure(
                    run_words[-1].text.rstrip(), run_words[-1].face
                )
                self.line(left + run_words[0].x, y, left + end, y)

    def _write(self, x: float, baseline: float, text: str) -> None:
        if _plain_letters().issuperset(text):
            self.text(x, baseline, text)
            return
        # Only `multi_cell` shapes marks and falls back on the signs.
        self.set_xy(x, baseline - 0.8 * self.font_size)
        self.multi_cell(self.w, self.font_size, text, align="L")

    def _use_face(self, face: Face) -> None:
        if face != self._face:
            family = f"{FAMILY}-italic" if face.italic else FAMILY
            self.write_in(family, face.size, bold=face.bold)
            self._face = face
