"""Detects the character set of a text file.

`charset_normalizer` garbles short Vietnamese texts and the old fonts (decision 30).
"""

import codecs
import re

from office.kit.old_fonts import decode_single_bytes
from office.kit.tabular.problems import Unreadable

_MARKS = {
    codecs.BOM_UTF32_LE: "utf-32",
    codecs.BOM_UTF32_BE: "utf-32",
    codecs.BOM_UTF16_LE: "utf-16",
    codecs.BOM_UTF16_BE: "utf-16",
}
_SAMPLE = 8192
_BINARY = re.compile(r"[\x00-\x06\x0e-\x12\x16-\x19]")
_LOST_LETTER = re.compile(r"[?\ufffd][^\W\d_]")
_ADDRESS = re.compile(r"(?:https?://|www\.)[^\s,;]+")
_ONLY_IN_UNICODE = re.compile(r"[\u1ea0-\u1ef9]")


def decode_start(data: bytes) -> str:
    return data[:_SAMPLE].decode(_unicode_form(data), "replace").lstrip()


def unicode_text(data: bytes) -> str:
    """Return UTF-8, -16 or -32, with or without a byte-order mark, or raise UnicodeDecodeError."""
    return data.decode(_unicode_form(data))


def decode(data: bytes) -> str:
    """Return a file's text. Bytes of legacy fonts are decoded as Windows-1252."""
    try:
        text = unicode_text(data)
    except UnicodeDecodeError as error:
        text = data.decode(_unicode_form(data), "replace")
        if len(_ONLY_IN_UNICODE.findall(text)) > text.count("\ufffd"):
            cut = error.end == len(error.object)
            key = "office.import.file_cut_off" if cut else "office.import.file_damaged"
            raise Unreadable(key) from error
        text = decode_single_bytes(data.removeprefix(codecs.BOM_UTF8))
    text = text.rstrip("\x00\x1a")
    if _BINARY.search(text):
        raise Unreadable("office.import.file_unknown")
    if _has_lost_letters(text):
        raise Unreadable("office.import.file_letters_lost")
    return text


def _unicode_form(data: bytes) -> str:
    for mark, form in _MARKS.items():
        if data.startswith(mark):
            return form
    sample = data[:_SAMPLE]
    even = sample[::2].count(0)
    odd = sample[1::2].count(0)
    if abs(even - odd) > len(sample) / 5:
        return "utf-16-be" if even > odd else "utf-16-le"
    return "utf-8-sig"


def _has_lost_letters(text: str) -> bool:
    """Return whether words have question marks, which Excel's CSV writes for missing letters."""
    lost = len(_LOST_LETTER.findall(_ADDRESS.sub("", text)))
    return lost > 1 and lost > len(_ONLY_IN_UNICODE.findall(text))
