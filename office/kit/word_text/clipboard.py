"""Decodes the equations, symbols and old fonts in the HTML that Word puts on the clipboard."""

import re
from collections.abc import Iterator
from html import escape
from xml.etree.ElementTree import Element, SubElement

from lxml.html import HtmlElement, fragment_fromstring

from office.kit.old_fonts import Passage, Run, to_unicode
from office.kit.old_fonts.encodings import encoding_of
from office.kit.word_text import gaps
from office.kit.word_text.equations import linear
from office.kit.word_text.symbols import decode

# An equation is a comment, followed by a picture of it for other programs.
_EQUATION = re.compile(
    r"<!--\[if gte msEquation 12\]>(.*?)(?:<!\[endif\]-->|\Z)"
    r"(?:\s*<!\[if !msEquation\]>.*?(?:<!\[endif\]>|\Z))?",
    re.DOTALL,
)
_FAMILY = re.compile(r"(?<![\w-])font-family:\s*[\"']?([^;,\"']+)", re.IGNORECASE)


def write_equations(source: str) -> str:
    """Return the HTML with each equation as text."""
    return _EQUATION.sub(lambda match: f"<span>{escape(_equation(match[1]))}</span>", source)


def _equation(source: str) -> str:
    root = Element("")
    try:
        _copy_math(fragment_fromstring(f"<div>{source}</div>", create_parent=True), root)
        return linear(root) or gaps.EQUATION
    except ValueError, RecursionError:
        return gaps.EQUATION


def _copy_math(source: HtmlElement, target: Element) -> None:
    for node in source.iterchildren("*"):
        if node.tag == "m:r":
            kept = node.xpath(".//text()[not(ancestor::del)]")
            SubElement(target, "t").text = re.sub(r"\s+", " ", "".join(kept))
        elif node.tag.startswith("m:"):
            _copy_math(node, SubElement(target, node.tag[2:], val=node.get("m:val", "")))
        elif node.tag != "del":
            _copy_math(node, target)


def style_rules(document: HtmlElement) -> Iterator[tuple[str, str]]:
    """Yield each selector of the style sheets, in lower case, with its declarations."""
    sheets = "".join(sheet.text or "" for sheet in document.iter("style"))
    for rule in sheets.replace("<!--", " ").split("}"):
        selectors, _, body = rule.rpartition("{")
        for selector in selectors.rpartition("*/")[2].split(","):
            yield selector.strip().lower(), body


def decode_fonts(document: HtmlElement) -> None:
    """Convert, in place, the text that is set in a symbol font or an old Vietnamese one."""
    old: list[tuple[HtmlElement, str, Passage]] = []
    for element, place, font in _texts(document):
        if encoding_of(font):
            old.append((element, place, Passage((Run(getattr(element, place), font),))))
        else:
            setattr(element, place, decode(getattr(element, place), font))
    converted = to_unicode(passage for _, _, passage in old)
    for element, place, passage in old:
        setattr(element, place, converted[passage].text)


def _texts(document: HtmlElement) -> Iterator[tuple[HtmlElement, str, str]]:
    rules = {name: font for name, body in style_rules(document) if (font := _family(body))}
    fonts: dict[HtmlElement, str] = {}
    for element in document.iter():
        outer = fonts.get(element.getparent(), "")
        if element.tail:
            yield element, "tail", outer
        if isinstance(element.tag, str):
            fonts[element] = _own_font(element, rules) or outer
            if element.text:
                yield element, "text", fonts[element]


def _own_font(element: HtmlElement, rules: dict[str, str]) -> str:
    name = element.get("class", "").lower()
    by_rule = (rules.get(key, "") for key in (f"{element.tag}.{name}", f".{name}", element.tag))
    face: str = element.get("face", "").partition(",")[0]
    return _family(element.get("style", "")) or face or next(filter(None, by_rule), "")


def _family(style: str) -> str:
    match = _FAMILY.search(style)
    return match[1].replace("\\", "").strip() if match else ""
