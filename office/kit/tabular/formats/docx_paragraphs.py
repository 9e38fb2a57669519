"""The text of Word's paragraphs as it is printed, with all tracked changes accepted.

The font name `DECODED` marks text that is Unicode already, and must not be converted from an old
Vietnamese font.
"""

import re
from collections.abc import Iterator
from itertools import groupby
from xml.etree.ElementTree import Element

from office.kit.old_fonts.encodings import DECODED, encoding_of
from office.kit.tabular.formats.book import PLAIN, Font, Span
from office.kit.tabular.formats.docx_numbering import Numbering
from office.kit.tabular.formats.markup import child, integer, is_on, is_true, setting, twips
from office.kit.word_text import gaps
from office.kit.word_text.equations import linear
from office.kit.word_text.indices import LOWERED, RAISED, SHIFTS, shifted
from office.kit.word_text.symbols import decode, is_symbol_font

# A fallback duplicates its sibling for older programs.
IGNORED_TAGS = {"del", "moveFrom", "Fallback"}
MADE_TEXT = "made"  # our own element: text in Unicode, whatever the font of its run
# Word takes TCVN3's "ư" for a soft hyphen.
_SIGNS = {
    "tab": " ",
    "ptab": " ",
    "br": "\n",
    "cr": "\n",
    "noBreakHyphen": "-",
    "softHyphen": "\xad",
}
_TICKS = {**dict.fromkeys("✓✗☑☒√", "x"), "☐": ""}
_EQUATIONS = ("oMath", "oMathPara")
_FIGURE = re.compile(r"[-+]?\d{1,2} ?")
_CODE = re.compile(r"[\da-fA-F]{1,4}")
_LEAST_SHIFT = 4  # half points
_LONGEST_CHAIN = 20  # of styles; it is walked for every run


def find_nearest(parent: Element, *tags: str) -> Iterator[Element]:
    """Yield the nearest elements of some kinds, through content controls, links and insertions."""
    for element in parent:
        if element.tag in tags:
            yield element
        elif element.tag not in IGNORED_TAGS:
            yield from find_nearest(element, *tags)


def is_mark_deleted(paragraph: Element) -> bool:
    return any(change.tag in IGNORED_TAGS for change in child(paragraph, "pPr/rPr"))


def _is_bare_section_break(paragraph: Element) -> bool:
    """Return whether a paragraph only ends a section. It then takes no number of its list."""
    if paragraph.find("pPr/sectPr") is None:
        return False
    content = (element.tag for run in find_nearest(paragraph, "r") for element in run)
    return set(content) <= {"rPr", "t", "lastRenderedPageBreak"}


class Paragraphs:
    """Reads paragraphs; they must come in the document's order, to be numbered right."""

    def __init__(self, styles: Element, numbering: Element, *, as_values: bool) -> None:
        """Load the styles and lists.

        An import reads `as_values`: a tick is then "x", and indices are left to `text_cell`.
        """
        self._as_values = as_values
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
        spans = self._spans(paragraph, font)
        if not spans and (is_mark_deleted(paragraph) or _is_bare_section_break(paragraph)):
            return []
        label = self._label([*styles, paragraph])
        if not spans and self._is_hidden(child(paragraph, "pPr"), _styles_hide_text(styles)):
            return []
        if label and spans:
            typed = next((own for _, own in spans if own.name != DECODED), font)
            return [(f"{label} ", typed._replace(shift="")), *spans]
        return [(label, _font(child(paragraph, "pPr"), font))] if label else spans

    def shown_runs(self, paragraph: Element) -> Iterator[Element]:
        by_style = _styles_hide_text(self.styles_of(paragraph))
        runs = find_nearest(paragraph, "r", *_EQUATIONS)
        return (run for run in runs if not self._is_hidden(run, by_style))

    def _is_hidden(self, run: Element, by_paragraph: bool) -> bool:
        """Return whether a run is hidden text. `by_paragraph` is what it inherits."""
        if (properties := run.find("rPr")) is None:
            return by_paragraph
        return is_on(
            properties,
            "vanish",
            by_paragraph or _styles_hide_text(self._inherited(setting(properties, "rStyle"))),
        )

    def styles_of(self, paragraph: Element) -> list[Element]:
        """Return a paragraph's style chain, base style first."""
        return self._inherited(setting(paragraph, "pPr/pStyle", self._normal))

    def _inherited(self, name: str) -> list[Element]:
        styles: dict[str, Element] = {}
        while name in self._styles and name not in styles and len(styles) < _LONGEST_CHAIN:
            styles[name] = self._styles[name]
            name = setting(styles[name], "basedOn")
        return list(reversed(styles.values()))

    def _spans(self, paragraph: Element, font: Font) -> list[Span]:
        spans: list[Span] = []
        # Word cuts runs anywhere, also inside an index.
        for shift, runs in groupby(self.shown_runs(paragraph), self._shift):
            own = [span for run in runs for span in self._read_run(run, font) if span[0]]
            if shift and self._as_values:
                spans += [(text, look._replace(shift=shift)) for text, look in own]
            else:
                spans += _as_index(own, shift) if shift else own
        return spans

    def _read_run(self, run: Element, font: Font) -> list[Span]:
        """Return the spans of one run or equation. `font` is the one that it inherits."""
        if run.tag in _EQUATIONS:
            return [(linear(run), font._replace(name=DECODED))]
        for owner in self._owners(run):
            font = _font(owner, font)
        spans = [_span(element, font) for element in run if element.tag != "rPr"]
        ticks = _TICKS if self._as_values else {}
        return [
            (ticks.get(text, text) if own.name == DECODED else text, own) for text, own in spans
        ]

    def _owners(self, run: Element) -> list[Element]:
        return [*self._inherited(setting(child(run, "rPr"), "rStyle")), run]

    def _shift(self, run: Element) -> str:
        """Return RAISED or LOWERED for a run that is off the line, or else ""."""
        if run.find("gap") is not None:
            return ""
        align = ""
        for owner in self._owners(run):
            align = setting(child(owner, "rPr"), "vertAlign", align)
        return SHIFTS.get(align) or _manual_shift(run)

    def _label(self, owners: list[Element]) -> str:
        """Advance a paragraph's list and return its label, such as "1.", or "" if it is in none.

        `owners` are the paragraph's styles, base first, followed by the paragraph itself.
        """
        name = ""
        depth = 0
        for owner in owners:
            numbering = child(owner, "pPr/numPr")
            name = setting(numbering, "numId", name)
            depth = self._numbering.depth_of(name, owner.get("styleId"), depth)
            depth = integer(setting(numbering, "ilvl"), depth)
        return self._numbering.next_label(name, depth)


def _styles_hide_text(styles: list[Element]) -> bool:
    hidden = False
    for style in styles:
        hidden = is_on(child(style, "rPr"), "vanish", hidden)
    return hidden


def _manual_shift(run: Element) -> str:
    """Return RAISED or LOWERED for a figure that its position moves off the line, or else "".

    For words, a position is only layout.
    """
    position = setting(child(run, "rPr"), "position")
    if not position or not _FIGURE.fullmatch(run.findtext("t", "")):
        return ""
    half_points = integer(position) or twips(position) / 10
    if abs(half_points) < _LEAST_SHIFT:
        return ""
    return RAISED if half_points > 0 else LOWERED


def _as_index(spans: list[Span], shift: str) -> Iterator[Span]:
    for _, group in groupby(spans, lambda span: span[1].struck):
        texts, fonts = zip(*group, strict=True)
        text = "".join(texts)
        yield shifted(text, shift), fonts[0]._replace(name=DECODED) if text.isascii() else fonts[0]


def _span(element: Element, font: Font) -> Span:
    if element.tag in ("gap", MADE_TEXT):  # a gap notes something that is no text
        return element.text or "", font._replace(name=DECODED)
    if element.tag == "sym":
        if not (digits := _CODE.match(element.get("char", "F000"))):
            return gaps.SYMBOL, font._replace(name=DECODED)
        code, name = int(digits[0], 16), element.get("font", font.name)
        if encoding_of(name):
            return chr(code & 0xFF), font._replace(name=name)
        return decode(chr(code), name), font._replace(name=DECODED)
    if element.tag != "t":
        return _SIGNS.get(element.tag, ""), font
    if is_symbol_font(font.name):
        return decode(element.text or "", font.name), font._replace(name=DECODED)
    return element.text or "", font


def _font(owner: Element, inherited: Font) -> Font:
    """Return the font that a style or run sets. What it leaves unset is inherited."""
    properties = child(owner, "rPr")
    names = child(properties, "rFonts")
    name = names.get("hAnsiTheme") or names.get("hAnsi") or names.get("ascii") or inherited.name
    struck = is_on(properties, "strike", inherited.struck) or is_on(properties, "dstrike")
    bold = is_on(properties, "b", inherited.bold)
    italic = is_on(properties, "i", inherited.italic)
    underlined = setting(properties, "u", "single" if inherited.underlined else "none") != "none"
    caps = is_on(properties, "caps", inherited.caps)
    small_caps = is_on(properties, "smallCaps", inherited.small_caps)
    return Font(name, struck, bold, italic, underlined, caps=caps, small_caps=small_caps)
