"""All that the worker may ask of its child. Both hold the same two files, which have no names."""

from __future__ import annotations

from typing import IO, TYPE_CHECKING

from office.documents.rendering import packages, photos
from office.documents.rendering.pdf import Pdf, unlock

if TYPE_CHECKING:
    from office.documents.rendering.messages import Made, Survey


class Tasks:
    """`source` is a copy of the file as it came, `made` the PDF that is made of it."""

    _pdf: Pdf

    def __init__(self, source: IO[bytes], made: IO[bytes]) -> None:
        self._source, self._made = source, made

    def prepare(self, type: str) -> bool:
        """Refuse a source that LibreOffice must not get; say whether it has a password."""
        return packages.prepare(self._source, type)

    def unlock(self, password: str) -> bool:
        """Make a copy without password of a PDF that has one; False if it has none."""
        return unlock(self._source, _emptied(self._made), password)

    def bind_photos(self) -> None:
        photos.bind(self._source, _emptied(self._made))

    def retype(self) -> None:
        """Make the source of the flat OpenDocument that was made, with its text in Unicode."""
        from office.documents.rendering.flat import retype

        retype(self._made, _emptied(self._source))

    def open(self, is_source: bool) -> Survey:
        self._pdf = Pdf(self._source if is_source else self._made)
        return self._pdf.survey(every_page=not is_source)

    def page(self, number: int, with_ocr: bool) -> Made:
        return self._pdf.page(number, with_ocr)


def _emptied(file: IO[bytes]) -> IO[bytes]:
    file.seek(0)
    file.truncate()
    return file
