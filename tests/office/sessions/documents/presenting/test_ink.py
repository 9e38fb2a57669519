"""The rows of a page that are not blank."""

import io

import pytest
from PIL import Image, ImageDraw

from office.sessions.documents.presenting.ink import inked_rows


@pytest.mark.parametrize("paper", [255, 205])
def test_a_thin_line_is_ink_but_grey_paper_and_a_scanners_shadow_are_not(paper: int) -> None:
    page, picture = Image.new("L", (400, 512), paper), io.BytesIO()
    pen = ImageDraw.Draw(page)
    pen.rectangle((0, 0, 8, 511), fill=0)
    pen.line((60, 256, 60, 447), fill=90)
    page.save(picture, "webp", lossless=True)
    assert inked_rows(str(paper), picture.getvalue) == ((2048, 3584),)
    assert inked_rows(str(paper), bytes) == ((2048, 3584),)  # not read again
