"""The tasks that the worker may ask of its child process.

Both hold the same two temporary files.
"""

import mmap
import re
import shutil
from typing import IO, TYPE_CHECKING, Any

from hub.errors import UserError
from office.kit.picture_metadata import without_notes
from office.sessions.documents.content import Area, Findings, Word
from office.sessions.documents.rendering import packages, photos
from office.sessions.documents.rendering.messages import RenderedPage, Survey
from office.sessions.documents.rendering.pdf import Pdf, unlock

if TYPE_CHECKING:
    from office.sessions.documents.rendering.cleaning.pdf import Cleaner

# A loose picture; or a JPEG, a PNG or a PDF's image in a file, also in the hexadecimal of RTF.
_PICTURE = re.compile(
    rb"\A(GIF8|II\*|MM\0\*|RIFF|.{4}ftyp)|\xff\xd8\xff[\xdb\xe0-\xef\xfe]|\x89PNG\r\n"
    rb"|/Image\b|\\(jpeg|png)blip",
    re.DOTALL,
)


class Tasks:
    """The child's tasks.

    `source` is a copy of the original file, and `result` the PDF made from it.
    """

    _pdf: Pdf
    _is_source: bool
    _cleaner: Cleaner

    def __init__(self, source: IO[bytes], result: IO[bytes]) -> None:
        self._source, self._made = source, result

    def has_secret_watermark(self, type: str) -> bool:
        from office.sessions.documents.rendering.word_stamps import has_secret_watermark

        return has_secret_watermark(self._source, type)

    def prepare(self, type: str) -> packages.PreparedPackage:
        return packages.prepare(self._source, type)

    def unlock(self, password: str) -> bool:
        """Make a copy of a PDF without its password. Return False if it has none."""
        return unlock(self._source, _emptied(self._made), password)

    def bind_photos(self) -> None:
        photos.bind(self._source, _emptied(self._made))

    def retype(self) -> None:
        from office.sessions.documents.rendering.flat import retype

        retype(self._made, _emptied(self._source))

    def open(self, is_source: bool) -> Survey:
        self._is_source = is_source
        self._pdf = Pdf(self._source if is_source else self._made)
        return self._pdf.survey(every_page=not is_source)

    def page(self, number: int, with_ocr: bool) -> RenderedPage:
        """Render one page of the open PDF, counted from 1, and read its words."""
        return self._pdf.page(number, with_ocr)

    def conceals(self, number: int) -> tuple[bool, bool]:
        return self._pdf.conceals(number)

    def may_hold_pictures(self) -> bool:
        with mmap.mmap(self._source.fileno(), 0, access=mmap.ACCESS_READ) as content:
            return bool(_PICTURE.search(content))

    def clean_in_format(self, type: str) -> tuple[bool | None, bool]:
        """Write a picture or zipped office file without its hidden content.

        Return whether there was any, or None if only a PDF can do without it; and whether the
        source is signed.
        """
        from office.sessions.documents.rendering.cleaning import package_pictures, package_text

        if (is_package := type not in ("jpg", "png")) and packages.check_package(self._source):
            raise UserError("pipeline.password")
        self._source.seek(0)
        content = self._source.read()
        is_signed = is_package and package_pictures.is_signed_package(content)
        if not is_package:
            cleaned = without_notes(content).content
        elif package_text.needs_printing(content, type):
            return None, is_signed
        else:
            cleaned = package_text.without_hidden_text(content, type)
            cleaned = package_pictures.with_clean_pictures(cleaned)
        if cleaned != content:
            packages.overwrite(self._made, cleaned)
        return cleaned != content, is_signed

    def strip(self) -> Findings:
        """Begin a cleaned copy of the open PDF, and return the hidden content that was found.

        If that PDF was converted from another file, it first overwrites the source.
        """
        from office.sessions.documents.rendering.cleaning.pdf import Cleaner

        if not self._is_source:
            self._made.seek(0)
            with open(_emptied(self._source).fileno(), "wb", closefd=False) as copy:
                shutil.copyfileobj(self._made, copy)
        self._pdf, self._cleaner = Pdf(self._source), Cleaner(self._source)
        return self._cleaner.strip()

    def replace_page(
        self, number: int, tiles: list[list[bytes]], words: list[Any], bars: list[Any]
    ) -> None:
        """Replace a page of the cleaned copy by its picture, with black bars and
        invisible words.
        """
        from office.sessions.documents.rendering.picture_pages import picture_page

        is_exact = self._cleaner.has_exact_text(number) or not self._pdf.has_recognised_text(number)
        if bars and not is_exact:
            words = []  # they may stand beside the print that a bar covers
        placed, areas = [Word(*word) for word in words], [Area(*bar) for bar in bars]
        self._cleaner.replace_page(
            number, picture_page(tiles, placed, self._pdf.long_side(number), areas), is_exact
        )

    def redraw_page(self, number: int) -> None:
        page = self._pdf.page(number, with_ocr=False)
        if not page.picture:
            raise UserError("pipeline.stamped_page", page=number)
        words = [word for paragraph in page.paragraphs for word in paragraph]
        self.replace_page(number, page.tiles or [[page.picture]], words, [])

    def save(self, marked: bool) -> bool:
        """Write the cleaned copy, `marked` as a copy if wanted.

        Return whether it differs from the source.
        """
        if marked:
            self._cleaner.mark_as_copy()
        return self._cleaner.save(_emptied(self._made))


def _emptied(file: IO[bytes]) -> IO[bytes]:
    file.seek(0)
    file.truncate()
    return file
