"""An official paper as a Word file, with styles that an office can go on working in.

The mark is a label for every page, such as that of a draft.
"""

import io
from collections.abc import Iterator, Sequence
from copy import deepcopy
from typing import Any

from docx.document import Document
from docx.opc.constants import CONTENT_TYPE, RELATIONSHIP_TYPE
from docx.opc.packuri import PackURI
from docx.opc.part import Part
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls, qn
from docx.shared import Mm

from hub.catalogue import text
from office.kit.fonts import clean_for_print
from office.kit.picture_metadata import without_notes
from office.text.official import texts
from office.text.official.addressees import SALUTATION, addressees_in, list_lines, recipient_lines
from office.text.official.document import (
    Block,
    Official,
    Origin,
    Paragraph,
    Picture,
    Printout,
    Table,
)
from office.text.official.inline_styles import PlacedCell, cells_of, display_block, runs_of
from office.text.official.picture_size import fit_size
from office.text.official.placeholders import BRACKETS
from office.text.official.word import keys, origins, styles
from office.text.official.word import markup as xml
from office.text.official.word.markup import KEEP, LINE, line
from office.text.official.word.page import empty_file

HALVES = (65.0, 100.0)
LONG_ROW = 600  # letters; such a row may go on overleaf
_ITEM = (
    '<ds:datastoreItem ds:itemID="{6E676869-7472-4F6E-A76B-657973303031}" '
    'xmlns:ds="http://schemas.openxmlformats.org/officeDocument/2006/customXml"/>'
)


def as_docx(official: Official) -> bytes:
    """Return the paper as a Word file, with the keys by which an edited copy is read back."""
    title = f"{official.kind} {official.title}"
    file = empty_file(title, official.council, official.language, official.made_at)
    _set_styles(file, official)
    keyed: list[Paragraph] = []
    parts = [_letterhead(official)]
    if not texts.letter_subject(official):
        parts.append(_title(styles.KIND, official.kind.upper(), official.title))
    body = origins.with_keys(official) if official.origin else official.blocks
    parts += [*_body(file, body, keyed), _signatures(official)]
    if isinstance(official, Printout) and official.footnote:
        parts.append(line(styles.NOTE, official.footnote, '<w:jc w:val="left"/>'))
    for number, annex in enumerate(official.annexes, 1):
        label = texts.annex_label(official, number)
        reference = texts.annex_reference(official, annex)
        parts.append(xml.paragraph(styles.RULE, "", "<w:sectPr/>"))
        parts.append(_title(styles.ANNEX, label, annex.title.upper(), reference))
        parts += _body(file, annex.blocks, None)
    end = file.element.body.sectPr
    for element in _parsed("".join(parts) + xml.paragraph(styles.RULE, "")):
        end.addprevious(element)
    # Each annex is a section, which counts its own pages.
    end.insert_element_before(*_parsed('<w:pgNumType w:start="1"/>'), "w:cols", "w:titlePg")
    for section in file.element.xpath("//w:pPr/w:sectPr"):
        section.getparent().replace(section, deepcopy(end))
    for number, picture in enumerate(file.element.xpath("//wp:docPr"), 1):
        picture.set("id", str(number))
    origin = origins.origin_of(official, _styled_texts(file)) if official.origin else None
    _list_keys(file, keyed, origin)
    file.save(result := io.BytesIO())
    return result.getvalue()


def _parsed(markup: str) -> list[Any]:
    return list(parse_xml(f"<w:body {nsdecls('w')}>{markup}</w:body>"))


def _set_styles(file: Document, official: Official) -> None:
    sheet = file.styles.element
    for old in list(sheet.style_lst):
        if not old.default and old.styleId not in {"TableGrid", "Header", "Footer"}:
            sheet.remove(old)
    for link in sheet.xpath(".//w:link"):
        link.getparent().remove(link)
    sheet.extend(_parsed("".join(xml.style(look, official.language) for look in styles.ALL)))
    page = file.sections[0]
    page.header_distance = page.footer_distance = Mm(10)
    for footer in (page.footer, page.first_page_footer) if official.mark else ():
        empty = footer.paragraphs[0]._p
        empty.getparent().replace(empty, *_parsed(line(styles.MARK, official.mark)))


def _letterhead(official: Official) -> str:
    language = official.language
    issuer = texts.issuer(official.council)
    # A template's placeholder becomes a whole name, which should break before "TỈNH".
    inset = '<w:ind w:left="260" w:right="260"/>' if BRACKETS.search(official.council) else ""
    left = "".join(line(styles.ISSUER, name, inset) for name in issuer)
    left += xml.rule(HALVES[0], texts.rule_length(issuer, HALVES[0]))
    if superior := texts.superior(official.council):
        left = line(styles.SUPERIOR, superior) + left
    right = line(styles.STATE, text(language, "office.paper_country"))
    right += line(styles.STRONG, text(language, "office.paper_motto"))
    rows = [(left, right + xml.rule(HALVES[1], 58))]
    if isinstance(official, Printout):
        reference = line(styles.NUMBER, official.reference)
        rows.append((reference, line(styles.DATELINE, official.dateline)))
    elif official.numbered:
        place, day = texts.dateline(official)
        day = day or texts.blank_day(language)
        number = official.number or texts.blank_number(official)
        left = line(styles.NUMBER, f"{text(language, 'official.number')} {number}")
        if subject := texts.letter_subject(official):
            left += line(styles.SUBJECT, subject)
        rows.append((left, line(styles.DATELINE, f"{place} {day}".strip())))
    return xml.table((xml.row(cells, HALVES) for cells in rows), HALVES)


def _title(look: styles.WordStyle, kind: str, title: str, reference: str = "") -> str:
    lines = line(look, kind) + line(styles.TITLE, title)
    lines += line(styles.ANNEX_TO, reference) if reference else ""
    return lines + xml.rule(LINE, texts.rule_length([title or kind, reference], LINE))


def _body(file: Document, blocks: Sequence[Block], keyed: list[Paragraph] | None) -> Iterator[str]:
    """Yield the XML of each block, and append the paragraphs that have keys to `keyed`.

    For an annex `keyed` is None, since it has neither keys nor signatures to stay with.
    """
    for number, block in enumerate(map(display_block, blocks), 1):
        settings = KEEP if keyed is not None and number == len(blocks) else ""
        if isinstance(block, Paragraph):
            names = addressees_in(block)
            content = xml.runs(((SALUTATION, ""),) if names[1:] else runs_of(block))
            if block.key and keyed is not None:
                content = keys.bookmarked(content, len(keyed))
                keyed.append(block)
            if names:
                yield _salutation(content, names)
            else:
                yield xml.paragraph(styles.LOOKS[block.style], content, settings)
        elif isinstance(block, Table):
            yield _table(block, settings)
        else:
            yield xml.paragraph(styles.PICTURE, _picture(file, block), settings)


def _salutation(content: str, names: list[str]) -> str:
    if len(names) == 1:
        return xml.paragraph(styles.SALUTATION, content, '<w:spacing w:after="240"/>')
    label, item = (f'<w:ind w:left="{xml.twips(left)}"/><w:jc w:val="left"/>' for left in (25, 44))
    items = (line(styles.ADDRESSEE, name, item) for name in list_lines(names))
    return xml.paragraph(styles.SALUTATION, content, label) + "".join(items)


def _table(table: Table, at_end: str) -> str:
    """Return a table's XML. `at_end` are paragraph properties for its last two rows."""
    widths = [share * LINE for share in texts.shares(table)]
    rows, placed = [], cells_of(table)
    for number, row in enumerate(placed):
        if table.heads and not number:
            heads = (_cell(placed_cell, widths, styles.HEAD, "") for placed_cell in row)
            rows.append(xml.row_of(heads, "<w:cantSplit/><w:tblHeader/>"))
            continue
        keep = at_end if number >= len(placed) - 2 else ""
        cells = (
            _cell(
                placed_cell,
                widths,
                styles.CELL,
                keep + xml.CENTRE * texts.is_figure(placed_cell.text),
            )
            for placed_cell in row
        )
        whole = max(len(placed_cell.text) for placed_cell in row) < LONG_ROW
        rows.append(xml.row_of(cells, "<w:cantSplit/>" * whole))
    gap = xml.paragraph(styles.RULE, "", '<w:spacing w:before="80"/>')
    return gap + xml.table(rows, widths, ruled=True) if widths else ""


def _cell(cell: PlacedCell, widths: Sequence[float], look: styles.WordStyle, settings: str) -> str:
    merged = f'<w:gridSpan w:val="{cell.width}"/>' * (cell.width > 1)
    merged += {0: "<w:vMerge/>", 1: ""}.get(cell.height, '<w:vMerge w:val="restart"/>')
    width = sum(widths[cell.column : cell.column + cell.width])
    return xml.cell(xml.paragraph(look, xml.runs(cell.runs), settings), width, merged)


def _picture(file: Document, picture: Picture) -> str:
    width, height = fit_size(picture.png, min(picture.width or LINE, LINE))
    inline = file.part.new_pic_inline(
        io.BytesIO(without_notes(picture.png).content), Mm(width), Mm(height)
    )
    inline.attrib.update({"distL": "0", "distR": "0"})
    inline.docPr.set("descr", clean_for_print(picture.description))
    return f"<w:r><w:drawing>{inline.xml}</w:drawing></w:r>"


def _signatures(official: Official) -> str:
    most = max((signer.capacity.count("\n") for signer in official.signers), default=0)
    hint = ""
    keep = ""
    if isinstance(official, Printout) and official.signing_hint:
        keep = KEEP  # with the footnote
        hint = line(styles.NOTE, official.signing_hint, keep)
    cells = []
    for signer in official.signers:
        padding = "\n" * (most - signer.capacity.count("\n"))  # so that the names are level
        capacity = line(styles.CAPACITY, signer.capacity.upper() + padding, keep)
        cells.append(capacity + hint + line(styles.NAME, signer.name, keep))
    cells = cells or [line(styles.CAPACITY, "")]
    names = recipient_lines(official)
    sent = line(styles.SENT_TO, text(official.language, "official.recipients") if names else "")
    sent += "".join(line(styles.RECIPIENT, name) for name in names)
    cells, below = ([sent, *cells], "") if len(cells) == 1 else (cells, sent * bool(names))
    widths = [LINE / len(cells)] * len(cells)
    return xml.paragraph(styles.RULE, "") + xml.table([xml.row(cells, widths)], widths) + below


def _styled_texts(file: Document) -> Iterator[tuple[str, str]]:
    names = {look.id: look.name.lower() for look in styles.ALL}
    for paragraph in file.element.body.iter(qn("w:p")):
        words = "".join(node.text or "" for node in paragraph.iter(qn("w:t")))
        yield names.get(paragraph.style, ""), words


def _list_keys(file: Document, keyed: list[Paragraph], origin: Origin | None) -> None:
    """Add the list of keys as custom XML, which Word and LibreOffice hand on unchanged."""
    package = file.part.package
    content = keys.listed(keyed, origin)
    listed = Part(PackURI("/customXml/item2.xml"), CONTENT_TYPE.XML, content, package)
    kind = CONTENT_TYPE.OFC_CUSTOM_XML_PROPERTIES
    about = Part(PackURI("/customXml/itemProps2.xml"), kind, _ITEM.encode(), package)
    listed.relate_to(about, RELATIONSHIP_TYPE.CUSTOM_XML_PROPS)
    file.part.relate_to(listed, RELATIONSHIP_TYPE.CUSTOM_XML)
