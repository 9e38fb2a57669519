"""Accepts the tracked changes of a DOCX, and removes its comments and hidden text.

LibreOffice can't be left to do it: it ignores deleted cells, and these marks in grouped shapes.
"""

from office.sessions.documents.rendering.cleaning.archive import (
    Archive,
    Element,
    attribute,
    descendants,
    local_name,
    qualified_name,
    remove,
    replace,
    switch,
)
from office.sessions.documents.rendering.cleaning.word_fields import freeze_docx_fields

_TEXT_PARTS = r"(?i)word/(?!styles|numbering|settings|webSettings|fontTable|comments)[^/]+\.xml"
_REVISIONS = (
    *("ins", "del", "moveFrom", "moveTo", "cellIns", "cellDel", "cellMerge", "numberingChange"),
    *(f"move{way}Range{end}" for way in ("From", "To") for end in ("Start", "End")),
    *(f"{owner}Change" for owner in ("rPr", "pPr", "sectPr", "tblPr", "tblPrEx", "trPr", "tcPr")),
    "tblGridChange",
)
_COMMENTS = ("commentReference", "commentRangeStart", "commentRangeEnd")
_MARKS = (*_REVISIONS, *_COMMENTS, "vanish", "hidden", "sdt", "fldChar", "fldSimple")
_NEEDS_CLEANING = rf":(?:(?:{'|'.join(_MARKS)})\b|docPr [^<>]*hidden=)"
_OBJECTS = ("drawing", "pict", "object", "sym", "footnoteReference", "endnoteReference")
_STYLE_DEPTH = 50  # styles may inherit in a circle


def clean_docx(archive: Archive) -> set[str]:
    styles, removed = HiddenStyles(archive), set[str]()
    for name, root in archive.trees(_TEXT_PARTS, "" if styles.exist else _NEEDS_CLEANING):
        result = {
            "comments": _remove_comments(root),
            "changes": _accept_changes(root),
            "hidden_text": remove_hidden(root, styles),
        }
        removed.update(kind for kind in result if result[kind])
        if freeze_docx_fields(root) or any(result.values()):
            archive.changed[name] = root
    # The main part may have any name: Word Online writes "document2.xml".
    for root in [root for root in archive.changed.values() if local_name(root) == "document"]:
        if removed:
            _remove_unused_notes(archive, root, "footnote")
            _remove_unused_notes(archive, root, "endnote")
    return removed


def _remove_comments(root: Element) -> bool:
    remove(*(marks := descendants(root, *_COMMENTS)))
    return bool(marks)


def _accept_changes(root: Element) -> bool:
    marks, joined = descendants(root, *_REVISIONS), []
    for mark in marks:
        parent = mark.getparent()
        match local_name(mark), local_name(parent):
            case ("del", "trPr") | ("cellDel", "tcPr"):
                _remove_from_table(parent.getparent())
            case "del" | "moveFrom", "rPr" if local_name(parent.getparent()) == "pPr":
                joined.append(parent.getparent().getparent())
            case "ins" | "moveTo", _:
                replace(mark, *mark)
        remove(mark)
    for paragraph in joined:
        _join_with_next(paragraph)
    return bool(marks)


def _remove_from_table(element: Element) -> None:
    """Remove a cell or a row, and then a row or a table that has none left."""
    if local_name(element) not in ("tc", "tr"):  # the mark is among former properties
        return
    owner = next(element.iterancestors("{*}tr", "{*}tbl"), None)
    remove(element)
    if owner is not None and not descendants(owner, "tc"):
        _remove_from_table(owner)
        remove(owner)


def _join_with_next(paragraph: Element) -> None:
    """Merge a paragraph whose end mark was deleted into the next one."""
    following = _next_block(paragraph)
    if following is not None and local_name(following) == "p":
        start = len(following.findall("{*}pPr"))
        following[start:start] = [child for child in paragraph if local_name(child) != "pPr"]
        remove(paragraph)
    elif not _has_content(paragraph):  # a cell needs a last paragraph, but not its number
        remove(*paragraph.findall("{*}pPr"))


def _next_block(element: Element) -> Element:
    for sibling in element.itersiblings("{*}p", "{*}tbl", "{*}sdt", "{*}customXml"):
        if (block := next(sibling.iter("{*}p", "{*}tbl"), None)) is not None:
            return block
    parent = element.getparent()
    is_wrapped = parent is not None and local_name(parent) in ("sdtContent", "sdt", "customXml")
    return _next_block(parent) if is_wrapped else None


def _has_content(element: Element) -> bool:
    has_text = any((text.text or "").strip() for text in element.iter("{*}t"))
    return has_text or bool(descendants(element, *_OBJECTS))


class HiddenStyles:
    def __init__(self, archive: Archive) -> None:
        roots = [root for _, root in archive.trees(r"(?i)word/styles\d*\.xml", "vanish")]
        styles = [style for root in roots for style in descendants(root, "style")]
        self._styles = {attribute(style, "styleId"): style for style in styles}
        self._hidden = set(filter(self._hides, self._styles))
        self.exist = bool(self._hidden)

    def hide(self, owner: Element) -> bool:
        """Return whether a run is hidden or, given a paragraph's properties, its end mark."""
        if (vanishes := switch(owner.find("{*}rPr/{*}vanish"))) is not None or not self.exist:
            return bool(vanishes)
        used = [owner.find("{*}rPr/{*}rStyle")]
        for tag, path in (("{*}p", "{*}pPr/{*}pStyle"), ("{*}tbl", "{*}tblPr/{*}tblStyle")):
            used.append(next(owner.iterancestors(tag), owner).find(path))
        return any(attribute(style, "val") in self._hidden for style in used)

    def _hides(self, name: str) -> bool:
        """Return whether a style hides its text, by itself or through a style that it
        is based on.
        """
        for _ in range(_STYLE_DEPTH):
            if (style := self._styles.get(name)) is None:
                break
            if (hidden := switch(style.find("{*}rPr/{*}vanish"))) is not None:
                return hidden
            name = attribute(style.find("{*}basedOn"), "val")
        return False


def remove_hidden(root: Element, styles: HiddenStyles) -> bool:
    """Remove a part's hidden runs, rows and shapes; say whether they held anything."""
    shapes = [entry for entry in root.iter("{*}docPr") if entry.get("hidden") in ("1", "true")]
    drawings = [shape.getparent().getparent() for shape in shapes]
    found = any(list(drawing.iter("{*}t", "{*}blip", "{*}chart")) for drawing in drawings)
    remove(*drawings)
    if not styles.exist and not descendants(root, "vanish", "hidden"):
        return found
    rows = [row for row in descendants(root, "tr") if _is_hidden_row(row, styles)]
    for row in rows:
        _remove_from_table(row)
    runs = [run for run in root.iter("{*}r") if styles.hide(run) and _has_content(run)]
    for run in runs:
        remove(
            *(entry for entry in run if local_name(entry) not in ("rPr", "fldChar", "instrText"))
        )
    for paragraph, run in {next(run.iterancestors("{*}p"), root): run for run in runs}.items():
        # With a hidden space, a hidden paragraph takes no line and still counts in its list.
        if not _has_content(paragraph):
            run.append(space := run.makeelement(qualified_name(run, "t")))
            space.text = "\N{NO-BREAK SPACE}"
    return found or bool(rows or runs)


def _is_hidden_row(row: Element, styles: HiddenStyles) -> bool:
    """Return whether a table row, or all its paragraph marks, are hidden, and all its
    content too.
    """
    marks = (paragraph.find("{*}pPr") for paragraph in descendants(row, "p"))
    marked = switch(row.find("{*}trPr/{*}hidden"))
    if not marked and not all(mark is not None and styles.hide(mark) for mark in marks):
        return False
    runs = list(filter(_has_content, descendants(row, "r")))
    return bool(runs) and all(map(styles.hide, runs))


def _remove_unused_notes(archive: Archive, document: Element, kind: str) -> None:
    """Remove the footnotes or endnotes that nothing cites, and renumber the rest.

    LibreOffice finds a note by its position, so an unused one would take the next one's place.
    """
    references = descendants(document, f"{kind}Reference")
    for name, root in archive.trees(rf"(?i)word/{kind}s\d*\.xml"):
        notes = {
            attribute(note, "id"): note
            for note in descendants(root, kind)
            if attribute(note, "type", "normal") == "normal"
        }
        remove(*notes.values())
        for number, reference in enumerate(references, min(map(int, notes), default=1)):
            if (note := notes.get(attribute(reference, "id"))) is not None:
                root.append(note)
                note.set(qualified_name(note, "id"), str(number))
                reference.set(qualified_name(note, "id"), str(number))
        archive.changed[name] = root
