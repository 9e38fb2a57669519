"""Reads a PDF page by page: its pictures, its words, and any secrecy stamp.

A passage is a line of text with its fonts, from which old Vietnamese encodings are recognised.
"""

import re
from collections.abc import Iterator
from contextlib import closing
from itertools import islice
from typing import IO

import pypdfium2 as pdfium
from msgspec.structs import replace
from pypdfium2 import raw

from hub.errors import UserError
from office.kit.old_fonts import Passage, Run, to_unicode
from office.sessions.documents.content import GRID, Heading
from office.sessions.documents.rendering.annotations import flatten
from office.sessions.documents.rendering.geometry import annotation_areas, draw_bar
from office.sessions.documents.rendering.layout import Box
from office.sessions.documents.rendering.messages import RenderedPage, Survey
from office.sessions.documents.rendering.page import process_page
from office.sessions.documents.rendering.stamps import has_stamp, is_doubtful
from office.sessions.documents.rendering.text_layer import in_unicode, lines_on, passage_of
from office.sessions.documents.rendering.visibility import Visibility

MOST_PAGES = 3000
MOST_BOOKMARKS = 1000
SAMPLED_PAGES, SAMPLED_LINES = 12, 150
_FOREIGN = re.compile("[¡-\xac®¶\xb8¹ÄÅÆÇËÎÏÑÖØÛÜÞßäåæçëîïñöøûüþ]")  # Vietnamese has none of these


def unlock(source: IO[bytes], target: IO[bytes], password: str) -> bool:
    """Write a copy without password. Return False if the file opens without one."""
    try:
        open_pdf(source).close()
    except UserError as error:
        if error.reason != "pipeline.password" or not password:
            raise
        with open_pdf(source, password) as document:
            document.save(target, flags=raw.FPDF_REMOVE_SECURITY)
        return True
    return False


def open_pdf(file: IO[bytes], password: str = "") -> pdfium.PdfDocument:
    try:
        return pdfium.PdfDocument(file, password or None)
    except pdfium.PdfiumError as failure:
        if failure.err_code != raw.FPDF_ERR_PASSWORD:
            raise UserError("pipeline.damaged") from failure
        raise UserError("pipeline.wrong_password" if password else "pipeline.password") from failure


def _load_page(
    document: pdfium.PdfDocument, number: int
) -> tuple[pdfium.PdfPage, list[Box], Visibility]:
    """Load a page with its annotations as text and ink, and return its fields' areas too.

    This changes the document in memory: load each page once, and do not save the document.
    """
    page, is_signed = document[number - 1], raw.FPDF_GetSignatureCount(document) > 0
    stamps = [*annotation_areas(page, raw.FPDF_ANNOT_WIDGET)] if is_signed else []
    marked = [*annotation_areas(page, raw.FPDF_ANNOT_REDACT)]  # but never applied by the author
    fields = flatten(page, number - 1)
    for rect in marked:
        draw_bar(page, rect)
    return page, fields, Visibility(page, stamps)


class Pdf:
    def __init__(self, file: IO[bytes]) -> None:
        self._file, self._sample = file, list[Passage]()

    def survey(self, every_page: bool) -> Survey:
        """Return the number of pages, the bookmarks and the old encodings, from a sample of the
        text.

        With `every_page`, all pages are searched for old fonts, which would keep a long scan
        waiting.
        """
        with open_pdf(self._file) as document:
            if (count := len(document)) > MOST_PAGES:
                raise UserError("pipeline.too_many_pages", count=count, limit=MOST_PAGES)
            passages = [*_sample_passages(document)]
            self._sample = passages[:: len(passages) // SAMPLED_LINES + 1]
            passages += islice(_foreign_lines(document), SAMPLED_LINES) if every_page else ()
            encodings = {old for entry in to_unicode(passages).values() for old in entry.encodings}
            return Survey(count, self._bookmarks(document), sorted(encodings))

    def page(self, number: int, with_ocr: bool) -> RenderedPage:
        """Render one page without its hidden text, and note whether it hides or trims content."""
        # Opened anew, for pdfium keeps every scan that it has read until the file is closed.
        with open_pdf(self._file) as document:
            page, fields, visibility = _load_page(document, number)
            hides = visibility.hides_content()
            if not (hides or visibility.trims_content()):
                return process_page(page, self._sample, with_ocr, fields)
            typed = in_unicode(lines_on(page), self._sample)  # covering a stamp changes nothing
            if (is_marked := has_stamp(typed)) and not is_doubtful(typed):
                return RenderedPage(stamped=True)
            rendered_page = process_page(
                page, self._sample, with_ocr, fields, visibility.drop_hidden_text()
            )
            if is_marked and not rendered_page.stamped:
                rendered_page = replace(rendered_page, stamped=True, doubtful=True)
            return replace(rendered_page, hides_content=hides, trims_content=not hides)

    def conceals(self, number: int) -> tuple[bool, bool]:
        """Return whether a page hides content, and whether its layout cuts some off."""
        with open_pdf(self._file) as document:
            visibility = _load_page(document, number)[2]
            return visibility.hides_content(), visibility.trims_content()

    def has_recognised_text(self, number: int) -> bool:
        with open_pdf(self._file) as document:
            return bool(Visibility(document[number - 1]).recognised_text())

    def long_side(self, number: int) -> float:
        """Return the length of a page's longer side, in points."""
        with open_pdf(self._file) as document:
            return float(max(document.get_page_size(number - 1)))

    def _bookmarks(self, document: pdfium.PdfDocument) -> list[Heading]:
        marks = [mark for mark in islice(document.get_toc(4), MOST_BOOKMARKS) if mark.get_dest()]
        titles = [Passage((Run(_title(mark)),)) for mark in marks]
        read = to_unicode([*self._sample, *titles])
        return [
            Heading(read[title].text, *place, mark.level + 1)
            for mark, title in zip(marks, titles, strict=True)
            if read[title].text and (place := _place(document, mark.get_dest()))
        ]


def _sample_passages(document: pdfium.PdfDocument) -> Iterator[Passage]:
    for index in range(0, len(document), len(document) // SAMPLED_PAGES + 1):
        with closing(document[index]) as page:
            lines = lines_on(page)
        accented = (line for line in lines if not all(word.text.isascii() for word in line))
        yield from map(passage_of, accented)


def _foreign_lines(document: pdfium.PdfDocument) -> Iterator[Passage]:
    for index in range(len(document)):
        with closing(document[index]) as page:
            lines = page.get_textpage().get_text_range().splitlines()
        yield from (Passage((Run(line),)) for line in lines if _FOREIGN.search(line))


def _title(mark: pdfium.PdfBookmark) -> str:
    try:
        return " ".join(mark.get_title().replace("\0", "").split())[:200]
    except UnicodeError:
        return ""


def _place(document: pdfium.PdfDocument, destination: pdfium.PdfDest) -> tuple[int, int] | None:
    """Return the page number and height on the grid that a bookmark points to, if any."""
    index = destination.get_index()
    if index is None or index >= len(document):
        return None
    mode, at = destination.get_view()
    height = document.get_page_size(index)[1]
    top = at[1] if mode == raw.PDFDEST_VIEW_XYZ and len(at) > 1 and at[1] else height
    return index + 1, min(max(round((1 - top / height) * GRID), 0), GRID)
