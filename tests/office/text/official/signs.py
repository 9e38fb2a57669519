"""A Word draft with signs whose meaning is not in their plain letters."""

import io

import docx
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls

RAISED, LOWERED = (f'<w:vertAlign w:val="{way}script"/>' for way in ("super", "sub"))


def run(text, look=""):
    return f'<w:r><w:rPr>{look}</w:rPr><w:t xml:space="preserve">{text}</w:t></w:r>'


def font(name):
    return f'<w:rFonts w:ascii="{name}" w:hAnsi="{name}"/>'


def symbol(code, name="Symbol"):
    return f'<w:r><w:sym w:font="{name}" w:char="{code}"/></w:r>'


def math(tag, **parts):
    inner = (f"<m:{name}><m:r><m:t>{text}</m:t></m:r></m:{name}>" for name, text in parts.items())
    return f"<m:oMath><m:{tag}>{''.join(inner)}</m:{tag}></m:oMath>"


def word_file(*paragraphs, cell=""):
    document = docx.Document()
    document.styles["Normal"].font.name = "Times New Roman"
    for content in paragraphs:
        document.element.body.insert(-1, parse_xml(f"<w:p {nsdecls('w', 'm')}>{content}</w:p>"))
    if cell:
        paragraph = parse_xml(f"<w:p {nsdecls('w', 'm')}>{cell}</w:p>")
        document.add_table(1, 1).cell(0, 0)._tc.append(paragraph)
    document.save(file := io.BytesIO())
    return file.getvalue()


NUMBERED = '<w:pPr><w:pStyle w:val="ListNumber"/></w:pPr>'
LINES = {
    "Thu nhập ≤ 3 triệu.": run("Thu nhập ") + symbol("F0A3") + run(" 3 triệu."),
    "Asen ≥ 10 µg/l.": run("Asen ") + symbol("F0B3") + run(" 10 ") + symbol("F06D") + run("g/l."),
    "Sai số ±β.": run("Sai số ") + run("\uf0b1\uf062", font("Symbol")) + run("."),
    "Bụi 5 µm.": run("Bụi 5 ") + run("m", font("Symbol")) + run("m."),
    "Mức 10⁻⁶ và ½ m².": run("Mức 10") + run("-", RAISED) + run("6", RAISED) + run(" và ½ m²."),
    "Khí H₂S.": run("Khí H") + run("2", LOWERED) + run("S."),
    "Mức Q_(tb) chung.": run("Mức Q") + run("tb", LOWERED) + run(" chung."),
    "1. Một.": NUMBERED + run("Một."),
    "2. Hai.": NUMBERED + run("Hai."),
}
FRACTION = run("Tỷ lệ ") + math("f", num="17+b", den="43") + run(" mỗi năm.")
