"""Replaces formulas such as TODAY() in Excel's workbooks by the values that were saved.

Such a formula is volatile: it would give another value when the file is converted.
"""

import re
import struct
from collections.abc import Iterator
from typing import IO

from office.sessions.documents.rendering.cleaning.archive import (
    Archive,
    Element,
    descendants,
    remove,
)

VOLATILE = r"TODAY\(|NOW\(|CELL\(|INFO\(|RAND\(|RANDBETWEEN\(|today\(|now\("
# Calls of RAND, NOW, TODAY, INFO and CELL in an XLS formula.
_VOLATILE_TOKEN = re.compile(rb"[\x21\x41\x61][\x3f\x4a\xdd\xf4]\0|[\x22\x42\x62][\1\2]\x7d\0")
_FORMULA, _SHARED_FORMULA, _STRING, _NUMBER, _LABEL = 0x06, 0x4BC, 0x207, 0x203, 0x204
_END_OF_SHEET = 0x0A
_HEAD = struct.Struct("<HH")


def clean_xlsx(archive: Archive) -> set[str]:
    """Freeze an XLSX's volatile formulas.

    Return the kinds of content that LibreOffice silently drops.
    """
    names = [
        re.escape(name.get("name"))
        for _, book in archive.trees(r"xl/workbook\.xml", VOLATILE)
        for name in descendants(book, "definedName")
        if re.search(VOLATILE, name.text or "")
    ]
    pattern = "|".join([VOLATILE, *names])
    for name, sheet in archive.trees(r"xl/worksheets/[^/]+\.xml", pattern):
        _freeze_sheet(sheet, pattern)
        archive.changed[name] = sheet
    return {"changes"} if archive.contains(r"xl/revisions/.+\.xml", "<rcc|<rrc") else set()


def _freeze_sheet(sheet: Element, pattern: str) -> None:
    shared = set[str]()  # a formula that was filled down is written in its first cell only
    for formula in descendants(sheet, "f"):
        is_volatile = formula.get("si") in shared or re.search(pattern, formula.text or "")
        cell = formula.getparent()
        if is_volatile and (cell.findtext("{*}v") or cell.get("t") == "str"):
            shared.add(formula.get("si", ""))
            remove(formula)


def freeze_xls_formulas(file: IO[bytes]) -> None:
    """Overwrite formulas with constants of the same length, since sheets are found by offset."""
    from olefile import OleFileIO

    with OleFileIO(file) as container:
        if not _VOLATILE_TOKEN.search(saved := container.openstream("Workbook").read()):
            return
        stream = bytearray(saved)
        for start, end, kind, content in _constants(saved):
            if (size := end - start - _HEAD.size) <= 0xFFFF:
                stream[start:end] = _HEAD.pack(kind, size) + content.ljust(size, b"\0")
        container.write_stream("Workbook", bytes(stream))


def _constants(stream: bytes) -> Iterator[tuple[int, int, int, bytes]]:
    end, shared = 0, set[bytes]()
    while (start := end) < len(stream):
        kind, formula, end = _record(stream, start)
        if kind == _END_OF_SHEET:
            shared.clear()
        if kind != _FORMULA:
            continue
        cell, value, tokens = formula[:6], formula[6:14], formula[22:]
        kind, following, after = _record(stream, end)
        if kind == _SHARED_FORMULA and _VOLATILE_TOKEN.search(following, 10):
            shared.add(tokens)
            kind, following, after = _record(stream, after)
        if tokens not in shared and not _VOLATILE_TOKEN.search(tokens):
            continue
        if kind == _STRING:
            yield start, after, _LABEL, cell + following
        elif not value.endswith(b"\xff\xff"):
            yield start, end, _NUMBER, cell + value


def _record(stream: bytes, start: int) -> tuple[int, bytes, int]:
    body = start + _HEAD.size
    kind, size = _HEAD.unpack(stream[start:body].ljust(_HEAD.size, b"\0"))
    return kind, stream[body : body + size], body + size
