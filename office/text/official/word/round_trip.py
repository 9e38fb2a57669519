"""Reads a Word file that this program made and somebody has edited.

It keeps formatting and merged cells, and lists the kinds of content that a paper cannot hold.
"""

from collections.abc import Iterator
from itertools import dropwhile, takewhile
from xml.etree.ElementTree import Element

from msgspec.structs import replace

from office.kit.fonts import clean_for_print
from office.kit.tabular.formats.book import Span
from office.kit.tabular.formats.docx_paragraphs import find_nearest
from office.kit.tabular.formats.markup import child, integer
from office.text.official.document import Block, Cell, Paragraph, Picture, ReturnedBody, Runs, Table
from office.text.official.inline_styles import normalize_runs, refit_runs
from office.text.official.pictures import compact
from office.text.official.word import keys, origins
from office.text.official.word.body import ParsedBlock, body_of, count_below_signatures, heading_of
from office.text.official.word.losses import has_tracked_changes, losses_in
from office.text.official.word.markup import LINE
from office.text.official.word.reader import Grid, Reader, Text, read_with
from office.text.official.word.styles import (
    ANNEX,
    KIND,
    RECIPIENT,
    SENT_TO,
    STATE,
    SUBJECT,
    TITLE,
    WordStyle,
)

EMU = 36_000  # a millimetre


def returned_in(docx: bytes) -> ReturnedBody:
    return read_with(docx, lambda package: _ReturnedFileReader(package).returned())


class _ReturnedFileReader(Reader):
    ours = True

    def returned(self) -> ReturnedBody:
        self._lost: set[str] = set()
        self._listed: set[Element] = set()
        for parent in (self._body, *self._body.iter("tc")):
            self._listed.update(self._recipients_in(parent))
        parsed = self._read()
        blocks = self._keyed(body_of(parsed))
        for element in self.elements_of_body():
            if not self._is_letterhead(element):
                self._lost.update(losses_in(element))
        if has_tracked_changes(self._package.read(self._package.main_part())):
            self._lost.add("tracked")
        if any(isinstance(block, Paragraph) and "\n" in block.text for block in blocks):
            self._lost.add("breaks")
        origin = keys.origin_in(self._package)
        if origin:
            self._lost.update(origins.changed_parts(origin, self._styled_texts()))
        return ReturnedBody(
            blocks,
            sorted(self._lost),
            title=" ".join((*self._lines_in(SUBJECT), *heading_of(parsed, TITLE))).strip(),
            recipients=tuple(self._lines_in(RECIPIENT)),
            kind=" ".join(heading_of(parsed, KIND)),
            below=count_below_signatures(parsed),
            origin=origin,
        )

    def _is_letterhead(self, element: Element) -> bool:
        return any(self._style(paragraph) == STATE.name.lower() for paragraph in element.iter("p"))

    def _styled_texts(self) -> Iterator[tuple[str, str]]:
        for paragraph in find_nearest(self._body, "p"):
            runs = self._paragraphs.shown_runs(paragraph)
            words = "".join(node.text or "" for run in runs for node in run.iterfind("t"))
            yield self._style(paragraph), words

    def _recipients_in(self, parent: Element) -> list[Element]:
        """Return the paragraphs below `Nơi nhận:`, in whatever style they were typed.

        Outside a cell, the list ends with its last paragraph that has our style or a dash.
        """
        ours = {SENT_TO.name.lower(), RECIPIENT.name.lower()}
        parts = dropwhile(
            lambda element: self._style(element) not in ours, find_nearest(parent, "p", "tbl")
        )
        listed = list(takewhile(lambda element: self._style(element) != ANNEX.name.lower(), parts))
        while listed and parent.tag != "tc" and self._style(listed[-1]) not in ours:
            if listed[-1].tag == "p" and "".join(listed[-1].itertext()).lstrip()[:1] in ("-", "–"):
                break
            listed.pop()
        return listed[1:]

    def _style(self, paragraph: Element) -> str:
        """Return a paragraph's style name. All under `Nơi nhận:` count as recipients."""
        return RECIPIENT.name.lower() if paragraph in self._listed else super()._style(paragraph)

    def _lines_in(self, *looks: WordStyle) -> Iterator[str]:
        names = {look.name.lower() for look in looks}
        for element in self.elements_of_body():
            for paragraph in element.iter("p"):
                if self._style(paragraph) in names:
                    spans = self._paragraphs.read(paragraph)
                    words = "".join(words for words, font in spans if not font.struck)
                    lines = clean_for_print(words).splitlines()
                    yield from (" ".join(line.split()) for line in lines if line.strip())

    def _picture(self, drawing: Element) -> Picture | None:
        if drawing.find(".//blip") is None:
            return None
        if not (content := compact(self._picture_file(drawing))):
            self._lost.add("pictures")
            return None
        width = round(integer(child(drawing, ".//extent").get("cx")) / EMU)
        words = " ".join(clean_for_print(child(drawing, ".//docPr").get("descr", "")).split())
        return Picture(content, words, width if 0 < width < LINE else 0)

    def _to_block(self, part: Text | Grid | Picture | Paragraph) -> ParsedBlock:
        parsed_block = super()._to_block(part)
        block: Block = parsed_block.block
        if isinstance(part, Grid):
            block = self._table(part)
        elif isinstance(part, Text) and isinstance(block, Paragraph):
            block = normalize_runs(replace(block, runs=_runs(part.spans)))
        return parsed_block._replace(block=block)

    def _table(self, grid: Grid) -> Table:
        """Decode a table with its merged and formatted cells.

        A bold first row becomes its heads.
        """
        rows = [tuple(map(self._text, row)) for row in grid.rows]
        first = [
            font for row in grid.rows[:1] for fonts in row for value, font in fonts if value.strip()
        ]
        headed = bool(first) and all(font.bold for font in first)
        cells = []
        for row, column, width, height in grid.places:
            implied = "b" * (headed and not row)
            runs = refit_runs(_runs(grid.rows[row][column]), rows[row][column], implied)
            if runs or width * height > 1:
                cells.append(Cell(row, column, width, height, runs))
        heads = rows[0] if headed else ()
        return Table(heads, tuple(rows[headed:]), _hundredths(grid.widths), tuple(cells))


def _runs(spans: list[Span]) -> Runs:
    return tuple(
        (
            clean_for_print(words.upper() if font.in_capitals else words),
            "b" * font.bold + "i" * font.italic + "u" * font.underlined,
        )
        for words, font in spans
    )


def _hundredths(shares: tuple[float, ...]) -> tuple[float, ...]:
    """Round the widths so that they add up, and come back the same the next time."""
    parts = [round(share * 100) for share in shares]
    if parts:
        parts[parts.index(max(parts))] += 100 - sum(parts)
    return tuple(part / 100 for part in parts)
