"""Parses a file into grids. The format is detected from the content, never from the name.

Each parser fills a *book*, whose texts are *spans*: stretches in one font. An *index* is a
superscript or subscript.
"""

import json
import re
import struct
import zlib
from pathlib import PureWindowsPath
from typing import Any
from xml.parsers.expat import ExpatError
from zipfile import BadZipFile

from office.kit.tabular.formats import signatures
from office.kit.tabular.formats.book import Book
from office.kit.tabular.formats.charsets import decode, decode_start
from office.kit.tabular.formats.docx import read_docx
from office.kit.tabular.formats.excel_xml import read_excel_xml
from office.kit.tabular.formats.grids import grids_of
from office.kit.tabular.formats.markup import parse
from office.kit.tabular.formats.ods import is_open_document, read_ods, read_ods_tree
from office.kit.tabular.formats.package import Package
from office.kit.tabular.formats.text import read_text
from office.kit.tabular.formats.xlsx import read_xlsx
from office.kit.tabular.grid import Grid
from office.kit.tabular.limits import FILE_LIMIT, MB
from office.kit.tabular.problems import Unreadable

# Exceptions that the parsers raise for a corrupt file.
DAMAGED = (
    BadZipFile,
    ExpatError,
    zlib.error,
    struct.error,
    ArithmeticError,
    EOFError,
    LookupError,
    OSError,
    RuntimeError,
    ValueError,
)
# Neither RTF's `{\rtf` nor a pasted "[Dự thảo] …" or "[1] …".
_JSON = re.compile(r'\{(?!\\)|\[\s*(?:[\[\]{"]|[-\d.]+\s*(?:,|\]\s*$)|$)')
_XML_WORKBOOK = re.compile(r"(<[?!][^>]*>\s*)*<((\w+:)?Workbook|(?P<ods>office:document))\s")


def is_json(data: bytes) -> bool:
    """Return whether a file is meant as JSON and small enough; all others are for `open_file`."""
    return len(data) <= FILE_LIMIT and bool(_JSON.match(decode_start(data)))


def parse_json(data: bytes) -> Any:
    """Return a JSON file's value, or raise ValueError or RecursionError."""
    value = json.loads(data)
    # Python's parser lets NaN and half a surrogate pair through, and neither can be stored.
    json.dumps(value, ensure_ascii=False, allow_nan=False).encode()
    return value


def open_file(data: bytes, name: str = "") -> tuple[Grid, ...]:
    """Return a file's sheets or raise `Unreadable`. An unnamed sheet is named after the file."""
    if len(data) > FILE_LIMIT:
        raise Unreadable("office.import.file_too_big", limit=FILE_LIMIT // MB)
    book = Book(PureWindowsPath(name).stem or "Bảng")
    try:
        _read(data, book)
    except DAMAGED as error:
        raise Unreadable("office.import.file_damaged") from error
    grids = grids_of(book)
    if any(grid.rows for grid in grids):
        return grids
    if book.has_pictures:
        raise Unreadable("office.import.file_only_picture")
    raise Unreadable("office.import.file_empty")


def _read(data: bytes, book: Book) -> None:
    if data.startswith(signatures.ZIP):
        _read_package(Package(data), book)
    elif data.startswith(signatures.COMPOUND):
        from office.kit.tabular.formats.xls import read_xls  # only this format needs libraries

        read_xls(data, book)
    elif root := _XML_WORKBOOK.match(decode_start(data)):
        read = read_ods_tree if root["ods"] else read_excel_xml
        read(parse(data.lstrip()), book)
    else:
        signatures.reject_unsupported(data)
        read_text(decode(data), book)


def _read_package(package: Package, book: Book) -> None:
    """Read a ZIP file as XLSX, DOCX or ODS, or raise `Unreadable`."""
    book.has_pictures = package.has_pictures()
    main = package.main_part()
    if main.startswith("xl/") and main.endswith(".xml"):
        read_xlsx(package, book)
    elif main.startswith("word/"):
        read_docx(package, book)
    elif is_open_document(package):
        read_ods(package, book)
    else:
        raise signatures.unsupported_package_error(main)
