"""Creates an empty Word file with the page layout of Decree 30/2020.

This module is slow to import, so only jobs and child processes should use it.
"""

import re
from datetime import UTC, datetime

import docx
from docx.document import Document
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Mm, Pt
from docx.text.paragraph import Paragraph

from hub.meeting.base import SECOND
from office.kit.fonts import clean_for_print

# Decree 30/2020, appendix I: A4 upright, Times New Roman, margins 20-25, 20-25, 30-35, 15-20 mm.
LETTERS = "Times New Roman"
TOP, BOTTOM, LEFT, RIGHT = Mm(20), Mm(20), Mm(30), Mm(15)
BODY, HEAD = Pt(14), Pt(13)
# Boxes and ticks, which Times New Roman lacks; where this font is missing too, another stands in.
SIGN_LETTERS, SIGNS = "Segoe UI Symbol", re.compile("([\u2600-\u27bf]+)")


def empty_file(title: str, author: str, language: str, now: int) -> Document:
    """Return an empty document with the decree's page size, margins and font.

    Pages are numbered at the top, from the second.
    """
    file = docx.Document()
    page = file.sections[0]
    page.page_width, page.page_height = Mm(210), Mm(297)
    page.top_margin, page.bottom_margin = TOP, BOTTOM
    page.left_margin, page.right_margin = LEFT, RIGHT
    page.different_first_page_header_footer = True
    _number(page.header.paragraphs[0])
    plain = file.styles["Normal"]
    plain.font.name, plain.font.size = LETTERS, BODY
    plain.element.rPr.rFonts.set(qn("w:eastAsia"), LETTERS)
    about = file.core_properties
    about.title, about.author = clean_for_print(title)[:255], clean_for_print(author)[:255]
    about.language, about.comments = language, ""
    about.created = about.modified = datetime.fromtimestamp(now // SECOND, UTC)
    return file


def _number(paragraph: Paragraph) -> None:
    paragraph.alignment = WD_ALIGN_PARAGRAPH.CENTER
    run = paragraph.add_run()
    run.font.size = HEAD
    for kind, text in (("begin", ""), ("", "PAGE"), ("end", "")):
        if kind:
            mark = OxmlElement("w:fldChar")
            mark.set(qn("w:fldCharType"), kind)
        else:
            mark = OxmlElement("w:instrText")
            mark.text = text
        run._r.append(mark)
