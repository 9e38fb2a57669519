"""Parses XML into a tree without namespace prefixes, and reads Open XML's values from it.

Strict and ordinary Open XML differ only in their namespaces, so both then read the same.
"""

import re
from functools import cache
from xml.etree.ElementTree import Element, TreeBuilder
from xml.parsers import expat

from office.kit.tabular.limits import DEPTH_LIMIT

_MEASURE = re.compile(r"\s*([-+]?\d{1,15}(?:[.,]\d*)?)\s*([a-z]*)\s*")
_TWIPS = {"": 1, "pt": 20, "pc": 240, "pi": 240, "in": 1440, "cm": 1440 / 2.54, "mm": 144 / 2.54}


def parse(xml: bytes) -> Element:
    """Return the root element. A DOCTYPE is rejected, to prevent entity expansion."""
    tree = TreeBuilder()
    parser = expat.ParserCreate()
    local = cache(_local)
    depth = 0

    def start(tag: str, attributes: dict[str, str]) -> None:
        nonlocal depth
        depth += 1
        if depth > DEPTH_LIMIT:
            raise ValueError("no office program nests like this, and readers walk each level anew")
        tree.start(local(tag), {local(name): value for name, value in attributes.items()})

    def end(tag: str) -> None:
        nonlocal depth
        depth -= 1
        tree.end(local(tag))

    parser.buffer_text = True
    parser.StartDoctypeDeclHandler = _refuse
    parser.StartElementHandler = start
    parser.EndElementHandler = end
    parser.CharacterDataHandler = tree.data
    parser.Parse(xml, True)
    return tree.close()


def _local(name: str) -> str:
    return name.rpartition(":")[2]


def _refuse(*_: object) -> None:
    raise ValueError("a document type is declared")


def child(element: Element, path: str) -> Element:
    """Return the first element at a path, or an empty one."""
    match = element.find(path)
    return Element("") if match is None else match


def setting(element: Element, path: str, default: str = "") -> str:
    """Return a property that Open XML writes as `<name val="…"/>`."""
    return child(element, path).get("val", default)


def integer(value: str | None, default: int = 0) -> int:
    """Return a number that some programs write with a fraction; `default` if it is none."""
    match = _MEASURE.fullmatch(value or "")
    return round(float(match[1].replace(",", "."))) if match and not match[2] else default


def twips(value: str | None) -> float:
    """Return a length, which may have a unit, in twentieths of a point; 0 if it is none."""
    match = _MEASURE.fullmatch(value or "")
    return float(match[1].replace(",", ".")) * _TWIPS.get(match[2], 0) if match else 0


def is_true(value: str | None) -> bool:
    return value in {"1", "true", "on"}


def is_on(element: Element, path: str, default: bool = False) -> bool:
    """Return an Open XML boolean property, which is true if present without a value."""
    match = element.find(path)
    return default if match is None else is_true(match.get("val", "1"))
