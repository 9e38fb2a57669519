"""Reads the body of a Word file, whether this program made it ("ours") or not.

The size of what is read is limited throughout.
"""

from collections import Counter
from collections.abc import Callable, Iterator
from difflib import SequenceMatcher
from itertools import groupby, takewhile
from typing import NamedTuple
from xml.etree.ElementTree import Element

from msgspec.structs import replace

from hub.errors import UserError
from office.kit.fonts import clean_for_print
from office.kit.images import crop_of
from office.kit.old_fonts import Passage, Run, to_unicode
from office.kit.tabular.formats import DAMAGED, signatures
from office.kit.tabular.formats.book import Span, join_spans
from office.kit.tabular.formats.docx import open_docx, table_of
from office.kit.tabular.formats.docx_layout import lines_of
from office.kit.tabular.formats.docx_paragraphs import find_nearest
from office.kit.tabular.formats.markup import child, setting, twips
from office.kit.tabular.formats.package import Package
from office.kit.tabular.limits import FILE_LIMIT, MB
from office.kit.tabular.problems import Unreadable
from office.kit.word_text import gaps
from office.text.official.addressees import join_addressees
from office.text.official.document import Block, Paragraph, Picture, Style, Table
from office.text.official.pictures import cropped, opaque
from office.text.official.word import keys
from office.text.official.word.body import ParsedBlock, body_of
from office.text.official.word.losses import mark_gaps
from office.text.official.word.styles import ANNEX, CELL, HEAD, LOOKS

PARAGRAPHS_LIMIT, COLUMNS_LIMIT, PICTURES_LIMIT = 100_000, 63, 20
_STYLES = {look.name.lower(): style for style, look in LOOKS.items()}


def blocks_in(docx: bytes) -> list[Block]:
    return read_with(docx, lambda package: Reader(package).blocks())


def read_with[Result](docx: bytes, read: Callable[[Package], Result]) -> Result:
    """Open a Word file and pass it to `read`. Raise a `UserError` if it can't be read."""
    if len(docx) > FILE_LIMIT:
        raise UserError("office.import.file_too_big", limit=FILE_LIMIT // MB)
    if not docx.startswith(signatures.ZIP):
        old = docx.startswith(signatures.COMPOUND)
        raise UserError("official.old_word" if old else "official.not_word")
    try:
        return read(Package(docx))
    except Unreadable as unreadable:
        raise UserError(unreadable.problem.key, **unreadable.problem.values) from unreadable
    except DAMAGED as broken:
        raise UserError("office.import.file_damaged") from broken


class Text(NamedTuple):
    spans: list[Span]
    style: str
    centred: bool
    marks: Counter[int]


class Grid(NamedTuple):
    rows: list[list[list[Span]]]
    widths: tuple[float, ...]
    styles: frozenset[str]
    places: list[tuple[int, int, int, int]]  # each cell's row, column, width and height


class Reader:
    ours = False  # its styles are known to be ours, even if its keys are gone

    def __init__(self, package: Package) -> None:
        if not package.main_part().startswith("word/"):
            raise UserError("official.not_word")
        self._package = package
        self._body, self._paragraphs = open_docx(package)
        if sum(1 for _ in self._body.iter("p")) > PARAGRAPHS_LIMIT:
            raise UserError("official.too_long")
        self._links = package.links(package.main_part())
        self._pictures = self._cells = 0
        self._keys = keys.listed_in(package)

    def _read(self) -> list[ParsedBlock]:
        parts = list(self._parts())
        passages = (_passage(spans) for part in parts for spans in _all_spans(part))
        self._letters = to_unicode(passages)
        return [self._to_block(part) for part in parts]

    def body_and_whole(self) -> tuple[list[Block], list[Block]]:
        """Return the body with its annexes, and all blocks including letterhead and signatures.

        A note stands in the text for each footnote, equation or other object that it cannot hold.
        """
        mark_gaps(self._body)
        parsed = self._read()
        body = body_of(parsed, own_annexes=True)
        return [part.block for part in body], [part.block for part in parsed]

    def blocks(self) -> list[Block]:
        """Return the body, with the keys that its paragraphs had when the file was made."""
        return self._keyed(body_of(self._read()))

    def _keyed(self, body: list[ParsedBlock]) -> list[Block]:
        texts = [
            parsed_block.block.text if isinstance(parsed_block.block, Paragraph) else ""
            for parsed_block in body
        ]
        found_keys = keys.keys_of(texts, [parsed_block.marks for parsed_block in body], self._keys)
        keyed = [
            replace(parsed_block.block, key=key)
            if isinstance(parsed_block.block, Paragraph)
            else parsed_block.block
            for parsed_block, key in zip(body, found_keys, strict=True)
        ]
        return join_addressees(keyed)

    def elements_of_body(self) -> Iterator[Element]:
        every = find_nearest(self._body, "p", "tbl")
        return takewhile(lambda element: self._style(element) != ANNEX.name.lower(), every)

    def _parts(self) -> Iterator[Text | Grid | Picture | Paragraph]:
        bookmarks = keys.bookmarks_in(self._body)
        for element in find_nearest(self._body, "p", "tbl"):
            if element.tag == "tbl":
                yield self._grid(element)
                yield from self._pictures_in(element) if self.ours else ()
                continue
            spans, marks = _unstruck(self._paragraphs.read(element)), bookmarks.get(element)
            yield Text(spans, self._style(element), self._is_centred(element), marks or Counter())
            yield from self._pictures_in(element)

    def _pictures_in(self, element: Element) -> Iterator[Picture | Paragraph]:
        paragraphs = [element] if element.tag == "p" else find_nearest(element, "p")
        runs = (run for paragraph in paragraphs for run in self._paragraphs.shown_runs(paragraph))
        return filter(
            None, (self._picture(entry) for run in runs for entry in find_nearest(run, "drawing"))
        )

    def _style(self, paragraph: Element) -> str:
        styles = self._paragraphs.styles_of(paragraph)
        return setting(styles[-1], "name").lower() if styles else ""

    def _is_centred(self, paragraph: Element) -> bool:
        align = ""
        for owner in (*self._paragraphs.styles_of(paragraph), paragraph):
            align = setting(owner, "pPr/jc", align)
        return align == "center"

    def _grid(self, element: Element) -> Grid:
        """Read a table's cells and column widths, or raise if the file has too many cells."""
        rows = [row for row in table_of(element, self._paragraphs).rows if row]
        ends = (cell.column + (cell.width if self.ours else 1) for row in rows for cell in row)
        count = max(ends, default=0)
        self._cells += count * len(rows)
        if count > COLUMNS_LIMIT or self._cells > PARAGRAPHS_LIMIT:
            raise UserError("official.too_long")
        cells = [
            {cell.column: join_spans(lines_of(cell.blocks), "\n") for cell in row} for row in rows
        ]
        widths = [max(0, twips(entry.get("w"))) for entry in element.iterfind("tblGrid/gridCol")]
        total = sum(widths) or 1
        shares = [round(width / total, 3) for width in widths]
        return Grid(
            [[_unstruck(row.get(column, [])) for column in range(count)] for row in cells],
            tuple(shares) if len(shares) == count and all(widths) else (),
            frozenset(map(self._style, element.iter("p"))),
            [
                (at, table_cell.column, table_cell.width, table_cell.height)
                for at, row in enumerate(rows)
                for table_cell in row
            ],
        )

    def _picture(self, drawing: Element) -> Picture | Paragraph | None:
        """Return a drawing as a picture, or as a note if it can't be kept.

        A rule or a box gives None.
        """
        blip = drawing.find(".//blip")
        if blip is None and drawing.find(".//chart") is None:
            return None
        if png := opaque(self._picture_file(drawing)):
            return Picture(png, clean_for_print(child(drawing, ".//docPr").get("descr", "")))
        return Paragraph(gaps.PICTURE)

    def _picture_file(self, drawing: Element) -> bytes:
        link = self._links.get(child(drawing, ".//blip").get("embed", ""))
        self._pictures += 1
        wanted = link and link.part in self._package and self._pictures <= PICTURES_LIMIT
        crop = crop_of(drawing.find(".//srcRect"))
        return cropped(self._package.read(link.part), crop) if link and wanted else b""

    def _text(self, spans: list[Span]) -> str:
        words = self._letters[_passage(spans)].text
        return clean_for_print(_in_shown_case(words, spans)).strip()

    def _to_block(self, part: Text | Grid | Picture | Paragraph) -> ParsedBlock:
        if isinstance(part, Text):
            return ParsedBlock(self._paragraph(part), frozenset({part.style}), part.marks)
        if isinstance(part, Grid):
            rows = [tuple(map(self._text, row)) for row in part.rows] or [()]
            if CELL.name.lower() in part.styles and HEAD.name.lower() not in part.styles:
                rows.insert(0, ())
            return ParsedBlock(Table(rows[0], tuple(rows[1:]), part.widths), part.styles, Counter())
        return ParsedBlock(part, frozenset(), Counter())

    def _paragraph(self, part: Text) -> Paragraph:
        words = self._text(part.spans)
        fonts = [font for letters, font in part.spans if any(map(str.isalnum, letters))]
        if part.centred:
            style = Style.CENTRED
        elif (self.ours or self._keys) and part.style in _STYLES:
            style = _STYLES[part.style]
        elif fonts and all(font.bold for font in fonts):
            style = Style.PART if words.isupper() else Style.HEADING
        else:
            style = Style.BASIS if fonts and all(font.italic for font in fonts) else Style.BODY
        phrases = () if LOOKS[style].bold else map(self._text, _bold(part.spans))
        return Paragraph(
            words, style, tuple(phrase for phrase in phrases if phrase and phrase in words)
        )


def _in_shown_case(words: str, spans: list[Span]) -> str:
    """Apply Word's "All caps" to the decoded words, which may be fewer letters than were typed."""
    if not any(font.in_capitals for _, font in spans):
        return words
    typed = "".join(letters for letters, _ in spans)
    capitals = [font.in_capitals for letters, font in spans for _ in letters]
    shown = list(words)
    for _, typed_start, typed_end, start, end in SequenceMatcher(
        None, typed, words, autojunk=False
    ).get_opcodes():
        for at in range(start, end):
            source = max(0, min(typed_start + at - start, typed_end - 1))
            shown[at] = shown[at].upper() if capitals[source] else shown[at]
    return "".join(shown)


def _unstruck(spans: list[Span]) -> list[Span]:
    return [span for span in spans if not span[1].struck]


def _passage(spans: list[Span]) -> Passage:
    return Passage(tuple(Run(letters, font.name) for letters, font in spans))


def _bold(spans: list[Span]) -> list[list[Span]]:
    return [list(group) for bold, group in groupby(spans, lambda span: span[1].bold) if bold]


def _all_spans(part: object) -> list[list[Span]]:
    if isinstance(part, Text):
        return [part.spans, *_bold(part.spans)]
    return [cell for row in part.rows for cell in row] if isinstance(part, Grid) else []
