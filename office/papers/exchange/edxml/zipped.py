"""Unpacks an attachment that a vendor has zipped for transport without changing its name."""

import zlib
from pathlib import PurePosixPath
from typing import IO
from zipfile import ZIP_DEFLATED, ZIP_STORED, BadZipFile, ZipFile, ZipInfo

from office.papers.exchange.edxml.faults import CHUNK, BadPackage
from office.papers.exchange.edxml.messages import Attachment
from office.papers.exchange.edxml.payloads import Payload, Spool

RATIO, LONGEST_DIRECTORY = 100, 1 << 20
CONTAINERS = {".docx", ".docm", ".dotx", ".xlsx", ".xlsm", ".xlsb", ".pptx", ".ppsx", ".vsdx"}
CONTAINERS |= {".odt", ".ods", ".odp", ".odg", ".jar", ".apk", ".epub", ".xps", ".kmz", ".ofd"}
OFFICE_ENTRIES = {"[Content_Types].xml", "mimetype"}  # as in a DOCX that is named .doc
DAMAGED = (BadZipFile, zlib.error, EOFError, RuntimeError, ValueError, OverflowError)


class _Bounded:
    """Keeps ZipFile from loading a directory of a million entries."""

    def __init__(self, file: IO[bytes]) -> None:
        self.file, self.tell, self.seekable = file, file.tell, file.seekable

    def seek(self, offset: int, whence: int = 0, /) -> int:
        try:
            return self.file.seek(offset, whence)
        except OSError as wrong:  # a damaged offset is no fault of the disk
            raise BadZipFile from wrong

    def read(self, size: int = -1, /) -> bytes:
        if size > LONGEST_DIRECTORY:
            raise BadZipFile
        return self.file.read(size)


def unzip_attachment(attachment: Attachment, size: int, spool: Spool, room: int) -> Payload | None:
    """Return the single file inside a zipped attachment, or None if it needs no unpacking.

    It needs none if it is no ZIP, is named `.zip`, or has a format that is itself a ZIP, such as
    DOCX. `size` is its zipped size. Raise BadPackage if it is damaged, or would grow beyond `room`
    bytes or `RATIO` times its size.
    """
    suffix = _suffix(attachment.name)
    with attachment.open() as file:
        if suffix == ".zip" or file.read(4) != b"PK\x03\x04":
            return None
    try:
        with attachment.open() as file, ZipFile(_Bounded(file)) as archive:
            entry = _wrapped(archive, suffix)
            if entry and entry.file_size > min(room, RATIO * size):
                raise BadPackage("edxml.zip_bomb", name=attachment.name)
            return _extracted(archive, entry, spool.new()) if entry else None
    except DAMAGED as wrong:
        if suffix in CONTAINERS:
            return None
        raise BadPackage("edxml.bad_zip", name=attachment.name) from wrong


def _wrapped(archive: ZipFile, suffix: str) -> ZipInfo | None:
    """Return the one file that an archive wraps, or None if the archive is itself a document."""
    names = archive.namelist()
    if OFFICE_ENTRIES.intersection(names):
        return None
    if suffix in CONTAINERS and list(map(_suffix, names)) != [suffix]:
        return None
    # Python bounds the output of each step for these two methods only.
    if len(names) != 1 or archive.infolist()[0].compress_type not in (ZIP_STORED, ZIP_DEFLATED):
        raise BadZipFile
    return archive.infolist()[0]


def _extracted(archive: ZipFile, entry: ZipInfo, payload: Payload) -> Payload:
    with archive.open(entry) as inside:
        while chunk := inside.read(CHUNK):
            payload.write(chunk)
    payload.close()
    return payload


def _suffix(name: str) -> str:
    return PurePosixPath(name).suffix.lower()
