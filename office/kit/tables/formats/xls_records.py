"""What xlrd does not tell of an old workbook: its formulas, pictures and password."""

from __future__ import annotations

import struct
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from office.kit.tables.problems import Unreadable

if TYPE_CHECKING:
    from collections.abc import Iterator

_FORMULA, _PASSWORD, _SHEET, _DRAWING = 0x06, 0x2F, 0x85, 0xEC
_BLANKS = {0x201, 0xBE}
_UNKNOWN = b"\xff\x7f"
_HEAD = struct.Struct("<HH")


@dataclass
class Survey:
    """`stream` has empty cells made unknown records, for xlrd to skip; all counts are from 0."""

    stream: bytearray
    formulas: set[tuple[int, int, int]] = field(default_factory=set)  # sheet, row, column
    has_pictures: bool = False


def survey(stream: bytes) -> Survey:
    found, starts, sheet = Survey(bytearray(stream)), dict[int, int](), 0
    for at, kind in _records(stream):
        sheet = starts.get(at, sheet)
        if kind in _BLANKS:
            found.stream[at : at + 2] = _UNKNOWN
        elif kind == _FORMULA:
            row, column = struct.unpack_from("<HH", stream, at + _HEAD.size)
            found.formulas.add((sheet, row, column))
        elif kind == _SHEET:
            start, is_chart_or_macro = struct.unpack_from("<IxB", stream, at + _HEAD.size)
            if not is_chart_or_macro:
                starts[start] = len(starts)
        elif kind == _DRAWING:
            found.has_pictures = True
        elif kind == _PASSWORD:
            raise Unreadable("office.import.file_password")
    return found


def _records(stream: bytes) -> Iterator[tuple[int, int]]:
    at = 0
    while at + _HEAD.size <= len(stream):
        kind, length = _HEAD.unpack_from(stream, at)
        yield at, kind
        at += _HEAD.size + length
