"""Replaces the automatic fields and formulas of an OpenDocument file by their saved values."""

import re

from office.sessions.documents.rendering.cleaning.archive import (
    Archive,
    Element,
    attribute,
    qualified_name,
)
from office.sessions.documents.rendering.cleaning.excel import VOLATILE

_TEXT = "{urn:oasis:names:tc:opendocument:xmlns:text:1.0}"
_FIELDS = (
    *("date", "time", "file-name", "template-name", "author-name", "author-initials"),
    *("title", "subject", "keywords", "description", "initial-creator", "creator", "printed-by"),
    *(f"sender-{part}" for part in ("firstname", "lastname", "company", "position", "email")),
)
_NO_VALUE = re.compile(r"[0\W]*|<.*>")  # such as "00/00/0000", "???" or "<date>"


def clean_odf(archive: Archive, type: str) -> set[str]:
    """Freeze automatic fields and formulas.

    Return the kinds of content that LibreOffice silently drops.
    """
    # The header of a sheet has no saved values.
    parts = r"content\.xml" if type == "ods" else r"(content|styles)\.xml"
    for name, root in archive.trees(parts, rf"<text:(?:{'|'.join(_FIELDS)})[ >]"):
        if _freeze_fields(root):
            archive.changed[name] = root
    if type != "ods":
        return set()
    for name, root in archive.trees(parts, VOLATILE):
        _freeze_formulas(root)
        archive.changed[name] = root
    return {"changes"} if archive.contains(parts, "<office:change-info") else set()


def _freeze_fields(root: Element) -> bool:
    """Turn the automatic fields that have a value into plain text.

    Return whether there were any.
    """
    fields = root.iter(*(_TEXT + name for name in _FIELDS))
    saved = [field for field in fields if not _NO_VALUE.fullmatch(field.text or "")]
    for field in saved:
        field.tag = f"{_TEXT}span"
        field.attrib.clear()
    return bool(saved)


def _freeze_formulas(root: Element) -> None:
    for cell in root.iter("{*}table-cell"):
        has_value = len(cell) or any(key.endswith("value") for key in cell.attrib)
        if has_value and re.search(VOLATILE, attribute(cell, "formula")):
            del cell.attrib[qualified_name(cell, "formula")]
