"""Files as offices send them, made for the test."""

import io
import re
import subprocess
from collections import Counter
from collections.abc import Sequence
from zipfile import ZIP_DEFLATED, ZipFile

import docx
from fpdf import FPDF
from PIL import Image, ImageDraw, ImageFilter, ImageFont

from office.sessions.documents.pipeline.sandbox import sandbox_command
from tests.support.machine import require

SERIF = "/usr/share/fonts/truetype/liberation2/LiberationSerif-{}.ttf"
PROSE = (
    "Ủy ban nhân dân tỉnh kính trình Hội đồng nhân dân tỉnh xem xét,",
    "ban hành nghị quyết về mức hỗ trợ khôi phục sản xuất nông nghiệp",
    "tại các vùng bị thiệt hại do bão, lũ trong năm vừa qua.",
)
RED, BLACK = (205, 40, 50), (20, 20, 20)


def blank_pdf(password: str = "") -> FPDF:
    pdf = FPDF(unit="pt")
    pdf.add_font("serif", fname=SERIF.format("Regular"))
    pdf.set_font("serif", size=14)
    if password:
        pdf.set_encryption(owner_password=password + "2", user_password=password)
    return pdf


def pdf_of(*pages: str | Image.Image, password: str = "") -> bytes:
    """Return a PDF; a page is a picture, or text with a line of print for each line."""
    pdf = blank_pdf(password)
    for page in pages:
        pdf.add_page()
        if isinstance(page, str):
            for number, line in enumerate(page.splitlines()):
                pdf.text(70, 80 + 18 * number, line)
        else:
            pdf.image(io.BytesIO(saved(page, "JPEG")), 0, 0, pdf.w, pdf.h)
    return bytes(pdf.output())


def map_pdf(size: tuple[int, int] = (3370, 2384), points: float = 6) -> bytes:
    """Return a map with 11 by 11 labels, of which "Thửa 161" is in the middle."""
    pdf = blank_pdf()
    pdf.add_page(format=size)
    pdf.set_font_size(points)
    for at in range(121):
        x, y = (at % 11 + 0.5) * size[0] / 11, (at // 11 + 0.5) * size[1] / 11
        pdf.text(x, y, f"Thửa {101 + at} rộng {700 + at} m2")
    return bytes(pdf.output())


def scan(lines: Sequence[str] = PROSE, slant: float = 0.6) -> Image.Image:
    """Return an A4 sheet at 150 dpi."""
    require("tesseract")
    sheet, font = Image.new("RGB", (1240, 1754), "#f2f0ea"), _font("Regular", 32)
    for number, line in enumerate(lines):
        ImageDraw.Draw(sheet).text((150, 400 + 48 * number), line, BLACK, font)
    return sheet.rotate(slant, Image.Resampling.BICUBIC, fillcolor="#f2f0ea")


def stamped(
    sheet: Image.Image,
    text: str,
    ink: tuple[int, int, int] = RED,
    slant: float = 0,
    at: tuple[int, int] = (150, 220),
    frame: int = 4,
) -> Image.Image:
    font = _font("Bold", 30)
    mask = Image.new("L", (round(font.getlength(text)) + 56, 54))
    pen = ImageDraw.Draw(mask)
    pen.rectangle((0, 0, mask.width - 1, mask.height - 1), outline=255, width=frame)
    pen.text((mask.width / 2, mask.height / 2), text, 255, font, anchor="mm")
    mask = mask.rotate(slant, Image.Resampling.BICUBIC, expand=True)
    sheet = sheet.copy()
    sheet.paste(ink, at, mask.filter(ImageFilter.GaussianBlur(0.6)))
    return sheet


def saved(picture: Image.Image, format: str, **options: object) -> bytes:
    picture.save(content := io.BytesIO(), format, **options)
    return content.getvalue()


def docx_of(*paragraphs: Sequence[tuple[str, str]] | str, header: str = "") -> bytes:
    """Return a DOCX; a paragraph is text, or runs of text with their fonts."""
    document = docx.Document()
    document.sections[0].header.paragraphs[0].text = header
    for runs in paragraphs:
        paragraph = document.add_paragraph()
        for text, font in [(runs, "Times New Roman")] if isinstance(runs, str) else runs:
            paragraph.add_run(text).font.name = font
    document.save(content := io.BytesIO())
    return content.getvalue()


def saved_as(content: bytes, old: str, new: str) -> bytes:
    """Return a file as LibreOffice saves it in another format."""
    require("bubblewrap", "libreoffice")
    office = "soffice --headless -env:UserInstallation=file:///tmp/profile"
    script = f"cat >a.{old} && {office} --convert-to {new} a.{old} >&2 && cat a.{new}"
    command = sandbox_command("sh", "-c", script)
    return subprocess.run(command, input=content, capture_output=True, check=True).stdout


def words_of(text: str) -> Counter[str]:
    return Counter(re.findall(r"[\w/%-]+", text))


def linking_to(address: str, text: str) -> bytes:
    """Return a DOCX whose picture lies on a server."""
    document = docx.Document(io.BytesIO(docx_of(text)))
    Image.new("L", (9, 9)).save(dot := io.BytesIO(), "PNG")
    blip = document.add_picture(dot)._inline.graphic.graphicData.pic.blipFill.blip
    image = docx.opc.constants.RELATIONSHIP_TYPE.IMAGE
    blip.embed, blip.link = None, document.part.relate_to(address, image, is_external=True)
    document.save(content := io.BytesIO())
    return content.getvalue()


def docx_of_gigabytes() -> bytes:
    package = ZipFile(bomb := io.BytesIO(), "w", ZIP_DEFLATED, compresslevel=1)
    with package, package.open("word/document.xml", "w", force_zip64=True) as part:
        part.writelines(b" " * (1 << 20) for _ in range(2100))
    return bomb.getvalue()


def share_found(truth: str, text: str) -> float:
    """Return the share of the true words that a text has, in any order."""
    return (words_of(truth) & words_of(text)).total() / words_of(truth).total()


def _font(style: str, size: int) -> ImageFont.FreeTypeFont:
    require("liberation fonts")
    return ImageFont.truetype(SERIF.format(style), size)


GOODS = ("CHÈ", "MẬT", "GẠO")


def pdf_with_lines(*pages):
    pdf = blank_pdf()
    for lines in pages:
        pdf.add_page()
        for row, words in enumerate(lines):
            pdf.text(70, 80 + 20 * row, words)
    return bytes(pdf.output())
