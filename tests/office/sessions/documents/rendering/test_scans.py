"""A scan is read however it lies and whatever text it carries; other pages are spared OCR."""

import io

import pypdfium2 as pdfium
import pytest
from PIL import Image

from tests.office.sessions.documents.pipeline.samples import (
    BLACK,
    PROSE,
    blank_pdf,
    saved,
    scan,
    share_found,
    stamped,
)
from tests.office.sessions.documents.rendering.pages_helpers import _is_inked, _page, _texts

pytestmark = pytest.mark.slow

LONG = pytest.mark.long
SIGNATURE = "Người ký: Văn phòng Sở Tài chính"


def _signed(sheet, area=(0, 0, 595, 842), layer=""):
    """Return a scan with 70 words of signatures at its top left."""
    made = blank_pdf()
    made.add_page(format=(842, 595) if area[2] > 595 else (595, 842))
    made.image(io.BytesIO(saved(sheet, "JPEG")), *area)
    made.set_font_size(8)
    for row in range(10):
        made.text(40, 40 + 10 * row, SIGNATURE)
    made.text_mode = "INVISIBLE"
    made.text(72, 205, layer)
    return bytes(made.output())


@pytest.mark.parametrize("turn", [90, *(pytest.param(turn, marks=LONG) for turn in (0, 180, 270))])
def test_a_signed_scan_is_read_upright(turn):
    area = (0, 0, 842, 595) if turn % 180 else (0, 0, 595, 842)
    page = _page(_signed(scan().rotate(turn, expand=True), area))
    assert share_found(" ".join(PROSE), _texts(page)[0]) > 0.9
    assert " ".join(_texts(page)).count(SIGNATURE) == 10
    assert (page.scanned, page.blurred, page.width, _is_inked(page)) == (True, False, 1280, True)


@pytest.mark.parametrize("turn", [0, pytest.param(180, marks=LONG)])
def test_a_stamp_under_the_signatures_is_found(turn):
    assert _page(_signed(stamped(scan(), "MẬT", BLACK, frame=0).rotate(turn))).stamped


@LONG
def test_a_scan_pasted_on_a_third_of_a_typed_page_is_read():
    page = _page(_signed(scan(PROSE * 3).crop((100, 300, 1100, 1000)), (50, 200, 480, 336)))
    assert share_found(" ".join(PROSE * 3), " ".join(_texts(page))) > 0.9


@LONG
def test_an_english_text_layer_is_replaced():
    text = " ".join(_texts(_page(_signed(scan(), layer="Uy ban nhan dan tinh kinh trinh"))))
    assert (share_found(" ".join(PROSE), text) > 0.9, "nhan dan" in text) == (True, False)


def test_text_on_a_background_picture_is_no_scan():
    assert not _page(_signed(Image.radial_gradient("L"))).scanned


@pytest.mark.parametrize("lines", [PROSE, ("Tổng 4.200 1.150 5.350 2.600 870 3.470",)])
def test_an_exact_text_layer_is_used_however_short(lines):
    def typed(picture=None):
        made = blank_pdf()
        made.add_page()
        made.rect(70, 300, 200, 14, "F")
        if picture:
            made.image(io.BytesIO(saved(picture, "JPEG")), 0, 0, made.w, made.h)
            made.text_mode = "INVISIBLE"
        for row, line in enumerate(lines):
            made.text(70, 80 + 18 * row, line)
        return bytes(made.output())

    with pdfium.PdfDocument(typed()) as document:
        page = _page(typed(document[0].render(2).to_pil()))
    assert (page.scanned, " ".join(_texts(page))) == (False, " ".join(lines))
