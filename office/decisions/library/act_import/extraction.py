"""Gets the paragraphs out of a file, and refuses one that bears a secrecy stamp.

`on_page` is told the current page and the number of pages.
"""

import re
import shutil
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import PurePath
from typing import IO, NamedTuple

from hub.errors import UserError
from hub.settings import Settings
from office.decisions.library.act_import.rules import OTHER_TYPE, SECRET
from office.decisions.library.act_import.word import WordText, read_word
from office.decisions.library.reading.paragraphs import paragraphs_of
from office.kit.old_fonts import Passage, Run, to_unicode
from office.kit.processes import apart
from office.kit.tabular.formats.charsets import decode
from office.kit.tabular.limits import FILE_LIMIT
from office.kit.tabular.problems import Unreadable
from office.sessions.documents.compare.words import headers_of, read_page, text_of
from office.sessions.documents.pipeline import parts
from office.sessions.documents.pipeline.converter import OFFICE, PHOTOS, SecretWatermark, convert
from office.sessions.documents.pipeline.parallel import render_pages
from office.sessions.documents.pipeline.workspace import open_bench
from office.sessions.documents.rendering.stamps import has_stamp_in_text, has_sure_stamp_in_text

MAX_TEXT_MB = 8  # the longest national code has about 1 MB
_TEXT_SUFFIXES = ("txt", "text", "md", "markdown")
_WORD_TYPES = [type for type, part in OFFICE.items() if part == parts.WRITER and type != "txt"]
_PAGED_TYPES = ("pdf", *_WORD_TYPES, *PHOTOS)
_BROKEN_NUMBER = re.compile(r"(/[A-ZĐ]{2,4}-) (?=[A-ZĐ]{2})")


class Extracted(NamedTuple):
    paragraphs: list[str]
    scanned: bool = False
    doubtful: bool = False


def extract(
    settings: Settings, file: IO[bytes], name: str, type: str, on_page: Callable[[int, int], None]
) -> Extracted:
    """Read a file of the detected `type`, or raise a `UserError` that says why it can't be."""
    file.seek(0)
    suffix = PurePath(name).suffix[1:].lower()
    if type == "docx":
        return _from_docx(settings, file, on_page)
    if type in _PAGED_TYPES:
        return _from_pages(settings, file, type, on_page)
    is_named_as_text = type in ("txt", "") and suffix in _TEXT_SUFFIXES
    is_text_without_suffix = type == "txt" and not suffix.isalpha()
    if is_named_as_text or is_text_without_suffix:
        return _from_text(file)
    if suffix not in (*_PAGED_TYPES, *_TEXT_SUFFIXES, "jpeg", "tiff", "zip"):
        raise UserError(OTHER_TYPE)
    is_web_page = b"<html" in file.read(4096).lower()  # legal databases save these as ".doc"
    raise UserError("pipeline.web_page" if is_web_page else "pipeline.damaged")


def _from_text(file: IO[bytes]) -> Extracted:
    """Read a plain text or Markdown file, converting old Vietnamese fonts to Unicode."""
    content = file.read(MAX_TEXT_MB << 20)
    if file.read(1):
        raise UserError("files.too_large", limit=MAX_TEXT_MB)
    try:
        passages = [Passage((Run(line),)) for line in decode(content).splitlines(keepends=True)]
    except Unreadable as error:
        if error.problem.key == "office.import.file_letters_lost":
            raise UserError("act_import.letters_lost") from error
        raise UserError("pipeline.damaged") from error
    converted = to_unicode(passages)
    lines = [converted[passage].text for passage in passages]
    if has_sure_stamp_in_text(lines):
        raise UserError(SECRET)
    return Extracted(paragraphs_of("".join(lines)), doubtful=has_stamp_in_text(lines))


def _from_docx(
    settings: Settings, file: IO[bytes], on_page: Callable[[int, int], None]
) -> Extracted:
    """Read a Word file directly, or by its rendered pages if that fails or it holds a scan."""
    word = apart(WordText | None, read_word, file.read(FILE_LIMIT + 1))
    if word is None:
        return _from_pages(settings, file, "docx", on_page)
    if word.stamped and not word.doubtful:
        raise UserError(SECRET)
    doubtful = word.doubtful
    if word.has_pictures:  # one may be a stamp, or the scanned act itself
        printed = _from_pages(settings, file, "docx", on_page)
        doubtful |= printed.doubtful
        if printed.scanned and _length(printed.paragraphs) > 2 * _length(word.paragraphs):
            return printed._replace(doubtful=doubtful)
    return Extracted(paragraphs_of("\n\n".join(word.paragraphs)), doubtful=doubtful)


def _from_pages(
    settings: Settings, file: IO[bytes], type: str, on_page: Callable[[int, int], None]
) -> Extracted:
    """Read a file page by page, with text recognition for scans.

    This uses the sandboxed reader of session papers, but keeps none of its pictures.
    """
    with_ocr = not parts.lacking(parts.OCR)
    pages = []
    scanned = doubtful = False
    with open_bench(settings) as bench, ExitStack() as stack:
        file.seek(0)
        with open(bench.source.fileno(), "wb", closefd=False) as copy:
            shutil.copyfileobj(file, copy)
        try:
            is_source, survey, _ = convert(bench, type, password="")
        except SecretWatermark as stamped:
            raise UserError(SECRET) from stamped
        numbers = range(1, survey.pages + 1)
        rendered = render_pages(bench, is_source, numbers, with_ocr, one_core=True)
        stack.callback(rendered.close)
        for number, page in enumerate(rendered, 1):
            if page.stamped and not page.doubtful:
                raise UserError(SECRET)
            if page.scanned and not with_ocr:
                raise UserError("act_import.no_ocr", command=parts.OCR.command)
            scanned |= page.scanned
            doubtful |= page.doubtful
            pages.append(read_page(number, page.paragraphs))
            on_page(number, survey.pages)
    headers = headers_of(pages)
    # A letterhead that each annex repeats looks like a header, so the first page keeps all.
    text = "\f".join(
        "\n\n".join(line for line in map(text_of, page) if index == 0 or line not in headers)
        for index, page in enumerate(pages)
    )
    return Extracted(paragraphs_of(_BROKEN_NUMBER.sub(r"\1", text)), scanned, doubtful)


def _length(paragraphs: list[str]) -> int:
    return sum(map(len, paragraphs))
