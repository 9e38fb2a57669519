"""Reads the ZIP container of a workbook or document, within size limits."""

import io
import posixpath
from collections.abc import Callable
from typing import NamedTuple
from xml.etree.ElementTree import Element
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile

from office.kit.tabular.formats.markup import parse
from office.kit.tabular.limits import CONTENT_LIMIT, INFLATED_LIMIT, MB, PARTS_LIMIT
from office.kit.tabular.problems import Unreadable

_END_OF_ZIP = b"PK\x05\x06"
_MAIN_PARTS = (
    "xl/workbook.xml",
    "xl/workbook.bin",
    "word/document.xml",
    "ppt/presentation.xml",
    "index/document.iwa",
)


class Link(NamedTuple):
    kind: str
    part: str


class Package:
    """A ZIP container whose parts are read within size limits.

    Only the parts that are read count towards the limits, so pictures cost nothing.
    """

    def __init__(self, data: bytes | ZipFile) -> None:
        if not isinstance(data, ZipFile) and _END_OF_ZIP not in data:
            raise Unreadable("office.import.file_cut_off")
        self._zip = data if isinstance(data, ZipFile) else ZipFile(io.BytesIO(data))
        parts = self._zip.infolist()
        if len(parts) > PARTS_LIMIT:
            raise Unreadable("office.import.file_too_many_parts", limit=PARTS_LIMIT)
        self._parts = {part.filename.replace("\\", "/").lower(): part for part in parts}
        self._inflated = self._content = 0

    def __contains__(self, name: str) -> bool:
        return name in self._parts

    def has_pictures(self) -> bool:
        return any("media/" in name or name.startswith("pictures/") for name in self._parts)

    def main_part(self) -> str:
        """Return the name of the part that holds the document; empty in a mere archive."""
        declared = (link.part for link in self.links("").values() if link.kind == "officeDocument")
        return next((name for name in (*declared, *_MAIN_PARTS) if name in self), "")

    def read(self, name: str) -> bytes:
        """Return a part's bytes. Raise `Unreadable` if it is encrypted or exceeds the limit."""
        part = self._parts[name]
        if part.flag_bits & 1:
            raise Unreadable("office.import.file_password")
        if part.compress_type not in {ZIP_STORED, ZIP_DEFLATED}:
            raise ValueError("no office program packs like this, and it cannot be bounded")
        self._inflated += part.file_size
        if self._inflated > INFLATED_LIMIT:
            raise Unreadable("office.import.file_inflated", limit=INFLATED_LIMIT // MB)
        with self._zip.open(part) as stream:
            # Without a size, a part that lies about its own would be inflated whole.
            return stream.read(part.file_size)

    def tree(self, name: str, trim: Callable[[bytes], bytes] = bytes) -> Element:
        """Return a part's XML, less what `trim` takes out before it is parsed."""
        xml = trim(self.read(name))
        self._content += len(xml)
        if self._content > CONTENT_LIMIT:
            raise Unreadable("office.import.file_too_much_content", limit=CONTENT_LIMIT // MB)
        return parse(xml)

    def links(self, name: str) -> dict[str, Link]:
        folder, file = posixpath.split(name)
        rels_path = posixpath.join(folder, "_rels", f"{file}.rels")
        links = {}
        for link in self.tree(rels_path) if rels_path in self else ():
            target = posixpath.normpath(posixpath.join(folder, link.get("Target", "")))
            kind = posixpath.basename(link.get("Type", ""))
            links[link.get("Id", "")] = Link(kind, target.lstrip("/").lower())
        return links

    def linked(self, name: str, kind: str) -> Element:
        """Return the XML of a part's styles, numbering or the like; empty if it has none."""
        for link in self.links(name).values():
            if link.kind == kind and link.part in self:
                return self.tree(link.part)
        return Element("")
