"""A paper with every part of the form, and the tools that are not ours to look at it."""

import io
import subprocess
from pathlib import Path

import pypdfium2
from msgspec.structs import replace
from PIL import Image

from office.text.official.document import Annex, Official, Paragraph, Picture, Signer, Style, Table
from tests.support.machine import require

NAMES = "preflight pdfbox2 fontbox2 xmpbox commons-logging javax.activation jaxb-api"
JARS = [Path(f"/usr/share/java/{name}.jar") for name in NAMES.split()]
SPOKEN = (
    "Đại biểu đề nghị Ủy ban nhân dân tỉnh làm rõ nguồn kinh phí, lộ trình thực hiện và "
    "trách nhiệm của từng sở, ngành đối với các xã miền núi, vùng đồng bào dân tộc thiểu số."
)
EDE = "Y Bhê\u0306 Niê Kdăm"
BLOCKS = (
    Paragraph("Căn cứ Luật Tổ chức chính quyền địa phương;", Style.BASIS, key="basis"),
    Paragraph("I. THÀNH PHẦN", Style.PART, key="part:who"),
    Paragraph(f"Chủ tọa: ông {EDE}, <Chủ tịch> & {{nb}} ☑. {SPOKEN}", bold=(EDE,), key="chair"),
    Paragraph("Phiên khai mạc", Style.CENTRED, key="sitting:1"),
    Paragraph("1. Học phí", Style.HEADING, key='item:"học phí" & ' + "rất dài " * 9),
    Paragraph(SPOKEN, key="speech:7"),
    Table(("STT", "Cấp học"), (("1", "Mầm non"), ("2", "Trung học\ncơ sở")), (0.2, 0.8)),
    Paragraph("Kết quả: Thông qua.", bold=("Thông qua",), key="result:9"),
    Paragraph("Kỳ họp kết thúc lúc 11 giờ 30 phút./.", key="end"),
)


def png(mode="RGB"):
    Image.new(mode, (300, 60), "grey").save(made := io.BytesIO(), "PNG")
    return made.getvalue()


def minutes(**changed):
    rows = tuple((str(number), f"Đại biểu {number}") for number in range(1, 61))
    annex = (Picture(png("RGBA"), "Sơ đồ"), Table(("STT", "Họ và tên"), rows))
    whole = Official(
        kind="BIÊN BẢN",
        title="Kỳ họp thứ 31 Hội đồng nhân dân tỉnh khóa XVIII <&>",
        council="Hội đồng nhân dân tỉnh Nghệ An",
        blocks=BLOCKS,
        signers=(
            Signer("secretary", "Thư ký", "Lê Thị Hoa"),
            Signer("chair", "TM. Hội đồng nhân dân\nChủ tọa", EDE),
        ),
        recipients=("Thường trực HĐND tỉnh", "- Lưu: VT."),
        annexes=(Annex("Điểm danh", annex),),
        mark="DỰ THẢO",
        made_at=1_752_000_000_123_456,
    )
    return replace(whole, **changed)


def pages_of(pdf):
    """Return the text of each page, as PDFium reads it."""
    document = pypdfium2.PdfDocument(pdf)
    texts = [" ".join(page.get_textpage().get_text_range().split()) for page in document]
    document.close()
    return texts


def preflight(file):
    """Return what PDFBox Preflight has against a file as PDF/A-1b."""
    require("java", "pdfbox")
    jars = ":".join(map(str, JARS))
    command = ["java", "-XX:TieredStopAtLevel=1", "-cp", jars]
    command += ["org.apache.pdfbox.preflight.Validator_A1b", file]
    ran = subprocess.run(command, capture_output=True, text=True, timeout=200, check=False)
    return "" if "is a valid PDF/A-1b file" in ran.stdout else ran.stdout + ran.stderr
