"""Reads and replaces the XML parts of a zipped office file."""

import io
import re
import shutil
from collections.abc import Iterator
from typing import Any
from zipfile import ZipFile, ZipInfo

Element = Any  # lxml has no types


class Archive:
    """A zipped office file.

    A part is parsed only if its bytes match a pattern, so ordinary files cost little.
    """

    def __init__(self, package: ZipFile) -> None:
        self._package = package
        self.changed: dict[str, Element] = {}
        self.replaced: dict[str, bytes] = {}  # parts that are no XML
        self.dropped: set[str] = set()

    def names(self, pattern: str) -> list[str]:
        return [name for name in self._package.namelist() if re.fullmatch(pattern, name)]

    def contains(self, names: str, pattern: str) -> bool:
        return any(self._matches(name, pattern) for name in self.names(names))

    def trees(self, names: str, pattern: str = "") -> Iterator[tuple[str, Element]]:
        """Yield the name and root of each matching part. Put an edited one into `changed`."""
        for name in self.names(names):
            if self._matches(name, pattern):
                yield name, self.changed[name] if name in self.changed else self._parse(name)

    def repack(self) -> bytes:
        from lxml import etree

        with ZipFile(content := io.BytesIO(), "w") as target:
            for name in dict.fromkeys(self._package.namelist()):
                if name in self.dropped:
                    continue
                if name in self.changed:
                    xml = etree.tostring(self.changed[name], encoding="UTF-8", xml_declaration=True)
                    target.writestr(name, xml)
                elif name in self.replaced:
                    target.writestr(name, self.replaced[name])
                else:
                    self._copy(name, target)
        return content.getvalue()

    def _matches(self, name: str, pattern: str) -> bool:
        return bool(re.search(pattern.encode(), self.read(name)))

    def read(self, name: str) -> bytes:
        with self._package.open(name) as part:
            # Without a size, a part that lies about its own would be inflated whole.
            return part.read(self._package.getinfo(name).file_size)

    def _parse(self, name: str) -> Element:
        from lxml import etree

        parser = etree.XMLParser(huge_tree=True, resolve_entities=False, remove_comments=True)
        return etree.fromstring(self.read(name), parser)

    def _copy(self, name: str, target: ZipFile) -> None:
        """Copy a part unchanged. It is compressed again only if that saves much space."""
        old, new = self._package.getinfo(name), ZipInfo(name)
        if old.file_size > 2 * old.compress_size + (1 << 20):  # else not worth the time
            new.compress_type = old.compress_type
        with self._package.open(old) as source, target.open(new, "w") as copy:
            shutil.copyfileobj(source, copy)


def qualified_name(element: Element, name: str) -> str:
    """Return a name in an element's namespace, which differs in strict Open XML."""
    return f"{element.tag.rpartition('}')[0]}}}{name}"


def local_name(element: Element) -> str:
    return str(element.tag).rpartition("}")[2]


def descendants(root: Element, *names: str) -> list[Element]:
    return list(root.iter(*(qualified_name(root, name) for name in names)))


def attribute(element: Element, name: str, default: str = "") -> str:
    """Return an attribute in the element's own namespace. The element may be None."""
    return default if element is None else str(element.get(qualified_name(element, name), default))


def switch(element: Element) -> bool | None:
    """Return an on/off property of Open XML, or None if it is not set."""
    return None if element is None else attribute(element, "val", "1") in ("1", "true", "on")


def remove(*elements: Element) -> None:
    for element in elements:
        if (parent := element.getparent()) is not None:
            parent.remove(element)


def replace(element: Element, *replacements: Element) -> None:
    for replacement in replacements:
        element.addprevious(replacement)
    remove(element)
