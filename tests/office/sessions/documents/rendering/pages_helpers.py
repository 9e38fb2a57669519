"""What `test_pages.py` shares with other tests."""

import io

from PIL import Image

from office.sessions.documents.content import GRID
from office.sessions.documents.rendering.messages import RenderedPage
from office.sessions.documents.rendering.tasks import Tasks
from tests.support.machine import require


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
