"""Checks and fills a DOCX template. Placeholders are only looked up: nothing is evaluated.

Slow to load: for the worker and for children of `make_file`.
"""

import io
from collections.abc import Iterator, Mapping, Sequence
from copy import deepcopy
from difflib import get_close_matches
from itertools import accumulate
from typing import Any
from zipfile import BadZipFile, ZipFile

import docx
from docx.document import Document
from docx.enum.section import WD_SECTION_START
from docx.opc.part import XmlPart
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Mm, Pt
from docx.table import _Row

from hub.errors import UserError
from office.kit.fonts import clean_for_print
from office.kit.tabular.limits import PARTS_LIMIT
from office.kit.tabular.words import normalize_text
from office.planning.convening.placeholders import (
    AGENDA,
    fill,
    format_placeholder,
    name_in,
    placeholders_by_label,
)
from office.planning.convening.rules import COLUMN_WIDTHS
from office.sessions.documents.rendering.cleaning.archive import Archive
from office.sessions.documents.rendering.cleaning.docx import HiddenStyles, remove_hidden
from office.sessions.documents.rendering.cleaning.package_pictures import with_clean_pictures
from office.text.official.document import DOTS
from office.text.official.placeholders import BRACKETS

type Element = Any  # of lxml
type Copy = tuple[Mapping[str, str], Sequence[Sequence[str]]]  # the values and the agenda

UNPACKED_LIMIT = 20 << 20
MAX_PROPERTY = 255  # characters
EXCERPT = 4  # paragraphs
TRACKED = tuple(map(qn, ("w:ins", "w:del", "w:moveFrom", "w:moveTo", "w:commentReference")))
GAPS = {qn("w:br"): "\n", qn("w:tab"): " "}
AFTER_NUMBERING = ("w:cols", "w:formProt", "w:vAlign", "w:noEndnote", "w:titlePg", "w:docGrid")
SIDES = ("top", "left", "bottom", "right", "insideH", "insideV")


def check_docx(template: bytes, language: str) -> list[str]:
    """Check a template and return its first paragraphs. A UserError says what must be mended."""
    document = _open_template(template)
    if any(next(part.iter(*TRACKED), None) is not None for part in _parts(document)):
        raise UserError("convening.template_tracked")
    used = [_check_paragraph(paragraph, language) for paragraph in _paragraphs(document)]
    if not any(used):
        raise UserError("convening.template_bare", example=format_placeholder(language, "name"))
    texts = (_visible_text(paragraph._p) for paragraph in document.paragraphs)
    return [text for text in texts if text.strip() and not _is_agenda(text)][:EXCERPT]


def filled(
    template: bytes, values: Mapping[str, str], agenda: Sequence[Sequence[str]], mark: str
) -> bytes:
    """Return the notice. A template without a place for the agenda gets it on a page of its own.

    A row of `agenda` with one cell is a heading; the first row names the columns.

    `mark` is the label of a rehearsal or demonstration, which is added at the end.
    """
    return filled_copies(template, [(values, agenda)], mark)


def filled_copies(template: bytes, copies: Sequence[Copy], mark: str) -> bytes:
    """Return several notices as one file, each beginning on a new page."""
    document = _open_template(template)
    body = document.element.body
    if not any(_is_agenda(_text_of(paragraph)) for paragraph in body.iter(qn("w:p"))):
        document.add_paragraph().paragraph_format.page_break_before = True
        document.add_paragraph(format_placeholder("vi", AGENDA))
    if mark:
        document.add_paragraph().add_run(mark).bold = True
    section = body.get_or_add_sectPr()
    if len(copies) > 1:
        _restart_pages(next(body.iter(qn("w:sectPr"))))
    blank = deepcopy(body)
    agendas = [tuple(map(tuple, agenda)) for _, agenda in copies]
    tables = {agenda: _table(document, agenda) for agenda in set(agendas)}
    body.clear_content()
    _fill_shared(document, [values for values, _ in copies])
    for number, ((values, _), agenda) in enumerate(zip(copies, agendas, strict=True)):
        if number:
            _end_section(section)
        for element in _filled_body(blank, values, tables[agenda])[:-1]:
            section.addprevious(element)
    for number, drawing in enumerate(body.iter(qn("wp:docPr")), 1):
        drawing.set("id", str(number))  # Word wants them unique
    document.save(result := io.BytesIO())
    return result.getvalue()


def _filled_body(blank: Element, values: Mapping[str, str], table: Element) -> Element:
    """Return a copy of the template's body with the values and the agenda's table in it."""
    body = deepcopy(blank)
    for paragraph in list(body.iter(qn("w:p"))):
        if _is_agenda(_text_of(paragraph)):
            paragraph.addprevious(deepcopy(table))
        _fill(paragraph, {**values, AGENDA: ""})
    return body


def _fill_shared(document: Document, copies: Sequence[Mapping[str, str]]) -> None:
    """Fill headers, footers and properties, with dots for whatever differs between the copies."""
    values = {
        name: value if all(copy[name] == value for copy in copies) else DOTS
        for name, value in copies[0].items()
    }
    values[AGENDA] = ""
    for paragraph in list(_paragraphs(document)):
        _fill(paragraph, values)
    for name, placeholder in (("title", "session"), ("author", "council")):
        value = clean_for_print(values.get(placeholder, ""))
        setattr(document.core_properties, name, value[:MAX_PROPERTY])


def _restart_pages(section: Element) -> None:
    """Make a section start on a new page that is numbered 1."""
    section.start_type = WD_SECTION_START.NEW_PAGE
    numbering = section.find(qn("w:pgNumType"))
    if numbering is None:
        numbering = OxmlElement("w:pgNumType")
        section.insert_element_before(numbering, *AFTER_NUMBERING)
    numbering.set(qn("w:start"), "1")


def _end_section(section: Element) -> None:
    """Insert a section break before the body's last `section`, to end one copy.

    The last paragraph is reused if possible, since a new one might spill onto another page.
    """
    last = section.getprevious()
    if last.tag != qn("w:p"):
        last = OxmlElement("w:p")
        section.addprevious(last)
    last.set_sectPr(deepcopy(section))


def _open_template(template: bytes) -> Document:
    """Open a DOCX without what it hides. Refuse one that is unreadable or too large unpacked."""
    try:
        with ZipFile(io.BytesIO(template)) as package:
            parts = package.infolist()
            if len(parts) > PARTS_LIMIT:
                raise BadZipFile
            if sum(part.file_size for part in parts) <= UNPACKED_LIMIT:
                cleaned = io.BytesIO(with_clean_pictures(template))
                return _without_hidden_text(docx.Document(cleaned), package)
    except Exception as broken:  # the readers raise all sorts; a file with macros is refused too
        raise UserError("convening.template_unreadable") from broken
    raise UserError("convening.template_inflated", limit=UNPACKED_LIMIT >> 20)


def _without_hidden_text(document: Document, package: ZipFile) -> Document:
    styles = HiddenStyles(Archive(package))
    for part in _parts(document):
        remove_hidden(part, styles)
    return document


def _parts(document: Document) -> list[Element]:
    parts = document.part.package.iter_parts()
    return [part.element for part in parts if isinstance(part, XmlPart)]


def _paragraphs(document: Document) -> Iterator[Element]:
    return (paragraph for part in _parts(document) for paragraph in part.iter(qn("w:p")))


def _fragments(paragraph: Element, *more: str) -> list[Element]:
    """Return a paragraph's own bits of text; a text box within it has paragraphs of its own."""
    inside = paragraph.iter(qn("w:t"), *more)
    return [entry for entry in inside if next(entry.iterancestors(qn("w:p"))) is paragraph]


def _text_of(paragraph: Element) -> str:
    return "".join(fragment.text or "" for fragment in _fragments(paragraph))


def _visible_text(paragraph: Element) -> str:
    """Return the text with its line breaks and tabs."""
    return "".join(
        GAPS.get(fragment.tag, fragment.text or "") for fragment in _fragments(paragraph, *GAPS)
    ).strip()


def _is_agenda(text: str) -> bool:
    match = BRACKETS.fullmatch(text.strip())
    return match is not None and name_in(match) == AGENDA


def _check_paragraph(paragraph: Element, language: str) -> bool:
    """Refuse an unclosed, unknown or misplaced placeholder. Return whether there is any."""
    text = _text_of(paragraph)
    if text.count("[") != text.count("]"):
        raise UserError("convening.template_unclosed", words=text[:120])
    for match in BRACKETS.finditer(text):
        if name_in(match) is None:
            nearest = get_close_matches(normalize_text(match[1]), placeholders_by_label(), 1, 0)[0]
            likely = format_placeholder(language, placeholders_by_label()[nearest])
            raise UserError("convening.template_unknown", typed=match[0], likely=likely)
        if name_in(match) == AGENDA and not _is_agenda(text):
            raise UserError("convening.template_agenda", typed=match[0])
    return BRACKETS.search(text) is not None


def _fill(paragraph: Element, values: Mapping[str, str]) -> None:
    """Replace the placeholders in a paragraph.

    Word splits text into runs anywhere, so a value goes into the run where its placeholder begins.
    """
    fragments = _fragments(paragraph)
    text = _text_of(paragraph)
    letters = fill(text, values)
    starts = [0, *accumulate(len(fragment.text or "") for fragment in fragments)]
    for fragment, start, end in zip(fragments, starts, starts[1:], strict=False):
        if (new := "".join(letters[start:end])) != text[start:end]:
            _write(fragment, new)


def _write(fragment: Element, text: str) -> None:
    """Set the text of a `w:t` element, and turn its newlines into line breaks."""
    *earlier, fragment.text = clean_for_print(text).split("\n")
    fragment.set(qn("xml:space"), "preserve")
    for line in earlier:
        fragment.addprevious(before := OxmlElement("w:t", {qn("xml:space"): "preserve"}))
        before.text = line
        fragment.addprevious(OxmlElement("w:br"))


def _table(document: Document, rows: Sequence[Sequence[str]]) -> Element:
    """Return the agenda with borders of its own: a council's template may have no table style."""
    widths = COLUMN_WIDTHS[len(rows[0])]
    table = document.add_table(0, len(widths))
    table.autofit = False
    for column, width in zip(table.columns, widths, strict=True):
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
    """Fill a table's row with texts. A single text spans all columns."""
    cells = row.cells
    if len(texts) == 1:
        for cell in cells[1:]:
            row._tr.remove(cell._tc)
        cells[0]._tc.grid_span, cells[0].width = len(cells), Mm(sum(COLUMN_WIDTHS[len(cells)]))
    for cell, text in zip(cells, texts, strict=False):
        paragraph = cell.paragraphs[0]
        look = paragraph.paragraph_format
        look.first_line_indent, look.space_after, look.keep_with_next = 0, Pt(2), bold
        run = paragraph.add_run(clean_for_print(text))
        run.bold, run.font.size = bold, Pt(12)
