"""Finds what a Word file holds that an official paper has no place for."""

import re
from collections.abc import Iterator
from copy import deepcopy
from xml.etree.ElementTree import Element, SubElement

from office.kit.tabular.formats.markup import child
from office.kit.word_text import gaps

_NOTHING = {"auto", "000000", "ffffff", "none", "0", "false", ""}
# By the end of the key that names it: a path, and the attribute that must say something, if any.
_SIGNS = {
    "footnotes": (("footnoteReference", ""), ("endnoteReference", "")),
    "comments": (("commentReference", ""),),
    "drawings": tuple((tag, "") for tag in ("wsp", "chart", "relIds", "pict", "object")),
    "formulas": (("oMath", ""),),
    "links": (("hyperlink", ""),),
    "nested": (("tc/tbl", ""), ("tc//blip", "")),
    "colours": (("r/rPr/color", "val"), ("r/rPr/highlight", "val"), ("shd", "fill")),
    "struck": (("r/rPr/strike", "val"), ("r/rPr/dstrike", "val"), ("r/rPr/vanish", "val")),
    "cropped": (("xfrm", "rot"),),
}
_TRACKED = re.compile(rb"<(?:\w+:)?(?:ins|del|moveFrom|moveTo|cellIns|cellDel)\s")
_SWITCHES = {"struck"}  # on without a value
# Text boxes that hold a draft's label, its letterhead or its signature.
_FORM_BOX = re.compile(r"\W*($|d\S+ th\S+o\b.{0,30}$|cộng h|nơi nhận|chủ tịch)", re.IGNORECASE)


def losses_in(element: Element) -> Iterator[str]:
    """Yield the kinds of loss in a paragraph or a table. What is deleted cannot be lost."""
    element = deepcopy(element)
    for parent in list(element.iter()):
        parent[:] = [entry for entry in parent if entry.tag not in ("del", "moveFrom")]
    tags = {entry.tag for entry in element.iter()}
    for kind, signs in _SIGNS.items():
        unsaid = "1" if kind in _SWITCHES else ""
        if any(
            not attribute or entry.get(attribute, unsaid).lower() not in _NOTHING
            for path, attribute in signs
            if path.rpartition("/")[2] in tags
            for entry in element.iterfind(f".//{path}")
        ):
            yield kind


def has_tracked_changes(document: bytes) -> bool:
    """Return whether a document's XML has tracked changes that nobody has accepted."""
    return bool(_TRACKED.search(document))


def mark_gaps(body: Element) -> None:
    """Add a `gap` element to each run with content that plain text cannot hold.

    Its text is a note that says what is missing, such as a footnote or an equation.
    """
    in_cells = set(body.iterfind(".//tc//r"))
    for run in list(body.iter("r")):
        if note := _gap(run, run in in_cells):
            SubElement(run, "gap").text = note


def _gap(run: Element, in_cell: bool) -> str:
    """Return the note for a run's footnote, object, text box or lost picture, or "" for none."""
    tags = {entry.tag for entry in run.iter()}
    if tags & {"footnoteReference", "endnoteReference"}:
        return gaps.FOOTNOTE
    if tags & {"object", "relIds"}:
        program = child(run, ".//OLEObject").get("ProgID", "")
        return gaps.EQUATION if program.startswith("Equation") else gaps.OBJECT
    if "txbxContent" in tags:
        boxes = (box.iter("t") for box in run.iter("txbxContent"))  # a group has several
        texts = ("".join(entry.text or "" for entry in box) for box in boxes)
        return "" if all(map(_FORM_BOX.match, texts)) else gaps.TEXT_BOX
    if tags & {"blip", "chart", "imagedata"} and (in_cell or "drawing" not in tags):
        return gaps.PICTURE
    return ""
