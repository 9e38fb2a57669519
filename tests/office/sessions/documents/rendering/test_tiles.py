"""Pages whose print is too small for one picture get tiles, and no others do."""

import io

import pypdfium2 as pdfium
import pytest
from PIL import Image

from office.sessions.documents.rendering import photos
from office.sessions.documents.rendering.objects import PageObjects
from office.sessions.documents.rendering.pdf import Pdf
from office.sessions.documents.rendering.text_layer import lines_on
from office.sessions.documents.rendering.tiles import tile_scale, tiles_of
from tests.office.sessions.documents.pipeline.samples import blank_pdf, map_pdf, saved, stamped
from tests.office.sessions.documents.rendering.tiles_helpers import text_on
from tests.support.machine import needs

pytestmark = pytest.mark.slow


def _scale(content):
    with pdfium.PdfDocument(content) as document:
        page = document[0]
        return tile_scale(page.get_size(), lines_on(page), PageObjects(page))


def _bound(sheet, format, **options):
    photos.bind(io.BytesIO(saved(sheet, format, **options)), made := io.BytesIO())
    return made.getvalue()


@pytest.mark.parametrize(
    ("size", "points", "tiled"),
    [
        ((3370, 2384), 6, True),
        ((842, 595), 3, True),
        ((1191, 842), 8, False),
        ((1920, 1080), 14, False),
    ],
    ids=["A0", "shrunk to A4", "A3", "slide"],
)
def test_small_print_gets_tiles(size, points, tiled):
    pixels = _scale(map_pdf(size, points)) * points
    assert pixels >= 14 if tiled else pixels == 0


def test_an_ordinary_scan_gets_no_tiles_whatever_its_resolution():
    made = blank_pdf()
    made.add_page(format=(2480, 3508))
    made.image(Image.new("1", (2480, 3508), 1), 0, 0, made.w, made.h)
    assert _scale(bytes(made.output())) == 0
    assert _scale(_bound(Image.new("L", (4960, 7016), 255), "JPEG", dpi=(600, 600))) == 0


def test_tiles_turn_with_their_page():
    made = blank_pdf()
    made.add_page(format=(1100, 40))
    made.rect(0, 0, 20, 20, "F")
    with pdfium.PdfDocument(bytes(made.output())) as document:
        rows = tiles_of(document[0], 1, 270, [], set())
    tiles = [Image.open(io.BytesIO(tile)).convert("L") for (tile,) in rows]
    assert [tile.getpixel((10, 540)) < 128 for tile in tiles] == [False, True]


@pytest.mark.long
@needs("tesseract")
@pytest.mark.parametrize(("format", "options"), [("TIFF", {"dpi": (180, 180)}), ("JPEG", {})])
def test_a_scanned_map_keeps_its_labels(format, options):
    with pdfium.PdfDocument(map_pdf()) as document:
        sheet = document[0].render(2.5, grayscale=True).to_pil()
    page = Pdf(io.BytesIO(_bound(sheet, format, **options))).page(1, False)
    assert "101 rộng 700" in text_on(page.tiles[0][0])


@pytest.mark.long
@needs("tesseract")
def test_a_small_stamp_in_the_corner_of_a_scanned_map_is_found():
    sheet = stamped(Image.new("RGB", (7020, 4966), "white"), "MẬT", at=(6600, 200))
    assert Pdf(io.BytesIO(_bound(sheet, "JPEG", dpi=(150, 150)))).page(1, True).stamped
