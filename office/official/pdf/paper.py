"""Draws the strips of an official paper on its pages."""

from __future__ import annotations

import io
from functools import cache
from itertools import chain, groupby
from typing import TYPE_CHECKING
from unicodedata import combining

from office.kit.letters import known
from office.kit.pdf import Paper
from office.official.pdf.archival import add_field, archived
from office.official.pdf.form import strips_of
from office.official.pdf.setting import FAMILY, Frame, Setter
from office.official.pdf.strips import HEIGHT, LEFT, TOP, Face, paged
from office.official.pictures import JPEG, opaque

if TYPE_CHECKING:
    from collections.abc import Iterable

    from office.official.document import Official
    from office.official.pdf.strips import Strip, Word


def as_pdf(official: Official, shorter: Iterable[Official] = ()) -> bytes:
    """Return the file; of the first of `shorter` that fits, if the paper overflows one page."""
    paper = _Pages(official.language, official.title, official.made_at)
    paper.set_auto_page_break(auto=False)
    paper.add_page()
    setter = Setter(paper.measure)
    mark = setter.lines(official.mark, Face(10, bold=True), Frame())
    for edition in chain([official], shorter):
        if len(pages := paged(strips_of(setter, edition))) == 1:
            break
    for number, strips in enumerate(pages, 1):
        if number > 1:
            paper.add_page()
            paper.draw(setter.lines(str(number), Face(13), Frame())[0], TOP / 2)
        for y, strip in strips:
            paper.draw(strip, TOP + y)
        for at, line in enumerate(mark):
            paper.draw(line, TOP + HEIGHT + 4 + at * line.height)
    return archived(paper, official)


@cache
def _simple() -> frozenset[str]:
    """Return the letters that need neither shaping nor another font."""
    return frozenset(one for one in known(FAMILY) if not combining(one))


class _Pages(Paper):
    _face: Face | None = None

    def normalize_text(self, text: str) -> str:
        if self.text_shaping or not _simple().issuperset(text):
            return super().normalize_text(text)
        return text

    def measure(self, text: str, face: Face) -> float:
        self._take(face)
        return self.get_string_width(text)

    def draw(self, strip: Strip, top: float) -> None:
        for x, baseline, text, face in strip.words:
            self._take(face)
            self._write(LEFT + x, top + baseline, text)
        self._underline(strip.words, top)
        for x, y, width, height in strip.rules:
            self.line(LEFT + x, top + y, LEFT + x + width, top + y + height)
        for name, box in strip.fields.items():
            add_field(self, name, box._replace(x=LEFT + box.x, y=top + box.y))
        if strip.picture:
            picture, (x, y, width, height) = strip.picture
            png = io.BytesIO(picture.png if picture.png[:2] == JPEG else opaque(picture.png) or b"")
            self.image(png, LEFT + x, top + y, width, height, alt_text=picture.description)

    def _underline(self, words: list[Word], top: float) -> None:
        """One rule runs under neighbouring words, however far a justified line sets them apart."""
        for (underlined, baseline), run in groupby(words, lambda it: (it.face.underlined, it[1])):
            if underlined:
                own, y = list(run), top + baseline + 0.6
                end = own[-1].x + self.measure(own[-1].text.rstrip(), own[-1].face)
                self.line(LEFT + own[0].x, y, LEFT + end, y)

    def _write(self, x: float, baseline: float, text: str) -> None:
        if _simple().issuperset(text):
            self.text(x, baseline, text)
            return
        # Only `multi_cell` shapes marks and falls back on the signs.
        self.set_xy(x, baseline - 0.8 * self.font_size)
        self.multi_cell(self.w, self.font_size, text, align="L")

    def _take(self, face: Face) -> None:
        if face != self._face:
            family = f"{FAMILY}-italic" if face.italic else FAMILY
            self.write_in(family, face.size, bold=face.bold)
            self._face = face
