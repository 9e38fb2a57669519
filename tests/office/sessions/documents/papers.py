"""Documents for tests, drawn at once instead of converted."""

import io
import textwrap
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from PIL import Image, ImageDraw, ImageFont
from sqlalchemy import Engine, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.settings import Settings
from office.kit.changes import Change, change
from office.kit.database.engine import open_office
from office.kit.files.content import save_file
from office.kit.search.index import index
from office.sessions.documents.content import GRID, Word
from office.sessions.documents.operations import (
    Facts,
    add_document,
    add_version,
    address,
    issue,
    move,
)
from office.sessions.documents.page_tiles import replace_tiles
from office.sessions.documents.redaction.outbound import note_clean
from office.sessions.documents.rules import State
from office.sessions.documents.tables import documents, pages, renditions, versions
from tests.support.machine import require

WIDTH, HEIGHT, MARGIN, LINE = 640, 905, 60, 26
FONT = "/usr/share/fonts/truetype/noto/NotoSerif-Regular.ttf"
TEXT = (
    "Điều 1. Phạm vi điều chỉnh\nNghị quyết này quy định mức hỗ trợ khôi phục sản xuất.",
    "Điều 2. Mức hỗ trợ\n1. Diện tích lúa thiệt hại trên 70 %: hỗ trợ 10.000.000 đồng/ha.",
    "Điều 3. Tổ chức thực hiện\nCác đại biểu Hội đồng nhân dân giám sát việc thực hiện.",
)


def drawn(text: str) -> tuple[bytes, list[list[Word]]]:
    """Return the picture of a page with a paragraph a line, and where its words are."""
    require("noto fonts")
    picture, font = Image.new("L", (WIDTH, HEIGHT), 255), ImageFont.truetype(FONT, 17)
    pen, y, paragraphs = ImageDraw.Draw(picture), MARGIN, []
    for paragraph in text.splitlines():
        paragraphs.append([])
        for line in textwrap.wrap(paragraph, 56):
            x = MARGIN
            for word in line.split():
                pen.text((x, y), word, 0, font)
                width = round(font.getlength(word))
                box = x / WIDTH, y / HEIGHT, width / WIDTH, LINE / HEIGHT
                paragraphs[-1].append(Word(word, *(round(part * GRID) for part in box)))
                x += width + 5
            y += LINE
    picture.save(content := io.BytesIO(), "WEBP", method=0)
    return content.getvalue(), paragraphs


class Papers:
    """The clerk's side of an office, beside a hub that may be running."""

    def __init__(self, office: Engine, settings: Settings) -> None:
        self.office, self.settings = office, settings
        self.documents: dict[int, int] = {}  # by version

    def change(self) -> Any:
        return change(self.office, ActingUser("C1", ""), time.time_ns() // 1000)

    def rendition(self, texts: Sequence[str] = TEXT) -> int:
        source = self._keep(b"%PDF-1.4 " + "\f".join(texts).encode())
        rows = [self._page(number, text) for number, text in enumerate(texts, 1)]
        outline = [
            {"title": text.splitlines()[0], "page": number, "y": 0, "level": 1}
            for number, text in enumerate(texts, 1)
        ]
        made = {"source": source, "pdf": source, "pages": len(rows), "outline": outline}
        with write(self.office) as connection:
            new = renditions.insert().values(name="tai-lieu.pdf", state="ready", **made)
            id = connection.scalar(new.returning(renditions.c.id))
            note_clean(connection, source)
            for row in rows:
                new = pages.insert().values(rendition=id, **row)
                index(connection, pages, connection.scalar(new.returning(pages.c.id)))
        return id

    def add(
        self,
        texts: Sequence[str] = TEXT,
        *,
        to: Sequence[str] | None = None,
        issued: bool = True,
        **facts: Any,
    ) -> int:
        """File a document and return its first version."""
        rendition = self.rendition(texts)
        with self.change() as tx:
            known = Facts(**{"session": 1, "title": "Mức hỗ trợ sau bão"} | facts)
            document, version = add_document(tx, known, rendition)
            address(tx, document, to)
            return self._filed(tx, document, version, issued)

    def revise(self, earlier: int, texts: Sequence[str], *, issued: bool = True) -> int:
        rendition, document = self.rendition(texts), self.documents[earlier]
        with self.change() as tx:
            version = add_version(tx, document, rendition, "Tiếp thu ý kiến thảo luận")
            return self._filed(tx, document, version, issued)

    def withdraw(self, version: int) -> None:
        with self.change() as tx:
            move(tx, version, State.WITHDRAWN, "Trang 2 mờ")

    def keep(self, version: int, offline: str) -> None:
        """Set the issuer's rule for copies on tablets."""
        with self.change() as tx:
            tx.update(documents, self.documents[version], offline=offline)

    def tile(self, version: int, page: int) -> None:
        """Make a map of a page, with two rows of three tiles."""
        rows = [[self._keep(drawn(f"Ô {x}-{y}")[0]) for x in (1, 2, 3)] for y in (1, 2)]
        with write(self.office) as connection:
            rendition = connection.scalar(select(versions.c.rendition).filter_by(id=version))
            replace_tiles(connection, rendition, page, rows)

    def _filed(self, tx: Change, document: int, version: int, issued: bool) -> int:
        if issued:
            issue(tx, version)
        self.documents[version] = document
        return version

    def _page(self, number: int, text: str) -> dict[str, object]:
        content, paragraphs = drawn(text)
        digest = self._keep(content)
        own = {"number": number, "width": WIDTH, "height": HEIGHT, "scanned": False, "text": text}
        return {**own, "picture": digest, "thumbnail": digest, "paragraphs": paragraphs}

    def _keep(self, content: bytes) -> str:
        return save_file(self.office, self.settings, io.BytesIO(content), time.time_ns() // 1000)


@contextmanager
def papers_in(data: Path, database_url: str = "") -> Iterator[Papers]:
    """Open the office in a hub's data folder."""
    office = open_office(data, database_url)
    try:
        yield Papers(office, Settings(data_dir=data, database_url=database_url))
    finally:
        office.dispose()
