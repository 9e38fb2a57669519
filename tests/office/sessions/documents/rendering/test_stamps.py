"""A secrecy stamp is found, typed or inked; words about secrets are left alone."""

import io
from pathlib import Path

import pytest
from fontTools.pens.svgPathPen import SVGPathPen
from fontTools.pens.transformPen import TransformPen
from fontTools.ttLib import TTFont
from PIL import Image, ImageFilter

from office.sessions.documents.rendering.frames import has_inked_stamp
from office.sessions.documents.rendering.layout import Box
from office.sessions.documents.rendering.stamps import has_stamp
from office.sessions.documents.rendering.tasks import Tasks
from tests.office.sessions.documents.pipeline.samples import (
    BLACK,
    RED,
    SERIF,
    blank_pdf,
    pdf_of,
    saved,
    scan,
    stamped,
)
from tests.support.machine import require

LONG = pytest.mark.long


def _has_stamp(text: str, recognised: bool = False) -> bool:
    rows = enumerate(text.split("\n"))
    lines = [[Box(line, 0, 14 * row, 99, 14 * row + 12)] for row, line in rows if line]
    return has_stamp(lines, recognised)


def _is_stamped(content: bytes) -> bool:
    require("tesseract")
    tasks = Tasks(io.BytesIO(content), io.BytesIO())
    tasks.open(True)
    return tasks.page(1, True).stamped


@pytest.mark.parametrize(
    "text",
    [
        "MẬT",
        "TỐI MẬT",
        "Số: 12/BC\nTUYỆT MẬT\nBÁO CÁO",
        "M Ậ T",
        "[MẬT]",
        "Độ mật: Tối mật",
        "BÍ\n\n\nMẬT",
    ],
)
def test_a_stamp_stands_by_itself(text):
    assert _has_stamp(text)


@pytest.mark.parametrize(
    "text",
    [
        *("bảo mật", "BẢO MẬT", "MẬT ĐỘ", "MẬT\nĐỘ DÂN SỐ", "BẢO VỆ BÍ\nMẬT", "Mật", "MẶT\nTRẬN"),
        *("Tài liệu đóng dấu MẬT không được sao chụp", "thuộc danh mục\nTỐI MẬT.", "Độ mật: Không"),
        "TUYỆT MẬT\nTỐI MẬT\nMẬT",
    ],
)
def test_words_about_secrets_are_no_stamp(text):
    assert not _has_stamp(text)
    assert not _has_stamp(text, recognised=True)


def test_ocr_may_mistake_the_accents():
    assert [_has_stamp(text, True) for text in ("| TÔI MẶT |", "MÂT", "MẤT")] == [True, True, False]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "ink", "slant", "more"),
    [
        ("MẬT", RED, 7, {}),
        ("TUYỆT MẬT", BLACK, -4, {}),
        pytest.param("MẬT", BLACK, 0, {}, marks=LONG),
        pytest.param("MẬT", BLACK, 12, {"frame": 2}, marks=LONG),
        pytest.param("TỐI MẬT", RED, -15, {}, marks=LONG),
        pytest.param("TỐI MẬT", RED, 5, {"frame": 0}, marks=LONG),
        pytest.param("TỐI MẬT", (120, 120, 120), 2, {}, marks=LONG),
        pytest.param("TUYỆT MẬT", (70, 60, 190), 0, {}, marks=LONG),
        pytest.param("TUYỆT MẬT", RED, 3, {"at": (300, 420)}, marks=LONG),  # over the text
        pytest.param("MẬT", (225, 130, 135), -3, {}, marks=LONG),  # a dry pad
    ],
)
def test_a_rubber_stamp_is_found(text, ink, slant, more):
    assert has_inked_stamp(stamped(scan(), text, ink, slant, **more))


@pytest.mark.slow
def test_other_rubber_stamps_are_left_alone():
    sheet = scan()
    for number, text in enumerate(("HỎA TỐC", "DỰ THẢO", "BẢO MẬT", "MẬT ĐỘ", "MẶT TRẬN")):
        sheet = stamped(sheet, text, (RED, BLACK)[number % 2], number, (150, 700 + 120 * number))
    assert not has_inked_stamp(sheet)


@LONG
@pytest.mark.parametrize("frame", [0, 4])
def test_a_stamp_on_a_grey_scan_is_found(frame):
    sheet = stamped(scan(), "MẬT", frame=frame).convert("L").filter(ImageFilter.GaussianBlur(0.5))
    assert _is_stamped(pdf_of(sheet))


def _typed_with(picture: Image.Image, width: float) -> bytes:
    made = blank_pdf()
    made.add_page()
    made.text(70, 105, "Số: 12/BC-UBND")
    made.image(io.BytesIO(saved(picture, "PNG")), 60, 90, width)
    return bytes(made.output())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "ink", "frame", "width"),
    [
        ("TỐI MẬT", RED, 4, 140),
        ("MẬT", BLACK, 0, 120),
        ("TUYỆT MẬT", BLACK, 2, 450),
        pytest.param("MẬT", RED, 0, 100, marks=LONG),
        pytest.param("MẬT", BLACK, 3, 140, marks=LONG),
    ],
)
def test_a_picture_of_a_stamp_on_a_typed_page_is_found(text, ink, frame, width):
    stamp = stamped(Image.new("RGBA", (280, 70)), text, ink, at=(5, 5), frame=frame)
    assert _is_stamped(_typed_with(stamp, width))


@pytest.mark.slow
def test_a_picture_of_words_about_honey_is_no_stamp():
    label = Image.new("RGB", (280, 300), "white")
    for text, y in (("MẬT", 0), ("ONG", 40), ("BẢO MẬT", 120), ("LUẬT", 220)):
        label = stamped(label, text, BLACK, at=(5, y), frame=0)
    assert not _is_stamped(_typed_with(label, 140))


@pytest.mark.slow
def test_a_stamp_whose_letters_are_outlines_is_found():
    made, font = blank_pdf(), TTFont(io.BytesIO(Path(SERIF.format("Bold")).read_bytes()))
    made.add_page()
    made.text(70, 200, "Báo cáo tình hình")
    pen = SVGPathPen(glyphs := font.getGlyphSet())
    for letter, x in zip("MẬT", (0, 20, 35), strict=True):
        glyphs[font.getBestCmap()[ord(letter)]].draw(TransformPen(pen, (0.01, 0, 0, -0.01, x, 25)))
    path = f'<path d="{pen.getCommands()}"/>'
    svg = f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 60 40">{path}</svg>'
    made.image(io.BytesIO(svg.encode()), 70, 90, 60, 40)
    assert _is_stamped(bytes(made.output()))


@pytest.mark.slow
def test_a_stamp_that_was_added_as_an_annotation_is_found():
    ink = saved(stamped(scan(), "MẬT").crop((130, 200, 330, 300)), "JPEG")
    drawing = b"100 0 0 50 0 0 cm /I Do"
    objects = [
        b"<</Type/Catalog/Pages 2 0 R>>",
        b"<</Type/Pages/Kids[3 0 R]/Count 1>>",
        b"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Annots[4 0 R]>>",
        b"<</Type/Annot/Subtype/Stamp/F 4/Rect[60 700 160 750]/AP<</N 5 0 R>>>>",
        b"<</Subtype/Form/BBox[0 0 100 50]/Resources<</XObject<</I 6 0 R>>>>/Length %d>>"
        b"stream\n%b\nendstream" % (len(drawing), drawing),
        b"<</Subtype/Image/Width 200/Height 100/ColorSpace/DeviceRGB/BitsPerComponent 8"
        b"/Filter/DCTDecode/Length %d>>stream\n%b\nendstream" % (len(ink), ink),
    ]
    body = b"".join(b"%d 0 obj\n%b\nendobj\n" % one for one in enumerate(objects, 1))
    assert _is_stamped(b"%PDF-1.4\n" + body + b"trailer<</Root 1 0 R>>\n%%EOF")


@pytest.mark.slow
def test_a_stamp_as_a_slanted_watermark_is_found():
    made = blank_pdf()
    made.add_page()
    made.text(70, 200, "Báo cáo tình hình")
    made.set_font_size(90)
    with made.rotation(45, 150, 600):
        made.text(150, 600, "TUYỆT MẬT")
    assert _is_stamped(bytes(made.output()))
