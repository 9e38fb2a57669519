"""Sets a made-up document as Decree 30/2020 lays papers out. Slow to load: for the worker."""

import re
from datetime import date
from itertools import groupby

from hub.catalogue import text
from nghitruong.demo.office.document_samples import Sample
from office.kit.pdf import SERIF, A4PdfWriter
from office.sessions.documents.rules import Kind

LEFT, TOP, WIDTH, AUTHOR = 30, 22, 163, 66  # millimetres
SIZE, LINE = 12.5, 7
PROVINCE = " tỉnh Hương Giang"
LAND_USES = (("đất lúa", "#fffc8c"), ("đất ở", "#ffd0ff"), ("đất rừng", "#b4ffb4"))
_HEADING = re.compile(r"Điều \d+\.|[IVX]+\. |\d\. [^.:]{1,40}$")
_CENTRED = re.compile(r"QUYẾT NGHỊ|Kính gửi|\(Kèm theo")


def typeset(sample: Sample, opening: date, now: int) -> bytes:
    """Return the document as a PDF."""
    paper = A4PdfWriter("vi", sample.title, now)
    paper.set_margins(LEFT, TOP, 210 - LEFT - WIDTH)
    paper.add_page()
    if sample.kind is not Kind.ANNEX:
        _letterhead(paper, sample, sample.day(opening))
    _title(paper, sample)
    for is_table, lines in groupby(sample.text.splitlines(), lambda line: line.startswith("|")):
        (_table if is_table else _paragraphs)(paper, list(lines))
    if sample.covered:
        _paragraphs(paper, [sample.covered])
        with paper.local_context(fill_color=0):
            paper.rect(LEFT, paper.get_y() - LINE - 2, WIDTH, LINE + 1, style="F")
    if sample.kind is not Kind.ANNEX:
        _signature(paper, sample)
    if sample.map_title:
        _parcel_map(paper, sample.map_title)
    return paper.done()


def _parcel_map(paper: A4PdfWriter, title: str) -> None:
    """Add an A1 sheet whose labels can be read only when it is enlarged."""
    paper.add_page(format=(841, 594))
    _centred(paper, title, 36, LEFT, 780)
    paper.set_font(SERIF, size=6)
    for number in range(13 * 10):
        x, y = LEFT + number % 13 * 60, 55 + number // 13 * 50
        use, colour = LAND_USES[number * number // 7 % len(LAND_USES)]
        with paper.local_context(fill_color=colour):
            paper.rect(x, y, 60, 50, style="DF")
        paper.text(x + 14, y + 25, f"Thửa {number + 1}: {use}, {700 + number * 37 % 99} m²")


def _letterhead(paper: A4PdfWriter, sample: Sample, day: date | None) -> None:
    right, wide = LEFT + AUTHOR, WIDTH - AUTHOR
    author = sample.body.replace(PROVINCE, f"\n{PROVINCE.strip()}").upper()
    if PROVINCE not in sample.body:
        author = f"HĐND{PROVINCE.upper()}\n{author}"
    _centred(paper, author, 11, LEFT, AUTHOR)
    _rule(paper, LEFT + AUTHOR / 2, 26)
    _centred(paper, f"Số: {sample.number or '      /NQ-HĐND'}", 11.5, LEFT, AUTHOR, bold=False)
    paper.set_y(TOP)
    motto = "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\nĐộc lập - Tự do - Hạnh phúc"
    _centred(paper, motto, 11, right, wide)
    _rule(paper, right + wide / 2, 54)
    dated = f"ngày {day:%d} tháng {day:%m} năm {day:%Y}" if day else "ngày     tháng     năm"
    _centred(paper, f"Hương Giang, {dated}", 11.5, right, wide, bold=False)
    paper.ln(7)


def _title(paper: A4PdfWriter, sample: Sample) -> None:
    kind = sample.kind
    if kind is Kind.DRAFT_RESOLUTION:
        _centred(paper, "DỰ THẢO LẦN 2" if sample.revises else "DỰ THẢO", 11, LEFT, 40)
        kind = Kind.RESOLUTION
    _centred(paper, text("vi", f"documents.kind_{kind}").upper(), 13.5)
    _centred(paper, sample.title, SIZE)
    _rule(paper, LEFT + WIDTH / 2, 50)
    paper.ln(4)


def _paragraphs(paper: A4PdfWriter, lines: list[str]) -> None:
    for line in lines:
        heading = bool(_HEADING.match(line))
        paper.make_room((5 if heading else 2) * LINE)
        if _CENTRED.match(line):
            _centred(paper, line, SIZE, bold=line.isupper())
        else:
            paper.write_in(SERIF, SIZE, bold=heading)
            columns = paper.text_columns(text_align="J", line_height=1.4)
            with columns, columns.paragraph(first_line_indent=10) as paragraph:
                paragraph.write(line)
        paper.ln(2)


def _table(paper: A4PdfWriter, lines: list[str]) -> None:
    paper.make_room(8 * len(lines))
    for number, line in enumerate(lines):
        first, *others = line[1:].split("|")
        paper.write_in(SERIF, 11, bold=not number or first == "Tổng cộng")
        paper.cell(WIDTH - 30 * len(others), 8, f" {first}", border=1)
        for cell in others:
            paper.cell(30, 8, cell, border=1, align="C")
        paper.ln()
    paper.ln(4)


def _signature(paper: A4PdfWriter, sample: Sample) -> None:
    paper.make_room(36)
    top = paper.get_y() + 3
    paper.set_y(top)
    paper.write_in(SERIF, 10)
    paper.multi_cell(AUTHOR, 5, "Nơi nhận:\n- Đại biểu HĐND tỉnh;\n- Lưu: VT.", align="L")
    paper.set_y(top)
    post, name = sample.signer.split("|")
    _centred(paper, f"{post}\n\n\n\n{name}", 12, LEFT + AUTHOR, WIDTH - AUTHOR)


def _centred(
    paper: A4PdfWriter,
    words: str,
    size: float,
    x: float = LEFT,
    width: float = WIDTH,
    bold: bool = True,
) -> None:
    paper.write_in(SERIF, size, bold=bold)
    paper.set_x(x)
    paper.multi_cell(width, size / 2, words, align="C", new_x="LMARGIN", new_y="NEXT")


def _rule(paper: A4PdfWriter, middle: float, length: float) -> None:
    y = paper.get_y() + 1
    paper.line(middle - length / 2, y, middle + length / 2, y)
    paper.ln(3)
