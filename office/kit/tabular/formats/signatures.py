"""Recognises unsupported formats by their first bytes, for a specific error message."""

import re

from office.kit.tabular.formats.charsets import decode_start
from office.kit.tabular.problems import Unreadable

ZIP = (b"PK\x03\x04", b"PK\x05\x06")
COMPOUND = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"

_BYTES = {
    "office.import.file_pdf": rb"\s{0,99}%PDF-",
    "office.import.file_rtf": rb"\{\\rtf",
    "office.import.file_archive": rb"Rar!\x1a|7z\xbc\xaf|\x1f\x8b|\xfd7zXZ",
    "office.import.file_picture": (
        rb"\x89PNG|\xff\xd8\xff|GIF8[79]a|II\*\x00|MM\x00\*|BM.{4}\x00{4}|RIFF.{4}WEBP"
        rb"|.{4}ftyp(hei[cx]|mif1|avif)"
    ),
    # 162 or 165 bytes with the owner's name twice, each time after its length.
    "office.import.file_lock": rb"([\x01-\x36])[^\x00].{52,53}\1\x00.{106,108}\Z",
    "office.import.file_shortcut": rb"L\x00{3}\x01\x14\x02\x00|\[InternetShortcut\]",
}
_TEXTS = {
    "office.import.file_web_page": (
        r"(?=<).*<(!doctype html|html|head|body|table|meta|div)[\s>]"
        r"|(mime-version|from):.*multipart/related"
    ),
    "office.import.file_picture": r"(?=<).*<svg\s",
    "office.import.file_xml": r"<\?xml",
}


def reject_unsupported(data: bytes) -> None:
    """Raise `Unreadable` if the file has a known unsupported format."""
    for key, signature in _BYTES.items():
        if re.match(signature, data, re.DOTALL):
            raise Unreadable(key)
    start = decode_start(data)
    for key, pattern in _TEXTS.items():
        if re.match(pattern, start, re.DOTALL | re.IGNORECASE):
            raise Unreadable(key)


def unsupported_package_error(main_part: str) -> Unreadable:
    if main_part.startswith("ppt/"):
        return Unreadable("office.import.file_slides")
    if main_part.startswith("xl/"):
        return Unreadable("office.import.file_xlsb")
    if main_part.endswith(".iwa"):
        return Unreadable("office.import.file_apple")
    return Unreadable("office.import.file_unknown" if main_part else "office.import.file_archive")
