"""Detect a file's type from its content. Types are named by their usual extension."""

import codecs
import re
from pathlib import PurePath
from typing import IO
from zipfile import ZipFile

from office.kit.tabular.formats.package import Package
from office.kit.tabular.formats.signatures import COMPOUND, ZIP

_SIGNATURES = {
    "pdf": rb"(\xef\xbb\xbf)?\s{0,99}%PDF-",
    "rtf": rb"\{\\rtf",
    "png": rb"\x89PNG\r\n\x1a\n",
    "jpg": rb"\xff\xd8\xff",
    "gif": rb"GIF8[79]a",
    "tif": rb"II\*\x00|MM\x00\*",
    "webp": rb"RIFF.{4}WEBP",
    "heic": rb".{4}ftyp(hei[cx]|mif1)",
    "m4a": rb".{4}ftypM4A",
    "mp4": rb".{4}ftyp(iso|mp4|avc1|qt)",
    "mp3": rb"ID3[\x02-\x04]|\xff[\xfb\xf3\xf2]",
    "rar": rb"Rar!\x1a\x07",
    "7z": rb"7z\xbc\xaf\x27\x1c",
    "pmtiles": rb"PMTiles[\x00-\x09]",
    "odt": rb"PK.{28}mimetypeapplication/vnd.oasis.opendocument.text",
    "ods": rb"PK.{28}mimetypeapplication/vnd.oasis.opendocument.spreadsheet",
    "odp": rb"PK.{28}mimetypeapplication/vnd.oasis.opendocument.presentation",
}
_MEMBERS = {"docx": "word/document.xml", "xlsx": "xl/workbook.xml", "pptx": "ppt/presentation.xml"}
_WORD_PART = re.compile(r"word/[^/]+\.xml")  # Word Online writes "document2.xml"
_MAX_RELATIONSHIPS_BYTES = 1 << 16
_STREAMS = {"doc": "WordDocument", "xls": "Workbook", "ppt": "PowerPoint Document"}
_STREAMS["ooxml"] = "EncryptedPackage"  # encrypted DOCX, XLSX and PPTX look the same
_EXTENSION_ALIASES = {"jpeg": "jpg", "tiff": "tif", "heif": "heic", "csv": "txt", "mov": "mp4"}


def detect_type(content: IO[bytes]) -> str:
    """Return the type, or "" for executables, web pages, broken archives and anything unknown."""
    content.seek(0)
    head = content.read(4096)
    for name, signature in _SIGNATURES.items():
        if re.match(signature, head, re.DOTALL):
            return name
    try:
        if head.startswith(ZIP):
            return _package_type(content)
        return _compound_type(content) if head.startswith(COMPOUND) else _text_type(head)
    except Exception:  # the parsers raise many kinds of error on a broken file
        return ""


def with_extension(name: str, type: str) -> str:
    """Return a name whose extension matches the type, since a PC opens files by extension."""
    suffix = PurePath(name).suffix[1:].lower()
    if type == "ooxml":
        return name if suffix in _MEMBERS else f"{name}.docx"
    return name if _EXTENSION_ALIASES.get(suffix, suffix) == type else f"{name}.{type or 'bin'}"


def _package_type(content: IO[bytes]) -> str:
    with ZipFile(content) as package:
        members = set(package.namelist())
        usual = next((name for name, member in _MEMBERS.items() if member in members), "")
        if usual or "_rels/.rels" not in members:  # nothing is unpacked
            return usual or "zip"
        is_small = package.getinfo("_rels/.rels").file_size < _MAX_RELATIONSHIPS_BYTES
        return "docx" if is_small and _WORD_PART.fullmatch(Package(package).main_part()) else "zip"


def _compound_type(content: IO[bytes]) -> str:
    from olefile import OleFileIO

    content.seek(0)
    with OleFileIO(content) as compound:
        return next((name for name, stream in _STREAMS.items() if compound.exists(stream)), "")


def _text_type(head: bytes) -> str:
    """Return `txt`, or "" if a file's beginning is empty, is markup or has control characters."""
    is_utf16 = head.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    text = head.decode("utf-16" if is_utf16 else "utf-8-sig", errors="replace")
    return "" if re.search(r"\A\s*(<|\Z)|[\x00-\x08\x0e-\x19]", text) else "txt"
