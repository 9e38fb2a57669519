"""Checks and cleans the copy of an office file before LibreOffice gets it."""

import re
import struct
from contextlib import suppress
from typing import IO, NamedTuple
from zipfile import ZipFile

from hub.errors import UserError
from office.sessions.documents.rendering.cleaning.archive import Archive
from office.sessions.documents.rendering.cleaning.docx import clean_docx
from office.sessions.documents.rendering.cleaning.excel import clean_xlsx, freeze_xls_formulas
from office.sessions.documents.rendering.cleaning.odf import clean_odf
from office.sessions.documents.rendering.cleaning.pptx import clean_pptx
from office.sessions.documents.rendering.cleaning.word_fields import (
    freeze_doc_fields,
    freeze_rtf_fields,
)

UNPACKED = 1024 << 20
UNPACKED_XML = 150 << 20  # a tree takes ten times the memory of its text
MAX_PARTS = 20_000
LONGEST_TEXT = 10 << 20
_FILE_PASS = 0x2F
_HIDDEN_TEXT = {"doc": rb"\x3c\x08[\x01\x81]", "rtf": rb"\\v1?\b"}  # sprmCFVanish, and \v
_OPEN_XML = {"docx": clean_docx, "xlsx": clean_xlsx, "pptx": clean_pptx}
_ZIPPED = (*_OPEN_XML, "odt", "ods", "odp")


class PreparedPackage(NamedTuple):
    type: str
    locked: bool = False
    may_hide_text: bool = False  # then LibreOffice looks for it, which takes time
    removed: tuple[str, ...] = ()  # kinds of content, such as "comments"


def prepare(file: IO[bytes], type: str) -> PreparedPackage:
    """Check an office file's size when unpacked, and clean it in place unless it is encrypted."""
    if type == "ooxml":  # once decrypted, it shows which of the three it is
        from office.kit.files.file_types import detect_type

        if (type := detect_type(file)) not in (*_OPEN_XML, "ooxml"):
            raise UserError("pipeline.damaged")
    file.seek(0)
    if type in ("doc", "xls"):
        locked = _is_encrypted_binary(file, type)
    else:
        locked = check_package(file) if type in _ZIPPED else type == "ooxml"
    if locked:
        return PreparedPackage(type, locked=True, may_hide_text=True)
    removed = tuple(sorted(_clean(file, type)))
    return PreparedPackage(type, may_hide_text=_may_hide_text(file, type), removed=removed)


def _may_hide_text(file: IO[bytes], type: str) -> bool:
    """Return whether the bytes of an ODT, DOC or RTF suggest hidden text. False for other types."""
    file.seek(0)
    if type == "odt":
        with ZipFile(file) as package:
            return Archive(package).contains(r"(content|styles)\.xml", ":display=.none")
    return type in _HIDDEN_TEXT and bool(re.search(_HIDDEN_TEXT[type], file.read()))


def _clean(file: IO[bytes], type: str) -> set[str]:
    file.seek(0)
    match type:
        case "txt":
            _recode(file)
        case "rtf":
            # LibreOffice does not know the mark of moved text, and would show it in both places.
            overwrite(file, re.sub(rb"\\mvf1?\b", rb"\\deleted", freeze_rtf_fields(file.read())))
        case "doc" | "xls":
            # LibreOffice opens containers that are too flawed for olefile to write to.
            with suppress(OSError, ValueError):
                (freeze_doc_fields if type == "doc" else freeze_xls_formulas)(file)
    return _clean_package(file, type) if type in _ZIPPED else set()


def _clean_package(file: IO[bytes], type: str) -> set[str]:
    with ZipFile(file) as package:
        archive = Archive(package)
        removed = _OPEN_XML[type](archive) if type in _OPEN_XML else clean_odf(archive, type)
        if archive.changed:
            overwrite(file, archive.repack())
    return removed


def check_package(file: IO[bytes]) -> bool:
    """Refuse a zipped file that has too many parts or unpacks to too much.

    Return whether it is encrypted.
    """
    with ZipFile(file) as package:
        parts = package.infolist()
        if len(parts) > MAX_PARTS:
            raise UserError("pipeline.too_many_parts", limit=MAX_PARTS)
        texts = [part for part in parts if part.filename.endswith((".xml", ".rels"))]
        for counted, limit in ((texts, UNPACKED_XML), (parts, UNPACKED)):
            if sum(part.file_size for part in counted) > limit:
                raise UserError("pipeline.inflated", limit=limit >> 20)
        if "META-INF/manifest.xml" not in package.namelist():
            return False
        with package.open("META-INF/manifest.xml") as manifest:
            return b"encryption-data" in manifest.read(1 << 20)


def _is_encrypted_binary(file: IO[bytes], type: str) -> bool:
    from olefile import OleFileIO

    with OleFileIO(file) as container:
        head = container.openstream("WordDocument" if type == "doc" else "Workbook").read(64)
    if type == "doc":
        return bool(head[11] & 1)
    second = 4 + struct.unpack_from("<H", head, 2)[0]
    return _FILE_PASS in head[second : second + 5 : 4]  # an empty record may stand before it


def _recode(file: IO[bytes]) -> None:
    from office.kit.tabular.formats.charsets import decode, unicode_text
    from office.kit.tabular.problems import Unreadable

    content = file.read(LONGEST_TEXT + 1)
    if len(content) > LONGEST_TEXT:
        raise UserError("pipeline.inflated", limit=LONGEST_TEXT >> 20)
    try:
        text = decode(content)
    except Unreadable:  # lost letters spoil a table, but a reader can guess them
        text = unicode_text(content)
    overwrite(file, text.encode("utf-8-sig"))


def overwrite(file: IO[bytes], content: bytes) -> None:
    file.seek(0)
    file.truncate()
    while content:  # an unbuffered file reports a full disk only at the next write
        content = content[file.write(content) :]
