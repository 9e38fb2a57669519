"""Opens the OLE container of Office 97–2003, which also wraps newer encrypted files."""

from __future__ import annotations

import io
import struct

from olefile import OleFileIO

from office.kit.tables.problems import Unreadable

_OTHERS = {
    "EncryptedPackage": "office.import.file_password",
    "WordDocument": "office.import.file_old_doc",
    "PowerPoint Document": "office.import.file_slides",
}
_HEADER = 512


def workbook_stream(data: bytes) -> bytes:
    """Return the workbook stream, or raise `Unreadable` naming what the container holds."""
    if _is_cut_off(data):
        raise Unreadable("office.import.file_cut_off")
    with OleFileIO(io.BytesIO(data)) as container:
        for stream, key in _OTHERS.items():
            if container.exists(stream):
                raise Unreadable(key)
        stream = next(filter(container.exists, ("Workbook", "Book")), "")
        if not stream:
            raise Unreadable("office.import.file_unknown")
        if container.get_size(stream) > len(data):
            raise Unreadable("office.import.file_cut_off")
        return container.openstream(stream).read()


def _is_cut_off(data: bytes) -> bool:
    """Return whether the file ends before its directory, which most programs write last."""
    if len(data) < _HEADER:
        return True
    sector_bits, directory = struct.unpack_from("<H16xI", data, 30)
    return bool((directory + 2) << sector_bits > len(data))
