"""Copies of a photo are recognised, and new photos of the same place are not taken for copies."""

import io
from random import Random

import pytest
from PIL import Image, ImageDraw

from nghitruong.demo.office.feedback_pictures import picture
from office.casework.feedback.photos.comparison import is_copy

pytestmark = pytest.mark.slow


def saved(image: Image.Image, quality: int = 85) -> bytes:
    image.save(file := io.BytesIO(), "JPEG", quality=quality)
    return file.getvalue()


def street(kind: str, *, mended: bool = False) -> Image.Image:
    grain = Image.frombytes("RGB", (240, 160), Random(1).randbytes(240 * 160 * 3))
    image = Image.blend(Image.open(picture(kind, mended=mended)), grain.resize((720, 480)), 0.2)
    ImageDraw.Draw(image).ellipse((500, 200, 580, 300), "#c01818")
    return image


@pytest.mark.parametrize("kind", ["road", "water", "waste"])
def test_copies_and_new_photos(kind):
    before, tidied = street(kind), street(kind)
    ImageDraw.Draw(before).ellipse((450, 400, 470, 415), "#303030")
    originals = [b"unreadable", saved(before)]
    copies = [
        saved(before, 20),
        saved(before.resize((240, 160)), 50),
        saved(before.resize((360, 240), Image.Resampling.NEAREST)),
        saved(before.resize((1600, 1200))),
        saved(before.rotate(90, expand=True)),
        saved(before.transpose(Image.Transpose.FLIP_LEFT_RIGHT)),
    ]
    assert [is_copy(it, originals) for it in copies] == [True] * 6
    a_step_aside = before.crop((15, 5, 720, 475))
    new = street(kind, mended=True), tidied, a_step_aside
    assert [is_copy(saved(it), originals) for it in new] == [False] * 3
