"""A page of plain print is stored in few greys."""

from io import BytesIO

from PIL import Image

from office.sessions.documents.rendering.pictures import encoded


def test_eight_greys_keep_ink_paper_and_a_tables_light_shading():
    ramp = Image.frombytes("L", (256, 1), bytes(range(256))).convert("RGB")
    greys = Image.open(BytesIO(encoded(ramp, has_images=False))).convert("L").tobytes()
    assert len(set(greys)) == 8
    assert (greys[0], greys[255]) == (0, 255)
    assert greys[0xD9] < greys[0xF2] < 255  # Word's two lightest greys
