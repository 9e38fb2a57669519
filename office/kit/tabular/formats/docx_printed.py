"""Rewrites a part of a Word file as it is printed, so that all its readers see the same.

A story is a container of paragraphs, such as the body, a table's cell or a text box.
"""

from itertools import pairwise
from xml.etree.ElementTree import Element, SubElement

from office.kit.tabular.formats.docx_fields import write_out_fields
from office.kit.tabular.formats.docx_grid import merge_near_borders
from office.kit.tabular.formats.docx_paragraphs import MADE_TEXT, find_nearest, is_mark_deleted
from office.kit.tabular.formats.markup import child, is_on
from office.kit.word_text import gaps

_STORIES = {"body", "tc", "txbxContent", "hdr", "ftr", "footnote", "endnote"}


def as_printed(part: Element) -> Element:
    """Rewrite a body, a header or a list of notes in place as Word prints it, and return it."""
    _clear_prompts(part)
    _remove_deleted_cells(part)
    for table in part.iter("tbl"):
        merge_near_borders(table)
    _note_embedded_files(part)
    _unwrap_letters(part)
    for story in [element for element in part.iter() if element.tag in _STORIES]:
        _join_paragraphs(story)
    write_out_fields(part)
    return part


def _clear_prompts(part: Element) -> None:
    """Empty the content controls that still say "Click here to enter text"."""
    for control in part.iter("sdt"):
        if is_on(control, "sdtPr/showingPlcHdr"):
            for text in control.iter("t"):
                text.clear()


def _remove_deleted_cells(part: Element) -> None:
    """Remove the rows and cells whose deletion is tracked; their text need not be marked."""
    holders = ("tbl", "tr", "sdtContent", "customXml")
    for parent in [element for element in part.iter() if element.tag in holders]:
        parent[:] = [
            element
            for element in parent
            if element.find("trPr/del") is None and element.find("tcPr/cellDel") is None
        ]


def _note_embedded_files(part: Element) -> None:
    """Put a note in the place of another file, whose text only Word merges in."""
    for element in [*part.iter("altChunk"), *part.iter("subDoc")]:
        element.tag = "p" if element.tag == "altChunk" else "ins"
        SubElement(SubElement(element, "r"), MADE_TEXT).text = gaps.OBJECT


def _unwrap_letters(part: Element) -> None:
    """Turn the text under a phonetic guide, and an emoji's fallback, into ordinary text."""
    for path, letters in (("ruby", "rubyBase//t"), ("AlternateContent", "Fallback/t")):
        for wrapper in part.findall(f".//r/{path}"):
            if text := "".join(entry.text or "" for entry in wrapper.iterfind(letters)):
                wrapper.clear()
                wrapper.tag, wrapper.text = "t", text


def _join_paragraphs(story: Element) -> None:
    """Move a drop cap, or the text before a deleted paragraph mark, into the next paragraph.

    The mark that remains holds the style and the place in a list (ECMA-376, 17.13.5.15).
    """
    blocks = [
        block
        for block in find_nearest(story, "p", "tbl")
        if block.tag == "p" or block.find(".//tc") is not None
    ]
    moved: list[Element] = []
    for block, following in pairwise([*blocks, story]):
        if following.tag == "p" and (is_mark_deleted(block) or _is_drop_cap(block)):
            moved += _content(block)
            block.clear()
            block.tag = "del"
        else:
            block[:0], moved = moved, []


def _content(paragraph: Element) -> list[Element]:
    if _is_drop_cap(paragraph):  # it is lowered, and yet no index
        for position in paragraph.iter("position"):
            position.clear()
    return [element for element in paragraph if element.tag != "pPr"]


def _is_drop_cap(paragraph: Element) -> bool:
    return child(paragraph, "pPr/framePr").get("dropCap") in ("drop", "margin")
