"""The text of Word's paragraphs as it is printed, with all tracked changes accepted."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.kit.tables.formats.book import PLAIN, Font, Span
from office.kit.tables.formats.docx_numbering import Numbering
from office.kit.tables.formats.markup import child, is_on, is_true, setting

if TYPE_CHECKING:
    from collections.abc import Iterator
    from xml.etree.ElementTree import Element

# A fallback repeats, for older programs, what stands beside it.
_UNSEEN = {"del", "moveFrom", "Fallback"}
# Word takes TCVN3's "ư" for a soft hyphen.
_SIGNS = {"tab": " ", "br": "\n", "cr": "\n", "noBreakHyphen": "-", "softHyphen": "\xad"}
_TICKS = {"F0FC", "F0FD", "F0FE", "F050", "F052"}  # in Wingdings and Wingdings 2


def within(parent: Element, *tags: str) -> Iterator[Element]:
    """Yield the nearest elements of some kinds, through content controls, links and insertions."""
    for element in parent:
        if element.tag in tags:
            yield element
        elif element.tag not in _UNSEEN:
            yield from within(element, *tags)


def remove_deleted_cells(body: Element) -> None:
    """Remove the rows and cells whose deletion is tracked; their text need not be marked."""
    for parent in [one for one in body.iter() if one.tag in ("tbl", "tr", "sdtContent")]:
        parent[:] = [
            one
            for one in parent
            if one.find("trPr/del") is None and one.find("tcPr/cellDel") is None
        ]


def joins_next(paragraph: Element) -> bool:
    """Say whether the end of a paragraph was deleted."""
    return any(change.tag in _UNSEEN for change in child(paragraph, "pPr/rPr"))


def clear_prompts(body: Element) -> None:
    """Empty the content controls that still say "Click here to enter text"."""
    for control in body.iter("sdt"):
        if is_on(control, "sdtPr/showingPlcHdr"):
            for text in control.iter("t"):
                text.clear()


class Paragraphs:
    """Reads paragraphs; they must come in the document's order, to be numbered right."""

    def __init__(self, styles: Element, numbering: Element) -> None:
        self._styles = {style.get("styleId", ""): style for style in styles.findall("style")}
        self._font = _font(child(styles, "docDefaults/rPrDefault"), PLAIN)
        self._numbering = Numbering(numbering)
        defaults = (
            name
            for name, style in self._styles.items()
            if style.get("type") == "paragraph" and is_true(style.get("default"))
        )
        self._normal = next(defaults, "")

    def read(self, paragraph: Element) -> list[Span]:
        styles = self.styles_of(paragraph)
        font = self._font
        for style in styles:
            font = _font(style, font)
        spans = [span for run in self.shown_runs(paragraph) if (span := self._span(run, font))[0]]
        if not spans and joins_next(paragraph):
            return []
        label = self._label([*styles, paragraph])
        if not spans and self._is_hidden(child(paragraph, "pPr"), _hide(styles)):
            return []
        if label and spans:
            return [(f"{label} ", spans[0][1]), *spans]
        return [(label, _font(child(paragraph, "pPr"), font))] if label else spans

    def shown_runs(self, paragraph: Element) -> Iterator[Element]:
        """Yield the runs that are neither deleted nor hidden."""
        by_style = _hide(self.styles_of(paragraph))
        return (run for run in within(paragraph, "r") if not self._is_hidden(run, by_style))

    def _is_hidden(self, run: Element, by_paragraph: bool) -> bool:
        if (own := run.find("rPr")) is None:
            return by_paragraph
        return is_on(own, "vanish", by_paragraph or _hide(self._inherited(setting(own, "rStyle"))))

    def styles_of(self, paragraph: Element) -> list[Element]:
        """Return a paragraph's style after those it is based on."""
        return self._inherited(setting(paragraph, "pPr/pStyle", self._normal))

    def _inherited(self, name: str) -> list[Element]:
        """Return a style after those it is based on."""
        styles: dict[str, Element] = {}
        while name in self._styles and name not in styles:
            styles[name] = self._styles[name]
            name = setting(styles[name], "basedOn")
        return list(reversed(styles.values()))

    def _span(self, run: Element, font: Font) -> Span:
        for owner in (*self._inherited(setting(run, "rPr/rStyle")), run):
            font = _font(owner, font)
        return "".join(map(_letters, run)), font

    def _label(self, owners: list[Element]) -> str:
        name, depth = "", "0"
        for owner in owners:
            listed = child(owner, "pPr/numPr")
            name, depth = setting(listed, "numId", name), setting(listed, "ilvl", depth)
        return self._numbering.next_label(name, int(depth))


def _hide(styles: list[Element]) -> bool:
    """Say whether a style, given after those it is based on, hides its text."""
    hidden = False
    for style in styles:
        hidden = is_on(child(style, "rPr"), "vanish", hidden)
    return hidden


def _letters(element: Element) -> str:
    if element.tag == "sym":
        return "x" if element.get("char", "").upper() in _TICKS else ""
    return (element.text or "") if element.tag == "t" else _SIGNS.get(element.tag, "")


def _font(owner: Element, inherited: Font) -> Font:
    own = child(owner, "rPr")
    names = child(own, "rFonts")
    name = names.get("hAnsiTheme") or names.get("hAnsi") or names.get("ascii") or inherited.name
    struck = is_on(own, "strike", inherited.struck) or is_on(own, "dstrike")
    bold, italic = is_on(own, "b", inherited.bold), is_on(own, "i", inherited.italic)
    underlined = setting(own, "u", "single" if inherited.underlined else "none") != "none"
    return Font(name, struck, bold, italic, underlined)
