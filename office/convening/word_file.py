"""Checks and fills a DOCX template. Placeholders are only looked up: nothing is evaluated.

Slow to load: for the worker and for children of `make_file`.
"""

from __future__ import annotations

import io
from difflib import get_close_matches
from itertools import accumulate
from typing import TYPE_CHECKING, Any
from zipfile import ZipFile

import docx
from docx.opc.part import XmlPart
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Mm, Pt

from hub.meeting.base import Refused
from office.convening.placeholders import AGENDA, BRACKETS, known, name_in, spelled, value_for
from office.documents.rendering.cleaning.archive import Archive
from office.documents.rendering.cleaning.docx import HiddenStyles, remove_hidden
from office.kit.letters import tidied
from office.kit.tables.words import plain

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from docx.document import Document
    from docx.table import _Row

    Element = Any  # of lxml

UNPACKED_LIMIT = 20 << 20
EXCERPT = 4  # paragraphs
WIDTHS = (15, 100, 50)  # millimetres: number, item with its documents, presenter
TRACKED = tuple(map(qn, ("w:ins", "w:del", "w:moveFrom", "w:moveTo", "w:commentReference")))
GAPS = {qn("w:br"): "\n", qn("w:tab"): " "}
SIDES = ("top", "left", "bottom", "right", "insideH", "insideV")


def checked(template: bytes, language: str) -> list[str]:
    """Return the first paragraphs of a good template, or refuse it with what to mend."""
    document = _opened(template)
    if any(next(part.iter(*TRACKED), None) is not None for part in _parts(document)):
        raise Refused("convening.template_tracked")
    used = [_check_paragraph(paragraph, language) for paragraph in _paragraphs(document)]
    if not any(used):
        raise Refused("convening.template_bare", example=spelled(language, "name"))
    texts = (_shown(paragraph._p) for paragraph in document.paragraphs)
    return [one for one in texts if one.strip() and not _is_agenda(one)][:EXCERPT]


def filled(
    template: bytes, values: Mapping[str, str], agenda: Sequence[Sequence[str]], mark: str
) -> bytes:
    """Return the notice. A template without a place for the agenda gets it on a page of its own.

    A row of `agenda` with one cell is a heading; the first row names the columns.
    """
    document = _opened(template)
    paragraphs = list(_paragraphs(document))
    places = [one for one in paragraphs if _is_agenda(_text_of(one))]
    for paragraph in paragraphs:
        _fill(paragraph, {**values, AGENDA: ""})
    if not places:
        document.add_paragraph().paragraph_format.page_break_before = True
        places = [document.add_paragraph()._p]
    for place in places:
        place.addprevious(_table(document, agenda))
    if mark:
        document.add_paragraph().add_run(mark).bold = True
    document.save(made := io.BytesIO())
    return made.getvalue()


def _opened(template: bytes) -> Document:
    try:
        with ZipFile(io.BytesIO(template)) as package:
            if sum(part.file_size for part in package.infolist()) <= UNPACKED_LIMIT:
                return _without_hidden_text(docx.Document(io.BytesIO(template)), package)
    except Exception as broken:  # the readers raise all sorts; a file with macros is refused too
        raise Refused("convening.template_unreadable") from broken
    raise Refused("convening.template_inflated", limit=UNPACKED_LIMIT >> 20)


def _without_hidden_text(document: Document, package: ZipFile) -> Document:
    styles = HiddenStyles(Archive(package))
    for part in _parts(document):
        remove_hidden(part, styles)
    return document


def _parts(document: Document) -> list[Element]:
    """Return the body, headers and footers."""
    parts = document.part.package.iter_parts()
    return [part.element for part in parts if isinstance(part, XmlPart)]


def _paragraphs(document: Document) -> Iterator[Element]:
    return (paragraph for part in _parts(document) for paragraph in part.iter(qn("w:p")))


def _pieces(paragraph: Element, *more: str) -> list[Element]:
    """Return a paragraph's own bits of text; a text box within it has paragraphs of its own."""
    inside = paragraph.iter(qn("w:t"), *more)
    return [one for one in inside if next(one.iterancestors(qn("w:p"))) is paragraph]


def _text_of(paragraph: Element) -> str:
    return "".join(piece.text or "" for piece in _pieces(paragraph))


def _shown(paragraph: Element) -> str:
    """Return the text with its line breaks and tabs."""
    return "".join(GAPS.get(one.tag, one.text or "") for one in _pieces(paragraph, *GAPS)).strip()


def _is_agenda(text: str) -> bool:
    found = BRACKETS.fullmatch(text.strip())
    return found is not None and name_in(found) == AGENDA


def _check_paragraph(paragraph: Element, language: str) -> bool:
    """Say whether it has a placeholder."""
    text = _text_of(paragraph)
    if text.count("[") != text.count("]"):
        raise Refused("convening.template_unclosed", words=text[:120])
    for found in BRACKETS.finditer(text):
        if name_in(found) is None:
            nearest = get_close_matches(plain(found[1]), known(), 1, 0)[0]
            likely = spelled(language, known()[nearest])
            raise Refused("convening.template_unknown", typed=found[0], likely=likely)
        if name_in(found) == AGENDA and not _is_agenda(text):
            raise Refused("convening.template_agenda", typed=found[0])
    return BRACKETS.search(text) is not None


def _fill(paragraph: Element, values: Mapping[str, str]) -> None:
    """Word splits text into runs anywhere: a value goes where its placeholder begins."""
    pieces = _pieces(paragraph)
    text = _text_of(paragraph)
    letters = list(text)
    for found in BRACKETS.finditer(text):
        letters[found.start() : found.end()] = [value_for(found, values), *[""] * len(found[0][1:])]
    starts = [0, *accumulate(len(piece.text or "") for piece in pieces)]
    for piece, start, end in zip(pieces, starts, starts[1:], strict=False):
        if (new := "".join(letters[start:end])) != text[start:end]:
            _write(piece, new)


def _write(piece: Element, text: str) -> None:
    *earlier, piece.text = tidied(text).split("\n")
    piece.set(qn("xml:space"), "preserve")
    for line in earlier:
        piece.addprevious(before := OxmlElement("w:t", {qn("xml:space"): "preserve"}))
        before.text = line
        piece.addprevious(OxmlElement("w:br"))


def _table(document: Document, rows: Sequence[Sequence[str]]) -> Element:
    """Return the agenda with borders of its own: a council's template may have no table style."""
    table = document.add_table(0, len(WIDTHS))
    table.autofit = False
    for column, width in zip(table.columns, WIDTHS, strict=True):
        column.width = Mm(width)
    borders = OxmlElement("w:tblBorders")
    for side in SIDES:
        borders.append(OxmlElement(f"w:{side}", {qn("w:val"): "single", qn("w:sz"): "4"}))
    table._tbl.tblPr.find(qn("w:tblLayout")).addprevious(borders)
    for number, cells in enumerate(rows):
        _add_row(table.add_row(), cells, bold=number == 0 or len(cells) == 1)
    table.rows[0]._tr.get_or_add_trPr().append(OxmlElement("w:tblHeader"))
    return table._tbl


def _add_row(row: _Row, texts: Sequence[str], *, bold: bool) -> None:
    cells = row.cells
    if len(texts) == 1:
        for cell in cells[1:]:
            row._tr.remove(cell._tc)
        cells[0]._tc.grid_span, cells[0].width = len(WIDTHS), Mm(sum(WIDTHS))
    for cell, text in zip(cells, texts, strict=False):
        paragraph = cell.paragraphs[0]
        look = paragraph.paragraph_format
        look.first_line_indent, look.space_after, look.keep_with_next = 0, Pt(2), bold
        run = paragraph.add_run(tidied(text))
        run.bold, run.font.size = bold, Pt(12)
