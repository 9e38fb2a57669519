"""Looks into an office file before LibreOffice gets it."""

from __future__ import annotations

import struct
from typing import IO
from zipfile import ZipFile

from hub.meeting.base import Refused

UNPACKED = 1024 << 20
UNPACKED_XML = 150 << 20  # a tree takes ten times the memory of its text
LONGEST_TEXT = 10 << 20
_FILE_PASS = 0x2F


def prepare(file: IO[bytes], type: str) -> bool:
    """Refuse what unpacks to too much, put a text file into UTF-8; say whether it is encrypted."""
    file.seek(0)
    if type == "txt":
        _recode(file)
    if type in ("doc", "xls"):
        return _is_encrypted_binary(file, type)
    if type in ("docx", "xlsx", "pptx", "odt", "ods", "odp"):
        return _check_package(file)
    return type == "ooxml"


def _check_package(file: IO[bytes]) -> bool:
    with ZipFile(file) as package:
        parts = package.infolist()
        texts = [part for part in parts if part.filename.endswith((".xml", ".rels"))]
        for counted, limit in ((texts, UNPACKED_XML), (parts, UNPACKED)):
            if sum(part.file_size for part in counted) > limit:
                raise Refused("pipeline.inflated", limit=limit >> 20)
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
    from office.kit.tables.formats.charsets import decode, unicode_text
    from office.kit.tables.problems import Unreadable

    content = file.read(LONGEST_TEXT + 1)
    if len(content) > LONGEST_TEXT:
        raise Refused("pipeline.inflated", limit=LONGEST_TEXT >> 20)
    try:
        text = decode(content)
    except Unreadable:  # lost letters spoil a table, but a reader can guess them
        text = unicode_text(content)
    file.seek(0)
    file.truncate()
    file.write(text.encode("utf-8-sig"))
