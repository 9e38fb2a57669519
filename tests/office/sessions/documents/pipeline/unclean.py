"""Office files with hidden content and automatic values. What no reader may get says "SECRET"."""

import io
import re
from datetime import datetime
from zipfile import ZipFile

import docx
import openpyxl
from docx.opc.packuri import PackURI
from docx.opc.part import Part
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls
from openpyxl.comments import Comment
from openpyxl.worksheet.pagebreak import Break

BY = 'w:id="7" w:author="SECRET" w:date="2020-01-01T00:00:00Z"'
VANISH = "<w:vanish/>"
ODF = " ".join(
    f'xmlns:{short}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"'
    for short, name in {
        **{name: name for name in ("office", "style", "text", "table", "presentation", "meta")},
        "draw": "drawing",
        "svg": "svg-compatible",
    }.items()
)
LAST_SAVED = "2021-03-04T10:00:00"


def edited(package: bytes, *replacements: tuple[str, str]) -> bytes:
    """Return a package with regular expressions replaced in all its parts."""
    with ZipFile(io.BytesIO(package)) as given:
        parts = {name: given.read(name) for name in given.namelist()}
    for old, new in replacements:
        assert any(re.search(old.encode(), part) for part in parts.values()), old
        parts = {name: re.sub(old.encode(), new.encode(), part) for name, part in parts.items()}
    with ZipFile(content := io.BytesIO(), "w") as changed:
        for name, part in parts.items():
            changed.writestr(name, part)
    return content.getvalue()


def run(text: str, properties: str = "") -> str:
    return f'<w:r><w:rPr>{properties}</w:rPr><w:t xml:space="preserve">{text}</w:t></w:r>'


def deleted(text: str) -> str:
    return f"<w:del {BY}><w:r><w:delText>{text}</w:delText></w:r></w:del>"


def corrected(label: str) -> str:
    hidden = run(f"SECRET{label}", VANISH)
    return f"{run(label + ' ')}{deleted('80')}<w:ins {BY}>{run('50')}</w:ins>{hidden}{run('%')}"


def paragraph(*content: str, style: str = "Normal", mark: str = "") -> str:
    properties = f'<w:pPr><w:pStyle w:val="{style}"/><w:rPr>{mark}</w:rPr></w:pPr>'
    return f"<w:p {nsdecls('w')}>{properties}{''.join(content)}</w:p>"


def field(code: str, value: str = "", form: str = "") -> str:
    mark = '<w:r><w:fldChar w:fldCharType="{}">{}</w:fldChar></w:r>'.format
    begin = mark("begin", form and f'<w:ffData><w:name w:val="{code}"/>{form}</w:ffData>')
    split = "".join(
        f'<w:r><w:instrText xml:space="preserve">{part}</w:instrText></w:r>'
        for part in (code[:2], code[2:])
    )
    return begin + split + (value and mark("separate", "") + run(value)) + mark("end", "")


def cell(content: str, properties: str = "") -> str:
    return f"<w:tc><w:tcPr>{properties}</w:tcPr>{paragraph(content)}</w:tc>"


def table(*rows: str) -> str:
    grid = '<w:tblGrid><w:gridCol w:w="3000"/><w:gridCol w:w="3000"/></w:tblGrid>'
    return f"<w:tbl {nsdecls('w')}>{grid}{''.join(f'<w:tr>{row}</w:tr>' for row in rows)}</w:tbl>"


def word_document(*blocks: str):
    document = docx.Document()
    styles = document.styles
    styles.add_style("Aside", 2).font.hidden = styles.add_style("Draft", 1).font.hidden = True
    styles.add_style("Heir", 1).base_style = styles["Draft"]
    for block in blocks:
        document.element.body[-1].addprevious(parse_xml(block))
    return document


def to_bytes(document) -> bytes:
    document.save(content := io.BytesIO())
    return content.getvalue()


def report() -> bytes:
    note = '<w:r><w:footnoteReference w:id="{}"/></w:r>'.format
    menu = '<w:result w:val="1"/><w:listEntry w:val="SECRETentry"/><w:listEntry w:val="Đồng ý"/>'
    document = word_document(
        paragraph(corrected("Heading"), style="Heading1"),
        paragraph(run("SECRETheading", VANISH), style="Heading1", mark=VANISH),
        paragraph(corrected("Body"), f"<w:del {BY}>{note(2)}</w:del>", note(3)),
        paragraph(f"<w:moveFrom {BY}>{run('Moved')}</w:moveFrom>", run("Stays ")),
        paragraph(f"<w:moveTo {BY}>{run('Moved')}</w:moveTo>"),
        paragraph(run("Joi"), mark=f"<w:del {BY}/>"),
        paragraph(run("ned"), run("SECRETaside", '<w:rStyle w:val="Aside"/>')),
        paragraph(run("SECRETheir"), style="Heir"),
        table(
            f"<w:trPr><w:del {BY}/></w:trPr>" + cell(deleted("SECRETrow")) * 2,
            cell(corrected("Cell")) + cell(deleted("SECRETcell"), f"<w:cellDel {BY}/>"),
        ),
        paragraph(
            '<w:r><w:pict xmlns:v="urn:schemas-microsoft-com:vml">'
            '<v:rect alt="SECRETalt" style="width:300pt;height:40pt"><v:textbox><w:txbxContent>'
            f"{paragraph(corrected('Box'))}</w:txbxContent></v:textbox></v:rect></w:pict></w:r>"
        ),
        paragraph(run("Date "), field(r'DATE \@ "dd/MM/yyyy"', "05/11/2020")),
        paragraph(run("File "), field("FILENAME", "a.docx")),
        paragraph(run("Form "), field("FORMTEXT", "Nguyễn An", "<w:textInput/>")),
        paragraph(run("Menu "), field("FORMDROPDOWN", form=f"<w:ddList>{menu}</w:ddList>")),
        paragraph(field("FORMCHECKBOX", form="<w:checkBox><w:checked/></w:checkBox>")),
        paragraph(
            "<w:sdt><w:sdtPr><w:text/></w:sdtPr>",
            f"<w:sdtContent>{run('Xã Tân Lập')}</w:sdtContent></w:sdt>",
        ),
    )
    dated = field(r'TIME \@ "dd/MM/yyyy"', "05/11/2020")
    header = paragraph(corrected("Header"), run(" "), dated, run(" page "), field("PAGE", "9"))
    document.sections[0].header._element.append(parse_xml(header))
    document.add_comment(document.add_paragraph("Commented").runs, "SECRETcomment", "SECRET")
    _add_footnotes(document, run("SECRETnote"), corrected("Note"))
    metadata = document.core_properties
    metadata.author = metadata.title = metadata.subject = metadata.keywords = "SECRET"
    metadata.modified = datetime.fromisoformat(LAST_SAVED)
    return to_bytes(document)


def _add_footnotes(document, *notes: str) -> None:
    kinds = ['w:type="separator"', 'w:type="continuationSeparator"', *[""] * len(notes)]
    body = "".join(
        f'<w:footnote w:id="{id}" {kinds[id]}>{paragraph(note)}</w:footnote>'
        for id, note in enumerate(["", "", *notes])
    )
    xml, names = f"<w:footnotes {nsdecls('w')}>{body}</w:footnotes>", docx.opc.constants
    part = Part(PackURI("/word/footnotes.xml"), names.CONTENT_TYPE.WML_FOOTNOTES, xml.encode())
    document.part.relate_to(part, names.RELATIONSHIP_TYPE.FOOTNOTES)


def workbook() -> bytes:
    book = openpyxl.Workbook()
    sheet = book.active
    sheet.append(["Total", "SECRETcolumn", "=Draft!B1+C2"])
    sheet.append(["SECRETrow", None, 2])
    sheet.append(["Date", None, "=TODAY()"])
    sheet.append(['="Year "&YEAR(NOW())'])
    sheet["C3"].number_format, sheet.column_dimensions["C"].width = "dd/mm/yyyy", 20
    sheet.column_dimensions["B"].hidden = sheet.row_dimensions[2].hidden = True
    sheet["A1"].comment = Comment("SECRETcomment", "SECRET")
    sheet.page_setup.cellComments, sheet.protection.password = "atEnd", "a"
    sheet.oddHeader.center.text = "Printed &D&F page &P"
    for name, state in (("Draft", "hidden"), ("SECRETname", "veryHidden")):
        hidden = book.create_sheet(name)
        hidden.append(["SECRETsheet", 40])
        hidden.sheet_state, hidden.print_area = state, "A1:B1"
    book.properties.creator = "SECRET"
    return edited(
        to_bytes(book),
        (r"(TODAY\(\)</f>).*?</c>", r"\1<v>44140</v></c>"),
        (r'(<c r="A4")(.*?</f>).*?</c>', r'\1 t="str"\2<v>Year 2020</v></c>'),
        (r"(<dcterms:modified[^>]*>)[^<]*", rf"\g<1>{LAST_SAVED}Z"),
        ("visibility:hidden", "visibility:visible"),
    )


WIDE_SHEETS = ("plain", "area", "areas", "break", "fitted", "titled", "long", "coded")


def wide_workbook() -> bytes:
    """Return sheets of 3 rows with 30 figures each. The figure 1203xx is in the row "Xã 1203"."""
    book = openpyxl.Workbook()
    book.remove(book.active)
    for number, name in enumerate(WIDE_SHEETS, 10):
        sheet = book.create_sheet(name)
        sheet.append(["PHỤ LỤC: DỰ TOÁN CHI THEO LĨNH VỰC"])
        sheet.append(["STT", "Đơn vị", *["Khoản chi"] * 30])
        for row in range(100 * number + 1, 100 * number + 4):
            sheet.append([row % 100, f"Xã {row}", *range(100 * row, 100 * row + 30)])
        sheet.sheet_format.defaultColWidth = 15
    book["area"].print_area = "A1:AF5"
    book["area"]["AH3"] = "SECREToutside"
    book["areas"].print_area = ["A1:D5", "E1:AF5"]
    book["break"].col_breaks.append(Break(4))
    book["fitted"].sheet_properties.pageSetUpPr.fitToPage = True
    book["fitted"].page_setup.fitToWidth = 3
    book["titled"].print_title_cols = "A:A"
    book["long"].column_dimensions["B"].width = 150
    book["coded"].insert_cols(2)
    for row in (3, 4, 5):
        book["coded"].cell(row, 2, f"DA-{row}")
    book["plain"].row_dimensions[9].hidden = True  # it is empty
    pair = book.create_sheet("pair")
    for row in (["STT", "Đơn vị", "STT", "Second"], [1, "An", 1, "Ba"], [2, "Tư", 2, "Năm"]):
        pair.append(row)
    pair.col_breaks.append(Break(2))
    return to_bytes(book)


def _frame(text: str, top: int = 2, more: str = "") -> str:
    return (
        f'<draw:frame svg:width="20cm" svg:height="2cm" svg:x="2cm" svg:y="{top}cm" {more}>'
        f"<draw:text-box><text:p>{text}</text:p></draw:text-box></draw:frame>"
    )


def slides() -> bytes:
    """Return a flat OpenDocument presentation."""
    notes = _frame("SECRETnotes", more='presentation:class="notes"')
    footer = _frame("<presentation:date-time/>", 9, 'presentation:class="date-time"')
    return f"""<?xml version="1.0" encoding="UTF-8"?>
<office:document {ODF} xmlns:dc="http://purl.org/dc/elements/1.1/"
 xmlns:officeooo="http://openoffice.org/2009/office"
 office:mimetype="application/vnd.oasis.opendocument.presentation">
<office:meta><meta:initial-creator>SECRET</meta:initial-creator><dc:date>{LAST_SAVED}</dc:date>
</office:meta><office:automatic-styles><style:style style:name="off" style:family="drawing-page">
<style:drawing-page-properties presentation:visibility="hidden"/></style:style>
<style:style style:name="dated" style:family="drawing-page">
<style:drawing-page-properties presentation:display-date-time="true"/></style:style>
</office:automatic-styles><office:master-styles><style:master-page style:name="main">{footer}
</style:master-page></office:master-styles><office:body><office:presentation>
<presentation:date-time-decl presentation:name="day" presentation:source="current-date"/>
<draw:page draw:name="SECRETname" draw:style-name="off">{_frame("SECRETslide")}</draw:page>
<draw:page draw:master-page-name="main" draw:style-name="dated"
 presentation:use-date-time-name="day">{_frame("Shown")}{_frame("Date <text:date/>", 5)}
<presentation:notes>{notes}</presentation:notes>
<officeooo:annotation><dc:creator>SECRET</dc:creator><text:p>SECRETcomment</text:p>
</officeooo:annotation></draw:page>
</office:presentation></office:body></office:document>""".encode()
