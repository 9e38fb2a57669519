"""Builds Word's XML as strings, since python-docx takes seconds for a long session's tables.

Lengths are in millimetres. A `look` is a paragraph style, and `settings` is further XML for an
element's properties.
"""

from collections.abc import Iterable, Sequence
from xml.sax.saxutils import escape

from office.kit.fonts import clean_for_print
from office.text.official.document import Runs, Style
from office.text.official.word.page import LETTERS, SIGN_LETTERS, SIGNS
from office.text.official.word.styles import LOOKS, RULE, WordStyle

LINE = 165.0  # millimetres
KEEP, CENTRE = "<w:keepNext/>", '<w:jc w:val="center"/>'
_LOOKS = {"b": "<w:b/>", "i": "<w:i/>", "u": '<w:u w:val="single"/>'}
_TEXT = '<w:t xml:space="preserve">'


def twips(millimetres: float) -> int:
    """Convert millimetres to Word's unit, a twentieth of a point."""
    return round(millimetres * 1440 / 25.4)


def style(look: WordStyle, language: str) -> str:
    indent = f'<w:ind w:firstLine="{twips(10)}"/>' if look.align == "both" else ""
    level = "" if look.level is None else f'<w:outlineLvl w:val="{look.level}"/>'
    fonts = " ".join(f'w:{kind}="{LETTERS}"' for kind in ("ascii", "hAnsi", "eastAsia", "cs"))
    spelling = "vi-VN" if language == "vi" else "en-GB"
    following = f'<w:next w:val="{LOOKS[Style.BODY].id}"/>' if look.keep else ""
    return (
        f'<w:style w:type="paragraph" w:styleId="{look.id}"><w:name w:val="{look.name}"/>'
        f'<w:basedOn w:val="Normal"/>{following}<w:qFormat/><w:pPr>{KEEP * look.keep}'
        f'<w:widowControl/><w:spacing w:before="{look.before * 20}" w:after="0" w:line="240" '
        f'w:lineRule="auto"/>{indent}<w:jc w:val="{look.align}"/>{level}</w:pPr>'
        f"<w:rPr><w:rFonts {fonts}/>{'<w:b/>' * look.bold}{'<w:i/>' * look.italic}"
        f'<w:sz w:val="{look.size * 2}"/><w:lang w:val="{spelling}"/>'
        "</w:rPr></w:style>"
    )


def runs(stretches: Runs) -> str:
    """Return the XML of formatted text. Boxes and ticks get a font that has them."""
    written = []
    for piece, formatting in stretches:
        for part in filter(None, SIGNS.split(clean_for_print(piece))):
            signs = f'<w:rFonts w:ascii="{SIGN_LETTERS}" w:hAnsi="{SIGN_LETTERS}"/>'
            look = signs * bool(SIGNS.match(part)) + "".join(
                _LOOKS.get(value, "") for value in formatting
            )
            words = escape(part).replace("\n", f"</w:t><w:br/>{_TEXT}")
            written.append(f"<w:r><w:rPr>{look}</w:rPr>{_TEXT}{words}</w:t></w:r>")
    return "".join(written)


def paragraph(look: WordStyle, content: str, settings: str = "") -> str:
    """Return a paragraph around the XML `content`. `settings` are further properties."""
    return f'<w:p><w:pPr><w:pStyle w:val="{look.id}"/>{settings}</w:pPr>{content}</w:p>'


def line(look: WordStyle, text: str, settings: str = "") -> str:
    return paragraph(look, runs(((text, ""),)), settings)


def rule(room: float, length: float) -> str:
    """Return a horizontal line of `length`, centred in a column that is `room` wide."""
    side = twips((room - length) / 2)
    border = '<w:pBdr><w:bottom w:val="single" w:sz="4" w:space="0" w:color="000000"/></w:pBdr>'
    return paragraph(RULE, "", f'{border}<w:ind w:left="{side}" w:right="{side}"/>')


def cell(content: str, width: float, settings: str = "") -> str:
    size = f'<w:tcW w:w="{twips(width)}" w:type="dxa"/>'
    return f"<w:tc><w:tcPr>{size}{settings}</w:tcPr>{content}</w:tc>"


def row_of(cells: Iterable[str], settings: str) -> str:
    return f"<w:tr><w:trPr>{settings}</w:trPr>{''.join(cells)}</w:tr>"


def row(contents: Iterable[str], widths: Sequence[float]) -> str:
    return row_of((cell(*entry) for entry in zip(contents, widths, strict=True)), "<w:cantSplit/>")


def table(rows: Iterable[str], widths: Sequence[float], *, ruled: bool = False) -> str:
    """Return a table as wide as the text from the XML of its rows, with borders if `ruled`."""
    grid = "".join(f'<w:gridCol w:w="{twips(width)}"/>' for width in widths)
    look, margin = ('<w:tblStyle w:val="TableGrid"/>', twips(1.2)) if ruled else ("", 0)
    margins = "".join(f'<w:{side} w:w="{margin}" w:type="dxa"/>' for side in ("left", "right"))
    return (
        f'<w:tbl><w:tblPr>{look}<w:tblW w:w="{twips(LINE)}" w:type="dxa"/>{CENTRE}'
        f'<w:tblLayout w:type="fixed"/><w:tblCellMar>{margins}</w:tblCellMar></w:tblPr>'
        f"<w:tblGrid>{grid}</w:tblGrid>{''.join(rows)}</w:tbl>"
    )
