"""Takes the empty rows out of a sheet's XML by searching its bytes, far quicker than parsing."""

from __future__ import annotations

import re

_SHEET_DATA = re.compile(rb"<(\w{1,20}:|)sheetData>")
_NUMBERED = re.compile(rb"[^>]*\sr=")


def without_empty_rows(xml: bytes) -> bytes:
    """Return a sheet without the rows that have neither value nor formula, if it can be done."""
    opened = _SHEET_DATA.search(xml)
    if opened is None:
        return xml
    prefix, at = opened[1], opened.end()
    end = xml.rfind(b"</%ssheetData>" % prefix)
    row_start, row_end = b"<%srow" % prefix, b"</%srow>" % prefix
    content = re.compile(rb"<%s(?:v[ >]|is[ >]|f)" % prefix)
    kept = [xml[:at]]
    while found := content.search(xml, at, end):
        start, stop = xml.rfind(row_start, at, found.start()), xml.find(row_end, found.end())
        if start < 0 or stop < 0:
            return xml
        # A row without a number is counted from the rows before it.
        start = start if _NUMBERED.match(xml, start) else at
        at = stop + len(row_end)
        kept.append(xml[start:at])
    return b"".join([*kept, xml[end:]]) if end >= at else xml
