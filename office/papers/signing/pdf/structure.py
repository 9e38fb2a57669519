"""Finds pages, widgets and signature values among the objects of a PDF."""

import re
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from typing import Any

MAX_OBJECTS = 50_000
_HEX_STRING = re.compile(rb"<[^<>]*>")


def first_revision(reader: Any) -> int:
    """Return the number of the first revision that is a whole document.

    A linearized file, as Acrobat saves one, starts with two cross-reference sections. pyHanko
    counts them as two revisions, and the first of those lacks the catalogue and the first page.
    """
    if reader.total_revisions < 2:
        return 0
    rest, front = map(reader.xrefs.get_xref_container_info, (0, 1))
    return int(front.start_location < rest.start_location)


def pages_in(node: Any) -> Iterator[Any]:
    if "/Kids" not in node:
        yield node
        return
    for kid in node["/Kids"]:
        yield from pages_in(kid.get_object())


def page_count(pdf: Any) -> int:
    return sum(1 for _ in pages_in(pdf.root["/Pages"]))


def page_area(page: Any) -> float:
    return area_of(page, "/MediaBox") or page_area(page["/Parent"])


def area_of(owner: Any, key: str) -> float:
    """Return the area of the rectangle under this key, or 0 if there is none."""
    if key not in owner:
        return 0
    left, bottom, right, top = _box(owner, key)
    return (right - left) * (top - bottom)


def overlaps(first: Any, second: Any) -> bool:
    if not (area_of(first, "/Rect") and area_of(second, "/Rect")):
        return False
    left, bottom, right, top = zip(_box(first, "/Rect"), _box(second, "/Rect"), strict=True)
    return max(left) < min(right) and max(bottom) < min(top)


def _box(owner: Any, key: str) -> tuple[float, float, float, float]:
    """Return left, bottom, right and top. A file may give any two opposite corners."""
    x1, y1, x2, y2 = (float(entry.get_object()) for entry in owner[key])
    return min(x1, x2), min(y1, y2), max(x1, x2), max(y1, y2)


def annotations_of(page: Any) -> list[Any]:
    return _dictionaries(page, "/Annots")


def widgets_of(field: Any) -> list[Any]:
    """Return a field and its children, since either may be the widget."""
    return [field, *_dictionaries(field, "/Kids")]


def is_time_stamp(value: Any) -> bool:
    """Return whether a signature's value is a time stamp. Some programs give it no such type."""
    kinds = entry_of(value, "/Type"), entry_of(value, "/SubFilter")
    return "/DocTimeStamp" in kinds or "/ETSI.RFC3161" in kinds


def fits_file(value: Any, pdf: bytes) -> bool:
    """Whether a signature still lies in the gap of its byte range. Saving anew moves it."""
    match entry_of(value, "/ByteRange"):
        case [int(), int(gap), int(resume), int(length)]:
            return resume + length <= len(pdf) and bool(_HEX_STRING.fullmatch(pdf, gap, resume))
    return False


def has_unlisted_signature(reader: Any, pdf: bytes) -> bool:
    """Look for a signature outside the form, which tools that compress or merge files drop."""
    with suppress(Exception):  # a malformed annotation is no sign of a signature
        widgets = (
            annotation
            for page in pages_in(reader.root["/Pages"])
            for annotation in annotations_of(page)
        )
        if any(_is_signed(widget) or _is_signed(entry_of(widget, "/Parent")) for widget in widgets):
            return True
    # These bytes alone prove nothing: they may belong to an attached file.
    if b"/ByteRange" not in pdf:
        return False
    revisions = map(reader.get_historical_resolver, reversed(range(reader.total_revisions)))
    objects = ((entry, ref) for entry in revisions for ref in entry.explicit_refs_in_revision())
    for revision, ref in islice(objects, MAX_OBJECTS):
        with suppress(Exception):  # as above
            if _is_signed(revision(ref)) or _is_signature(revision(ref)):
                return True
    return False


def _is_signed(field: Any) -> bool:
    return _is_signature(entry_of(field, "/V"))


def _is_signature(value: Any) -> bool:
    """Return whether an object is a signature, and not a time stamp or a grant of usage rights."""
    if entry_of(value, "/ByteRange") is None or is_time_stamp(value):
        return False
    # Acrobat signs the usage rights of a form that no person has signed.
    return all(
        dictionary.get("/TransformMethod") != "/UR3"
        for dictionary in _dictionaries(value, "/Reference")
    )


def entry_of(owner: Any, key: str) -> Any:
    """Return a dictionary's value, or None. Unlike `get`, this follows a reference."""
    return owner[key] if isinstance(owner, dict) and key in owner else None


def _dictionaries(owner: Any, key: str) -> list[Any]:
    """Return the dictionaries in the array under this key, and skip anything else."""
    array = entry_of(owner, key)
    items: list[Any] = [entry.get_object() for entry in array] if isinstance(array, list) else []
    return [item for item in items if isinstance(item, dict)]
