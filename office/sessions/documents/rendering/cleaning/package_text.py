"""Removes comments, tracked changes and properties from a zipped office file that goes out.

A link is an entry of an Open XML `.rels` part, by which one part uses another.
"""

import posixpath
import re
from collections.abc import Iterator
from io import BytesIO
from urllib.parse import unquote
from zipfile import ZipFile

from office.sessions.documents.rendering.cleaning.archive import (
    Archive,
    Element,
    descendants,
    local_name,
    remove,
)
from office.sessions.documents.rendering.cleaning.docx import clean_docx

_LINKS = r"(.*/)?_rels/.*\.rels"
_REMARKS = re.compile(
    r".*/(comments\w*|commentAuthors|authors|people|person|threadedComment|notesSlide)"
)
_USED_BY_ID = re.compile(r".*/(image|hyperlink|oleObject|package|chart|diagramData)")
_NOTE_SHAPE = re.compile(rb"<(\w+:shape)\b(?:(?!</\1>).)*?ObjectType=.Note.*?</\1>", re.DOTALL)
_PROPERTIES = (
    *("creator", "lastModifiedBy", "initial-creator", "printed-by", "Manager", "Company"),
    *("title", "subject", "description", "keywords", "keyword", "category"),
)
_ODF_HIDES = (
    r"<office:(annotation|change-info)\b|:display=.(none|false)"
    r"|:visibility=.(collapse|filter|hidden)"
)
_ON = ("1", "true")


def without_hidden_text(content: bytes, type: str) -> bytes:
    """Return a file without comments, tracked changes, hidden text, speaker's notes or properties.

    Return the same bytes if it has none, or only properties.
    """
    with ZipFile(BytesIO(content)) as package:
        archive = Archive(package)
        used = _used_parts(archive)
        hides = type == "docx" and bool(clean_docx(archive))
        hides |= _unlink_remarks(archive)
        if not hides:
            return content
        remove_properties(archive)
        _unlink_unused(archive)
        _drop(archive, used - _used_parts(archive))
        return archive.repack()


def needs_printing(content: bytes, type: str) -> bool:
    """Return whether a file hides what only its PDF can do without, such as cells in a sum."""
    with ZipFile(BytesIO(content)) as package:
        archive = Archive(package)
        match type:
            case "docx":
                return False
            case "xlsx":
                sheets = archive.trees(r"xl/worksheets/[^/]+\.xml", " hidden=")
                return (
                    archive.contains(r"xl/workbook\.xml", r"state=.(hidden|veryHidden)")
                    or archive.contains(r"xl/revisions/.+\.xml", "<rcc|<rrc|<rcmt")
                    or any(_hides_cells(sheet) for _, sheet in sheets)
                )
            case "pptx":
                return archive.contains(r"ppt/slides/[^/]+\.xml", r" show=.(0|false)| hidden=.[1t]")
        bodies = archive.trees(r"content\.xml", "<presentation:notes")
        notes = (note for _, root in bodies for note in root.iter("{*}notes"))
        has_notes = any("".join(note.itertext()).strip() for note in notes)
        return has_notes or archive.contains(r"(content|styles)\.xml", _ODF_HIDES)


def _hides_cells(sheet: Element) -> bool:
    from openpyxl.utils import column_index_from_string

    hidden = (column for column in descendants(sheet, "col") if column.get("hidden") in _ON)
    spans = [range(int(column.get("min")), int(column.get("max")) + 1) for column in hidden]
    for row in descendants(sheet, "row"):
        column = 0
        for cell in row.iterfind("{*}c"):
            letters = cell.get("r", "").rstrip("0123456789")
            column = column_index_from_string(letters) if letters else column + 1
            if len(cell) and (row.get("hidden") in _ON or any(column in span for span in spans)):
                return True
    return False


def _unlink_remarks(archive: Archive) -> bool:
    """Remove the links to comments, their authors and speaker's notes. Return whether any was."""
    found = False
    for name, links in archive.trees(_LINKS):
        if remarks := [link for link in links if _REMARKS.fullmatch(link.get("Type", ""))]:
            remove(*remarks)
            archive.changed[name], found = links, True
    for name, slide in archive.trees(r"ppt/slides/[^/]+\.xml", ":commentRel"):
        remove(*[mark.getparent() for mark in slide.iter("{*}commentRel")])
        archive.changed[name] = slide
    for name in archive.names(r"xl/drawings/[^/]+\.vml"):  # often no well-formed XML
        archive.replaced[name] = _NOTE_SHAPE.sub(b"", archive.read(name))
    return found


def remove_properties(archive: Archive) -> None:
    for name, root in archive.trees(r"docProps/(core|app)\.xml|meta\.xml"):
        if filled := [one for one in root.iter() if local_name(one) in _PROPERTIES and one.text]:
            remove(*filled)
            archive.changed[name] = root


def _unlink_unused(archive: Archive) -> None:
    for name, part in list(archive.changed.items()):
        folder, file = posixpath.split(name)
        values = {value for element in part.iter("{*}*") for value in element.values()}
        for own, links in archive.trees(re.escape(f"{folder}/_rels/{file}.rels")):
            by_id = (link for link in links if _USED_BY_ID.fullmatch(link.get("Type", "")))
            remove(*[link for link in by_id if link.get("Id") not in values])
            archive.changed[own] = links


def _used_parts(archive: Archive) -> set[str]:
    """Return the parts that links lead to from the file's root, with their own lists of links."""
    lists = dict(archive.trees(_LINKS))
    used, waiting = set[str](), [""]
    while waiting:
        folder, file = posixpath.split(part := waiting.pop())
        if part not in used:
            own = posixpath.join(folder, "_rels", f"{file}.rels")
            used |= {part, own}
            waiting += _targets(folder, lists.get(own, ()))
    return used


def _targets(folder: str, links: Element) -> Iterator[str]:
    for link in links:
        path = posixpath.join("/", folder, unquote(link.get("Target", "")))
        yield posixpath.normpath(path).lstrip("/")


def _drop(archive: Archive, parts: set[str]) -> None:
    archive.dropped |= parts
    for name, types in archive.trees(r"\[Content_Types\]\.xml"):
        remove(*[entry for entry in types if entry.get("PartName", "")[1:] in parts])
        archive.changed[name] = types
