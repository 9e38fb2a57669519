"""A secrecy stamp is found, typed or inked; words about secrets are left alone."""

import io

import pytest
from PIL import ImageFilter

from office.documents.rendering.frames import has_framed_stamp
from office.documents.rendering.layout import Box
from office.documents.rendering.stamps import has_stamp
from office.documents.rendering.tasks import Tasks
from tests.machine import require
from tests.office.documents.pipeline.samples import (
    BLACK,
    RED,
    blank_pdf,
    pdf_of,
    saved,
    scan,
    stamped,
)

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
    assert has_framed_stamp(stamped(scan(), text, ink, slant, **more))


@pytest.mark.slow
def test_other_rubber_stamps_are_left_alone():
    sheet = scan()
    for number, text in enumerate(("HỎA TỐC", "DỰ THẢO", "BẢO MẬT", "MẬT ĐỘ", "MẶT TRẬN")):
        sheet = stamped(sheet, text, (RED, BLACK)[number % 2], number, (150, 700 + 120 * number))
    assert not has_framed_stamp(sheet)


@LONG
@pytest.mark.parametrize("frame", [0, 4])
def test_a_stamp_on_a_grey_scan_is_found(frame):
    sheet = stamped(scan(), "MẬT", frame=frame).convert("L").filter(ImageFilter.GaussianBlur(0.5))
    assert _is_stamped(pdf_of(sheet))


@pytest.mark.slow
def test_a_picture_of_a_stamp_on_a_typed_page_is_found():
    made = blank_pdf()
    made.add_page()
    made.text(70, 200, "Báo cáo tình hình")
    stamp = stamped(scan(), "TỐI MẬT").crop((130, 200, 380, 300))
    made.image(io.BytesIO(saved(stamp, "PNG")), 60, 90, 120)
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


def test_a_stamp_as_a_slanted_watermark_is_found():
    made = blank_pdf()
    made.add_page()
    made.text(70, 200, "Báo cáo tình hình")
    made.set_font_size(90)
    with made.rotation(45, 150, 600):
        made.text(150, 600, "TUYỆT MẬT")
    assert _is_stamped(bytes(made.output()))
