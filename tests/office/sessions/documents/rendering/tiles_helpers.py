"""What `test_tiles.py` shares with other tests."""

import io

from PIL import Image

from office.sessions.documents.rendering import ocr
from office.sessions.documents.rendering.layout import join_boxes


def text_on(picture: bytes) -> str:
    lines = ocr.read(Image.open(io.BytesIO(picture)), 150, ocr.BLOCK).lines
    return " ".join(join_boxes(line).text for line in lines)
