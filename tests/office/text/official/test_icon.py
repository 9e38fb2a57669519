"""An emblem fills its place in the portal's header."""

import io

import pytest
from PIL import Image, ImageDraw

from office.text.official.pictures import icon


@pytest.mark.parametrize(
    ("ground", "ink", "mode", "kind", "height"),
    [
        ("white", "red", "CMYK", "JPEG", 96),
        ("#eeeae0", "gold", "RGB", "JPEG", 96),
        ("#00000000", "white", "RGBA", "PNG", 96),
        ("red", "gold", "RGB", "PNG", 32),  # a flag keeps its ground
        ("white", "white", "RGB", "PNG", 32),
    ],
)
def test_pale_and_transparent_margins_are_cut_off(ground, ink, mode, kind, height):
    picture = Image.new("RGBA", (900, 300), ground)
    ImageDraw.Draw(picture).ellipse((350, 50, 550, 250), ink)
    picture.convert(mode).save(file := io.BytesIO(), kind)
    made = Image.open(io.BytesIO(icon(file.getvalue(), 96)))
    assert made.size == pytest.approx((96, height), abs=4)
