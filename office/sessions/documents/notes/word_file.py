"""Writes notes into a Word file, in a child process."""

import io
from typing import TYPE_CHECKING

from msgspec import Struct, json

from office.sessions.documents.content import GRID
from office.sessions.documents.notes.shapes import Note, Saved

if TYPE_CHECKING:
    from docx.document import Document

PEN = "#1f4e8c"
BLANK = 1000, 1414  # pixels of a page without a picture
AROUND = 120  # parts of the page above and below the ink
MM = {"width": 210, "height": 297, "margin": 20, "ink": 150}


class Chapter(Struct, frozen=True):
    heading: str
    saved: list[bytes]
    pictures: dict[int, bytes]


def notes_as_docx(words: dict[str, str], chapters: list[Chapter]) -> bytes:
    """Return a DOCX with a heading for each chapter. `words` are the translated labels."""
    from office.kit.fonts import clean_for_print

    document = _new_document(words["title"])
    for chapter in chapters:
        every = (json.decode(plain, type=Saved).note for plain in chapter.saved)
        notes = sorted(
            (note for note in every if note.kind != "place"), key=lambda n: (n.page, n.y)
        )
        if notes:
            document.add_heading(clean_for_print(chapter.heading), 1)
        for note in notes:
            _add_note(document, note, words, chapter.pictures.get(note.page))
    if len(document.paragraphs) == 1:
        document.add_paragraph(words["none"])
    document.save(result := io.BytesIO())
    return result.getvalue()


def _new_document(title: str) -> Document:
    import docx
    from docx.shared import Mm, Pt

    document = docx.Document()
    about, page = document.core_properties, document.sections[0]
    about.title, about.author, about.comments = title, "", ""
    page.page_width, page.page_height = Mm(MM["width"]), Mm(MM["height"])
    page.left_margin = page.right_margin = Mm(MM["margin"])
    font = document.styles["Normal"].font
    font.name, font.size = "Times New Roman", Pt(13)
    document.add_heading(title, 0)
    return document


def _add_note(document: Document, note: Note, words: dict[str, str], picture: bytes | None) -> None:
    from docx.shared import Mm

    from office.kit.fonts import clean_for_print

    if note.kind != "speech":
        where = ", ".join(filter(None, [f"{words['page']} {note.page}", note.clause]))
        document.add_heading(clean_for_print(where), 2)
    if note.quote:
        document.add_paragraph(clean_for_print(f"“{note.quote}”"), "Quote")
    if note.strokes:
        shape = document.add_picture(_draw_ink(note, picture), width=Mm(MM["ink"]))
        shape._inline.docPr.set("descr", words["ink"])
    if note.text:
        document.add_paragraph(clean_for_print(note.text))


def _draw_ink(note: Note, picture: bytes | None) -> io.BytesIO:
    """Draw a note's strokes on the page's picture, and return that strip as a JPEG."""
    from PIL import Image, ImageDraw

    page = Image.open(io.BytesIO(picture)) if picture else Image.new("L", BLANK, 255)
    across, down = page.width / GRID, page.height / GRID
    heights = [y for stroke in note.strokes for _, y in stroke]
    top, bottom = max(0, min(heights) - AROUND), min(GRID, max(heights) + AROUND)
    strip = page.crop((0, int(top * down), page.width, int(bottom * down))).convert("RGB")
    pen, width = ImageDraw.Draw(strip), max(2, page.width // 300)
    for stroke in note.strokes:
        points = [(x * across, (y - top) * down) for x, y in stroke]
        pen.line(points, PEN, width, joint="curve")
        pen.circle(points[0], width / 2, PEN)
    strip.thumbnail(BLANK)
    strip.save(result := io.BytesIO(), "JPEG", quality=80)
    return result
