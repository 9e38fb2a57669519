"""Converts a flat OpenDocument from TCVN3 and VNI to Unicode, and keeps its formatting."""

import re
from collections.abc import Iterator
from typing import IO, Any, NamedTuple

from lxml import etree

from office.kit.old_fonts import Passage, Run, to_unicode
from office.kit.old_fonts.encodings import encoding_of

Element = Any  # lxml has no types
_ODF = "{{urn:oasis:names:tc:opendocument:xmlns:{}:1.0}}".format
TEXT, STYLE, TABLE, DRAW = map(_ODF, ("text", "style", "table", "drawing"))
OFFICE, SHOW = _ODF("office"), _ODF("presentation")
FAMILIES = (f"{_ODF('xsl-fo-compatible')}font-family", f"{_ODF('svg-compatible')}font-family")
PARAGRAPHS = (f"{TEXT}p", f"{TEXT}h")
SPACES = (f"{TEXT}s", f"{TEXT}tab", f"{TEXT}line-break")
_NAMING = (f"{TEXT}style-name", f"{TABLE}style-name", f"{DRAW}style-name", f"{SHOW}style-name")
_WORD = re.compile(r"\S+")
_SYMBOLS = {0xF000 + code: code for code in range(0x20, 0x100)}  # old fonts may pose as symbols


class Fragment(NamedTuple):
    """A stretch of text.

    `place` is "text", "tail" or an attribute of its element, and empty for a space.
    """

    run: Run
    element: Element = None
    place: str = ""


def retype(source: IO[bytes], target: IO[bytes]) -> None:
    """Write a copy of a flat OpenDocument with its text in Unicode and its old fonts replaced."""
    source.seek(0)
    tree = etree.parse(source, etree.XMLParser(huge_tree=True, resolve_entities=False))
    fonts = Fonts(tree)
    texts = [[*_fragments(paragraph, fonts)] for paragraph in tree.iter(*PARAGRAPHS)]
    texts += _labels(tree)
    passages = [Passage(tuple(fragment.run for fragment in fragments)) for fragments in texts]
    converted = to_unicode(passages)
    for fragments, passage in zip(texts, passages, strict=True):
        _write(fragments, converted[passage].text)
    for cell in tree.iter(f"{TABLE}table-cell"):
        if cell.attrib.pop(f"{OFFICE}string-value", None) is not None:
            cell.attrib.pop(f"{TABLE}formula", None)  # it would bring the old text back
    _replace_fonts(tree)
    tree.write(target, encoding="UTF-8", xml_declaration=True)


class Fonts:
    def __init__(self, tree: Element) -> None:
        self._styles = {style.get(f"{STYLE}name"): style for style in tree.iter(f"{STYLE}style")}
        defaults = tree.iter(f"{STYLE}default-style")
        kinds = ("paragraph", "table-cell")
        default_fonts = (
            _font_in(style) for style in defaults if style.get(f"{STYLE}family") in kinds
        )
        self._default = next(filter(None, default_fonts), "")
        self._columns: dict[Element, list[str]] = {}

    def of(self, element: Element) -> str:
        for holder in (element, *element.iterancestors()):
            names = [name for key in _NAMING if (name := holder.get(key))]
            if not names and holder.tag == f"{TABLE}table-cell":
                names = self._column_style(holder)
            if font := next(filter(None, map(self._of_style, names)), ""):
                return font
        return self._default

    def _of_style(self, name: str) -> str:
        for _ in range(50):  # styles may inherit in a circle
            if (style := self._styles.get(name)) is None:
                break
            if font := _font_in(style):
                return font
            name = style.get(f"{STYLE}parent-style-name", "")
        return ""

    def _column_style(self, cell: Element) -> list[str]:
        table = next(cell.iterancestors(f"{TABLE}table"))
        if table not in self._columns:
            self._columns[table] = [
                column.get(f"{TABLE}default-cell-style-name", "")
                for column in table.iter(f"{TABLE}table-column")
                for _ in range(_repeats(column))
            ]
        number = sum(map(_repeats, cell.itersiblings(preceding=True)))
        return self._columns[table][number : number + 1]


def _repeats(element: Element) -> int:
    return int(element.get(f"{TABLE}number-columns-repeated", 1))


def _font_in(style: Element) -> str:
    for properties in style.iterchildren(f"{STYLE}text-properties"):
        name: str = properties.get(FAMILIES[0]) or properties.get(f"{STYLE}font-name", "")
        return re.sub(r"\d+$", "", name.strip("'"))  # a second face of one font is numbered
    return ""


def _fragments(element: Element, fonts: Fonts) -> Iterator[Fragment]:
    """Yield a paragraph's own text; that of its frames and notes has paragraphs of its own."""
    font = fonts.of(element)
    letters = _SYMBOLS if encoding_of(font) else {}
    if element.text:
        yield Fragment(Run(element.text.translate(letters), font), element, "text")
    for child in element:
        if child.tag in SPACES:
            yield Fragment(Run(" ", font))
        elif str(child.tag).startswith(TEXT) and child.tag != f"{TEXT}note":
            yield from _fragments(child, fonts)
        if child.tail:
            yield Fragment(Run(child.tail.translate(letters), font), child, "tail")


def _labels(tree: Element) -> Iterator[list[Fragment]]:
    for level in tree.iter(f"{TEXT}list-level-style-number", f"{TEXT}outline-level-style"):
        for key, value in level.items():
            if key.endswith(("}num-prefix", "}num-suffix", "}num-list-format")):
                yield [Fragment(Run(value), level, key)]


def _write(fragments: list[Fragment], text: str) -> None:
    """Write converted text back into its fragments.

    A changed word goes into the fragment where it begins, because one letter may lie in two.
    """
    raw_value = "".join(fragment.run.text for fragment in fragments)
    letters, old, new = list(raw_value), list(_WORD.finditer(raw_value)), _WORD.findall(text)
    if len(old) != len(new):  # a soft hyphen that stood alone is gone
        old = [word for word in old if word[0].strip("\xad")]
    for word, read in zip(old, new, strict=False):
        same_length = len(read) == len(word[0])
        letters[slice(*word.span())] = read if same_length else [read, *[""] * (len(word[0]) - 1)]
    start = 0
    for run, element, place in fragments:
        written, start = "".join(letters[start : start + len(run.text)]), start + len(run.text)
        if place in ("text", "tail"):
            setattr(element, place, written)
        elif place:
            element.set(place, written)


def _replace_fonts(tree: Element) -> None:
    for element in tree.iter(f"{STYLE}font-face", f"{STYLE}text-properties"):
        for key in FAMILIES:
            if encoding_of(name := element.get(key, "").strip("'")):
                element.set(key, _unicode_font_for(name.lower()))
                element.attrib.pop(f"{STYLE}font-charset", None)


def _unicode_font_for(font: str) -> str:
    if "cour" in font:
        return "'Courier New'"
    return "Arial" if re.search("arial|helve|avant|aptima|swiss", font) else "'Times New Roman'"
