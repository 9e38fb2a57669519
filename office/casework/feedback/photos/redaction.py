"""Paints over faces and number plates. A blur or a mosaic can be partly undone; paint cannot."""

import io
from math import ceil, floor

from msgspec import DecodeError, json

from hub.errors import UserError

Box = tuple[float, float, float, float]  # left, top, width and height as shares of the picture
MOST_BOXES = 40
PUBLIC_SIDE = 960
PAINT, FRAME = "#d9d2c4", "#1e1712"
ROWS, COLUMNS = 3, 4


def boxes_in(raw_value: str, fields: list[str]) -> list[Box]:
    """Return the regions to paint over, or raise UserError if they are invalid.

    `raw_value` is the JSON of the boxes drawn with the page's script. `fields` are the numbers of
    the ticked cells in a grid of `ROWS` by `COLUMNS` over the photo.
    """
    try:
        drawn = json.decode(raw_value or "[]", type=list[Box])
    except DecodeError as broken:
        raise UserError("photos.boxes_unread") from broken
    if len(drawn) > MOST_BOXES or not all(0 <= share <= 1 for box in drawn for share in box):
        raise UserError("photos.boxes_unread")
    ticked = (divmod(at, COLUMNS) for at in range(ROWS * COLUMNS) if str(at) in fields)
    return drawn + [(x / COLUMNS, y / ROWS, 1 / COLUMNS, 1 / ROWS) for y, x in ticked]


def cover_regions(content: bytes, boxes: list[Box]) -> bytes:
    """Return the photo as the public gets it. Runs in a child process."""
    from PIL import Image, ImageDraw

    from office.text.official.pictures import bare_photos

    drawn = bare_photos(content, (PUBLIC_SIDE,))
    if not drawn:
        raise UserError("photos.no_picture")
    picture, result = Image.open(io.BytesIO(drawn[0])), io.BytesIO()
    pen, (wide, high) = ImageDraw.Draw(picture), picture.size
    for x, y, width, height in boxes:
        corners = (
            floor(x * wide),
            floor(y * high),
            ceil((x + width) * wide),
            ceil((y + height) * high),
        )
        pen.rectangle(corners, PAINT, FRAME, 2)
    picture.save(result, "JPEG", quality=72, optimize=True)
    return result.getvalue()
