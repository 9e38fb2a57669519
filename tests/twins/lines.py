"""Turns an answer into the lines that are compared."""

import json
import re
from collections.abc import Iterator
from io import BytesIO
from zipfile import ZipFile

from lxml.html import HtmlElement

from tests.support.form_walk import Page

STATUS, HISTORY = "answers ", "history: "
INLINE = {"a", "abbr", "b", "bdi", "br", "code", "del", "em", "i", "input", "ins", "mark", "small"}
INLINE |= {"span", "strong", "sub", "sup", "svg", "time", "u", "wbr"}
UNSEEN = {"script", "style", "svg", "template"}
# Each council has its own ports, and numbers its notices as they come. A remade PDF's size varies.
ACCIDENTAL = re.compile(r"(?<=127\.0\.0\.1|localhost):\d+|(?<=/notices/)\d+|(?<= size=)\d+")
TEXT = re.compile("text/|xml|turtle")


def lines_of(page: Page) -> list[str]:
    """Return the status, and then what the page or file says."""
    status, *lines = (ACCIDENTAL.sub("", line) for line in _lines(page))
    lines = [line for line in lines if line != str(page.response.url.port)]
    if page.text and (asked := re.search(r"search\?q=(\w+)$", page.path)):  # without its filters
        lines = [line for line in lines if asked[1] in re.sub("<.*?>", "", line).lower()]
    return [status, *lines]


def _lines(page: Page) -> list[str]:
    kind, content = page.response.headers.get("content-type", ""), page.response.content
    status = f"{STATUS}{page.status} at {page.path}"
    if page.status != 200:
        return [status]
    if page.text:
        return [status, *filter(None, _blocks((page.tree.xpath("//main") or [page.tree])[0]))]
    if "json" in kind:
        return [status, *json_lines(json.loads(content))]
    if content.startswith(b"PK"):
        with ZipFile(BytesIO(content)) as archive:
            return [status, *archive.namelist()]
    if TEXT.search(kind):
        unfolded = re.sub(r"\r\n[ \t]", "", page.response.text)
        records = r"BEGIN:VEVENT|<entry\b" if re.search("calendar|atom", kind) else r"\n|<url>"
        return [status, *filter(None, (_line([it]) for it in re.split(records, unfolded)))]
    return [status]


def json_lines(value, path: str = "") -> Iterator[str]:
    """Yield a line for each object with its plain values, so that one new row is one new line."""
    if isinstance(value, dict):
        nested = {key: it for key, it in value.items() if isinstance(it, dict | list | tuple)}
        if plain := [f"{key}={it}" for key, it in value.items() if key not in (*nested, "token")]:
            yield f"{path}: {', '.join(plain)}"
        for key, inner in nested.items():
            yield from json_lines(inner, f"{path}.{key}")
    elif isinstance(value, list | tuple):
        for inner in value:
            yield from json_lines(inner, path)
    else:
        yield f"{path}: {value}"


def _blocks(element: HtmlElement) -> Iterator[str]:
    """Yield a line for each row of a table or list, and for each other block of text."""
    if "story" in element.get("class", "").split():
        yield from (HISTORY + _line([_words(event)]) for event in element)
        return
    if element.tag in ("tr", "li") and not element.xpath(".//li | .//tr | .//option"):
        yield _line([_words(element)])
        return
    run = [element.text or ""]
    for child in element:
        if child.tag in INLINE and element.tag != "nav":
            run.append(_words(child))
        elif isinstance(child.tag, str) and child.tag not in UNSEEN:
            yield _line(run)
            yield from [_line([_words(child)])] if child.tag in INLINE else _blocks(child)
            run = []
        run.append(child.tail or "")
    yield _line([*run, _attributes(element)])


def _words(element: HtmlElement) -> str:
    if not isinstance(element.tag, str) or element.tag in UNSEEN:
        return ""
    inner = (f"{_words(child)} {child.tail or ''}" for child in element)
    return " ".join([element.text or "", *inner, _attributes(element)])


def _attributes(element: HtmlElement) -> str:
    """Return what a reader sees of an element besides its text."""
    if element.tag == "a":
        return f"<{element.get('href', '')}>"
    if element.get("type") in ("checkbox", "radio") or element.tag == "option":
        return "[x]" if {"checked", "selected"} & set(element.attrib) else ""
    is_shown = element.tag == "input" and element.get("type") != "hidden"
    return element.get("value", "") if is_shown else ""


def _line(run: list[str]) -> str:
    return " ".join(" ".join(run).split())
