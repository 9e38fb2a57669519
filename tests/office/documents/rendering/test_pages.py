"""One page at a time, in the test's own process: its words, their places, and its picture."""

import io

import pypdfium2 as pdfium
import pytest
from msgspec import msgpack
from PIL import Image, ImageFilter

from hub.errors import UserError
from office.documents.content import GRID
from office.documents.rendering import ocr, pdf, photos
from office.documents.rendering.__main__ import answer
from office.documents.rendering.layout import Box, join_boxes, lines_of, paragraphs_of
from office.documents.rendering.messages import RenderedPage
from office.documents.rendering.tasks import Tasks
from tests.machine import require
from tests.office.documents.pipeline.samples import (
    PROSE,
    blank_pdf,
    pdf_of,
    saved,
    scan,
    share_found,
)


def _page(content: bytes, number: int = 1) -> RenderedPage:
    require("tesseract")
    tasks = Tasks(io.BytesIO(content), io.BytesIO())
    tasks.open(True)
    return tasks.page(number, True)


def _texts(page: RenderedPage) -> list[str]:
    return [" ".join(word.text for word in words) for words in page.paragraphs]


def _picture(page: RenderedPage) -> Image.Image:
    return Image.open(io.BytesIO(page.picture)).convert("L")


def _is_inked(page: RenderedPage) -> bool:
    """Say whether the picture has ink in each word's box."""
    picture, across, down = _picture(page), page.width / GRID, page.height / GRID
    words = [word for words in page.paragraphs for word in words]
    boxes = [(x * across, y * down, (x + w) * across, (y + h) * down) for _, x, y, w, h in words]
    return bool(boxes) and all(picture.crop(box).getextrema()[0] < 128 for box in boxes)


def _typed(*placed: tuple[float, float, str]) -> bytes:
    made = blank_pdf()
    made.add_page()
    for x, y, text in placed:
        made.text(x, y, text)
    return bytes(made.output())


@pytest.mark.slow
def test_lines_make_paragraphs_and_cells_stay_apart():
    page = _page(
        _typed(
            (70, 60, "ỦY BAN NHÂN DÂN"),
            (300, 60, "CỘNG HÒA XÃ HỘI"),
            (100, 100, "1."),
            (140, 100, "Mức hỗ trợ cho các hộ dân bị thiệt hại do bão, lũ được trình lên"),
            (70, 118, "Hội đồng nhân dân tỉnh xem xét và quyết định trong kỳ họp cuối năm nay."),
            (70, 136, "Kinh phí do ngân sách"),
            (70, 154, "tỉnh bảo đảm."),
            (100, 172, "a) Lúa;"),
        )
    )
    assert [text[:9] + text[-6:] for text in _texts(page)] == [
        "ỦY BAN NHÂN DÂN",
        "CỘNG HÒA XÃ HỘI",
        "1. Mức hỗo đảm.",
        "a) Lúa;) Lúa;",
    ]
    assert _is_inked(page)
    assert (page.width, page.scanned, page.picture[12:16]) == (1280, False, b"VP8L")


def test_accented_letters_that_were_written_last_return_to_their_words():
    written = {"T": 0, "NH": 2, "NGH": 5, "AN": 10, "Ỉ": 1, "Ệ": 8}
    (line,) = lines_of(Box(text, at, 0, at + len(text), 2) for text, at in written.items())
    assert [word.text for word in line] == ["TỈNH", "NGHỆ", "AN"]


@pytest.mark.slow
def test_a_table_does_not_go_on_with_its_caption():
    caption = "Bảng 1. Mức hỗ trợ cho các hộ dân bị thiệt hại do bão, lũ trong cả năm vừa qua"
    page = _page(_typed((70, 100, caption), (70, 118, "STT"), (200, 118, "Nội dung")))
    assert _texts(page) == [caption, "STT", "Nội dung"]


@pytest.mark.parametrize("turn", [90, 180, 270])
@pytest.mark.slow
def test_words_keep_their_places_on_a_turned_and_cropped_page(turn):
    made = blank_pdf()
    made.add_page()
    with made.rotation(turn, 300, 400):
        made.text(200, 300, "Điều 1. Phạm vi")
    with pdfium.PdfDocument(bytes(made.output())) as document:
        document[0].set_rotation(turn)
        document[0].set_cropbox(30, 50, 560, 800)
        document.save(content := io.BytesIO())
    page = _page(content.getvalue())
    assert (_texts(page), _is_inked(page)) == (["Điều 1. Phạm vi"], True)


@pytest.mark.slow
def test_an_old_font_that_the_pdf_lacks_is_drawn_in_vietnamese(bundled):
    made = blank_pdf()
    made.add_page()
    made.set_font("Times", size=16)
    made.text(70, 80, "Héi ®ång nh©n d©n hç trî ng\xadêi nghÌo nh\xad sau, theo sè 5/NQ-CP")
    # Of the same length, so that nothing in the file moves.
    page = _page(bytes(made.output()).replace(b"/Times-Roman", b"/.VnTime    "))
    truth = "Hội đồng nhân dân hỗ trợ người nghèo như sau, theo số 5/NQ-CP"
    assert _texts(page) == [truth]
    seen = ocr.read(_picture(page).crop((0, 0, 1280, 300)), 150, ocr.BLOCK).lines
    assert share_found(truth, " ".join(join_boxes(line).text for line in seen)) > 0.7


def test_bookmarks_are_the_contents():
    made = blank_pdf()
    for level, title in enumerate(("Phần chung", "Kết luận")):
        made.add_page()
        made.set_y(421)
        made.start_section(title, level)
    marks = Tasks(io.BytesIO(), io.BytesIO(bytes(made.output()))).open(False).bookmarks
    assert [(one.title, one.page, one.y, one.level) for one in marks] == [
        ("Phần chung", 1, GRID // 2, 1),
        ("Kết luận", 2, GRID // 2, 2),
    ]


@pytest.mark.slow
def test_a_blank_page_is_no_scan():
    page = _page(pdf_of(""))
    assert (page.scanned, page.paragraphs) == (False, [])


@pytest.mark.slow
def test_a_signed_scan_is_read_although_it_has_a_line_of_text():
    made = blank_pdf()
    made.add_page()
    made.image(io.BytesIO(saved(scan(slant=2), "JPEG")), 0, 0, made.w, made.h)
    made.text(350, 40, "Ký bởi: Văn phòng")
    page = _page(bytes(made.output()))
    assert (page.scanned, page.blurred, _is_inked(page)) == (True, False, True)
    assert share_found(" ".join(PROSE), _texts(page)[0]) > 0.9
    assert _texts(page)[1:] == ["Ký bởi: Văn phòng"]


@pytest.mark.long
@pytest.mark.parametrize("blur", [3.5, 5])
def test_a_blurred_scan_is_called_so(blur):
    assert _page(pdf_of(scan(PROSE * 4).filter(ImageFilter.GaussianBlur(blur)))).blurred


def _bound(content: bytes) -> list[tuple[bool, int]]:
    """Return for each page whether it is wider than high, and its shade."""
    Tasks(io.BytesIO(content), made := io.BytesIO()).bind_photos()
    with pdfium.PdfDocument(made.getvalue()) as document:
        pictures = [page.render(0.05).to_pil().convert("L") for page in document]
    return [(one.width > one.height, round(one.getpixel((9, 9)) / 128)) for one in pictures]


def test_photographs_become_upright_pages_on_white():
    wide, on_its_side = Image.new("L", (60, 40), 128), Image.Exif()
    on_its_side[0x0112] = 6
    assert _bound(saved(wide, "JPEG", exif=on_its_side)) == [(False, 1)]
    assert _bound(saved(Image.new("RGBA", (60, 40)), "PNG")) == [(True, 2)]
    assert _bound(saved(Image.new("I;16", (60, 40), 32768), "PNG")) == [(True, 1)]
    assert _bound(saved(wide, "TIFF", dpi=(204, 98))) == [(False, 1)]
    second = [Image.new("1", (40, 60))]
    assert _bound(saved(wide, "TIFF", save_all=True, append_images=second)) == [
        (True, 1),
        (False, 0),
    ]
    assert [_bound(saved(wide, format)) for format in ("GIF", "WEBP")] == [[(True, 1)]] * 2


@pytest.mark.slow
def test_too_many_pixels_or_pages_are_refused(monkeypatch):
    monkeypatch.setattr(photos, "MOST_PIXELS", 99)
    monkeypatch.setattr(pdf, "MOST_PAGES", 1)
    with pytest.raises(UserError, match="too_big"):
        _bound(saved(Image.new("1", (10, 10)), "PNG"))
    with pytest.raises(UserError, match="too_many_pages"):
        _page(pdf_of("1", "2"))


def test_the_child_answers_with_a_value_or_a_reason_and_never_quotes_the_file(capsys):
    locked = Tasks(io.BytesIO(pdf_of("1", password="a")), io.BytesIO())
    assert answer(locked, "unlock", ["b"]).refusal.key == "pipeline.wrong_password"
    assert msgpack.decode(answer(locked, "unlock", ["a"]).value) is True
    broken = Tasks(io.BytesIO(), io.BytesIO(b"<tuyetmat"))
    assert answer(broken, "retype", []).refusal.key == "pipeline.damaged"
    assert "tuyetmat" not in capsys.readouterr().err


def test_a_last_line_that_ends_within_the_indent_stays_in_its_paragraph():
    first = [Box("1. Hoàn thành trước khi thu hồi đất", 113, 100, 547, 112)]
    last = [Box("ở.", 85, 117, 96, 129)]
    assert len(paragraphs_of([first, last], 595, 842)) == 1
