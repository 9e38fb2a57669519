"""Replaces the automatic dates of a PPTX by the text that was saved."""

from office.sessions.documents.rendering.cleaning.archive import (
    Archive,
    Element,
    qualified_name,
    remove,
)

_AUTOMATIC = ("datetime", "file", "author")


def clean_pptx(archive: Archive) -> set[str]:
    """Freeze a PPTX's automatic fields.

    Return the kinds of content that LibreOffice silently drops.
    """
    for name, root in archive.trees(r"ppt/slide\w+/[^/]+\.xml", "|".join(_AUTOMATIC)):
        for field in [entry for entry in root.iter("{*}fld") if _needs_freezing(entry, name)]:
            field.tag = qualified_name(field, "r")
            field.attrib.clear()
            remove(*field.findall("{*}pPr"))
            archive.changed[name] = root
    return {"comments"} if archive.contains(r"ppt/comments/.+\.xml", r"[<:]cm\b") else set()


def _needs_freezing(field: Element, part: str) -> bool:
    """Return whether a field is an automatic date, file name or author with a saved value.

    A placeholder in a layout or master does not count.
    """
    value = field.findtext("{*}t", "")
    if not field.get("type", "").startswith(_AUTOMATIC) or not value or value.startswith("<"):
        return False  # LibreOffice saves "<date>" in place of a value
    # Nearly every layout has a placeholder for the date, which no slide shows.
    is_placeholder = next(field.iterancestors("{*}sp"), field).find(".//{*}ph") is not None
    return part.startswith("ppt/slides/") or not is_placeholder
