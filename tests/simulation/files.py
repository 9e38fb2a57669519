"""The files that people hand in."""

import io
import random

import docx
from openpyxl import load_workbook
from PIL import Image

from nghitruong.demo.office.workbook import sample_xlsx
from office.kit.pdf import SANS, A4PdfWriter
from tests.office.council.roster.lists import FIRST
from tests.simulation.values import SENTENCES

TITLES = {"to-trinh": "TỜ TRÌNH", "du-thao-nghi-quyet": "NGHỊ QUYẾT", "bao-cao": "BÁO CÁO"}
SUFFIXES = ("xlsx", "pdf", "docx", "png", "json")
ARTICLES = [f"Điều {number}. {sentence}." for number, sentence in enumerate(SENTENCES, start=1)]


def name_for(accepted: str, chance: random.Random) -> str:
    """Return the name of a file that a field with this `accept` attribute takes."""
    suffix = next((it for it in SUFFIXES if it in accepted.replace("image", "png")), "pdf")
    return f"{chance.choice(list(TITLES))}-{chance.randrange(10**4)}.{suffix}"


def content_of(name: str, action: str, offered: bytes = b"") -> bytes:
    """Return a file's bytes. `offered` is the template or draft that its page links to."""
    title = TITLES[name.rpartition("-")[0]]
    lines = [title, f"Về {name}", *ARTICLES]
    if name.endswith(".xlsx"):
        return _table(action, offered, name)
    if name.endswith((".docx", ".json")):
        return offered or _word(lines)
    return _picture(name) if name.endswith(".png") else _pdf(lines)


def _table(action: str, template: bytes, name: str) -> bytes:
    if "/roster/" in action:
        return FIRST.encode()
    if not template or action.endswith("/office/import"):
        return sample_xlsx()
    book, file = load_workbook(io.BytesIO(template)), io.BytesIO()
    sheet = book.worksheets[0]
    if sheet.max_row == 1:
        sheet.append([f"{SENTENCES[0]} {name}"])
    book.save(file)
    return file.getvalue()


def _word(lines: list[str]) -> bytes:
    document, file = docx.Document(), io.BytesIO()
    for line in lines:
        document.add_paragraph(line)
    document.save(file)
    return file.getvalue()


def _pdf(lines: list[str]) -> bytes:
    paper = A4PdfWriter("vi", lines[0], 0)
    paper.add_page()
    paper.write_in(SANS, 12)
    for line in lines:
        paper.multi_cell(0, 8, line, new_x="LMARGIN")
    return paper.done()


def _picture(name: str) -> bytes:
    file = io.BytesIO()
    Image.frombytes("L", (20, 20), random.Random(name).randbytes(400)).resize((400, 400)).save(
        file, "PNG"
    )
    return file.getvalue()
