"""Writes out the Word fields that store no text: their value, or a note that it is missing.

A field is a code whose result Word computes, such as a number, a date or a checkbox.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from xml.etree.ElementTree import Element, SubElement

from office.kit.tabular.formats.docx_numbering import format_number
from office.kit.tabular.formats.docx_paragraphs import IGNORED_TAGS, MADE_TEXT
from office.kit.tabular.formats.markup import child, integer, is_on, setting
from office.kit.word_text import gaps

_COUNTERS = {"AUTONUM", "AUTONUMLGL", "AUTONUMOUT"}
# These always print something, which only Word can work out if it was not stored.
_COMPUTED = {
    *_COUNTERS,
    *("LISTNUM", "SEQ", "NOTEREF", "STYLEREF", "QUOTE", "INCLUDETEXT"),
    *("REF", "DATE", "TIME", "CREATEDATE", "SAVEDATE", "PRINTDATE", "="),
}
_UNPRINTED = {"SET", "ASK"}  # their stored text is the value of a bookmark
_SERIES = {"alphabetic": "a", "ALPHABETIC": "A", "roman": "i", "ROMAN": "I", "Roman": "I"}
_SYMBOL = re.compile(r'[\s\\]*SYMBOL\s+(\d{1,3})\s.*?\\f\s*"([^"]+)"', re.IGNORECASE)
_BUTTON = re.compile(r"\s*\w+BUTTON\s+\S+\s+(.+)", re.IGNORECASE)


@dataclass
class Field:
    """A Word field. `mark` is its first element, into which the value is put."""

    mark: Element
    style: str  # of its paragraph
    texts: list[Element]  # of its stored result
    instruction: str = ""
    has_result: bool = False  # which may be empty
    has_text: bool = False

    @property
    def name(self) -> str:
        instruction = self.instruction.strip().lstrip("\\")
        return re.split(r"[\s\\]|(?<==)", instruction, maxsplit=1)[0].upper()


def write_out_fields(part: Element) -> None:
    """Give each field that has no stored text its value or a note, in place."""
    fields = list(_fields(part))
    counters = {(field.name, field.style) for field in fields if field.name in _COUNTERS}
    count = 0
    for field in fields:
        count += field.name == "AUTONUM"
        if field.name == "EQ":
            _put(field, _text(gaps.EQUATION))
        elif field.name in _UNPRINTED:
            for text in field.texts:
                text.text = ""
        elif field.has_text:
            continue
        elif field.name == "AUTONUM" and len(counters) == 1:  # else headings may restart it
            _put(field, _text(_number(field.instruction, count)))
        elif (value := _value(field)) is not None:
            _put(field, value)


def _fields(part: Element) -> Iterator[Field]:
    """Yield the fields that are printed: not those within another's instruction."""
    opened: list[Field] = []
    for element, style in _walk(part, ""):
        kind = element.get("fldCharType")
        if element.tag == "fldSimple":
            has_text = any(entry.text or entry.tag == "sym" for entry in element.iterfind(".//r/*"))
            texts = list(element.iter("t"))
            yield Field(element, style, texts, element.get("instr", ""), len(element) > 0, has_text)
        elif kind == "begin":
            opened.append(Field(element, style, []))
        elif not opened:
            if element.tag == "instrText":  # some programs write it without its marks
                yield Field(element, style, [], element.text or "")
        elif kind == "end":
            ended = opened.pop()
            if not opened or opened[-1].has_result:
                yield ended
        elif kind == "separate":
            opened[-1].has_result = True
        elif element.tag == "instrText":
            opened[-1].instruction += element.text or ""
        else:
            opened[-1].texts.append(element)
            opened[-1].has_text |= element.tag == "sym" or bool((element.text or "").strip())


def _walk(parent: Element, style: str) -> Iterator[tuple[Element, str]]:
    for element in parent:
        if element.tag in ("fldSimple", "fldChar", "instrText", "t", "sym"):
            yield element, style
        if len(element) and element.tag not in IGNORED_TAGS and element.tag != "rPr":
            own = setting(element, "pPr/pStyle") if element.tag == "p" else style
            yield from _walk(element, own)


def _value(field: Field) -> Element | None:
    """Return what a field without stored text prints, a note if that is unknown, or None."""
    if (box := field.mark.find("ffData/checkBox")) is not None:
        return _text("☒" if is_on(box, "checked", is_on(box, "default")) else "☐")
    if (menu := field.mark.find("ffData/ddList")) is not None:
        return _choice(menu)
    if symbol := _SYMBOL.match(field.instruction):
        return Element("sym", char=f"{0xF000 + int(symbol[1]):X}", font=symbol[2])
    if field.name == "SYMBOL":
        return _text(gaps.SYMBOL)
    if button := _BUTTON.match(field.instruction):
        return _text(button[1].strip(), "t")
    is_hidden = field.name == "SEQ" and "\\h" in field.instruction
    is_missing = field.name in _COUNTERS or field.name == "LISTNUM" or not field.has_result
    return _text(gaps.FIELD) if field.name in _COMPUTED and is_missing and not is_hidden else None


def _choice(menu: Element) -> Element:
    entries = dict(enumerate(entry.get("val", "") for entry in menu.findall("listEntry")))
    chosen = integer(child(menu, "result").get("val") or setting(menu, "default"))
    if entries and chosen not in entries:
        return _text(gaps.FIELD)
    return _text(entries.get(chosen, ""), "t")


def _number(instruction: str, count: int) -> str:
    series = (_SERIES[word] for word in re.findall(r"\w+", instruction) if word in _SERIES)
    separator = re.search(r'\\s\s*"?([^\s"\\])', instruction)
    return format_number(count, next(series, "1")) + (separator[1] if separator else ".")


def _text(text: str, tag: str = MADE_TEXT) -> Element:
    element = Element(tag)
    element.text = text
    return element


def _put(field: Field, value: Element) -> None:
    if field.mark.tag == "fldSimple":
        SubElement(field.mark, "r").append(value)
    else:
        field.mark.clear()
        field.mark.tag, field.mark.text, field.mark.attrib = value.tag, value.text, value.attrib
