"""What the styles of an OpenDocument spreadsheet say of fonts and hidden sheets."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.kit.tables.formats.book import PLAIN, Font
from office.kit.tables.formats.markup import child

if TYPE_CHECKING:
    from xml.etree.ElementTree import Element


class Styles:
    def __init__(self, *roots: Element) -> None:
        self._styles = {style.get("name"): style for root in roots for style in root.iter("style")}
        self._families = {
            face.get("name", ""): face.get("font-family", "").strip("'\"")
            for root in roots
            for face in root.iter("font-face")
        }

    def font(self, name: str | None, around: Font = PLAIN) -> Font:
        """Return the font of a style; what the style leaves open is as in the text around."""
        if not name or name not in self._styles:
            return around
        style = self._styles[name]
        parent = self.font(style.get("parent-style-name"), around)
        own = child(style, "text-properties")
        face, line = own.get("font-name", ""), own.get("text-line-through-style")
        family = self._families.get(face) or face or own.get("font-family") or parent.name
        return Font(family, parent.struck if line is None else line != "none")

    def hides(self, table: Element) -> bool:
        style = self._styles.get(table.get("style-name", ""))
        return style is not None and child(style, "table-properties").get("display") == "false"
