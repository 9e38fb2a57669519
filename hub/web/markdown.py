"""Turns a page of the manual into HTML, with the anchors that repository hosts give headings."""

from __future__ import annotations

import re
from collections import Counter
from itertools import pairwise
from typing import TYPE_CHECKING

from markdown_it import MarkdownIt

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

    from markdown_it.token import Token

MARKDOWN = MarkdownIt("commonmark", {"html": False}).enable("table")
# Screens have their own switch of language, and a comment is for whoever edits the file.
NOT_SHOWN = re.compile(r"^(\[(Tiếng Việt|English)\]\([\w.-]+\)|<!--.*-->)$", re.MULTILINE)
SCROLLING = ("table_open", "fence")  # a narrow screen scrolls them, so the keyboard must reach them


def headings(tokens: list[Token]) -> Iterator[tuple[Token, str, str]]:
    """Yield each heading's opening token, its words and its anchor."""
    seen: Counter[str] = Counter()
    for opening, inline in pairwise(tokens):
        if opening.type == "heading_open":
            words = "".join(child.content for child in inline.children or ())
            anchor = re.sub(r"[^\w\- ]", "", words.lower()).replace(" ", "-")
            yield opening, words, f"{anchor}-{seen[anchor]}" if seen[anchor] else anchor
            seen[anchor] += 1


def links(tokens: list[Token]) -> Iterator[tuple[Token, str]]:
    """Yield each link and picture with the name of the attribute that holds its address."""
    for child in (child for token in tokens for child in token.children or ()):
        yield from ((child, name) for name in ("href", "src") if name in child.attrs)


def as_html(text: str, address_of: Callable[[str], str | None]) -> tuple[str, str]:
    """Return title and HTML. A link without an address stays as plain words."""
    tokens = MARKDOWN.parse(NOT_SHOWN.sub("", text))
    found = list(headings(tokens))
    for opening, _, anchor in found:
        opening.attrs["id"] = anchor
    for link, name in links(tokens):
        if address := address_of(str(link.attrs.pop(name))):
            link.attrs[name] = address
    for token in tokens:
        if token.type in SCROLLING:
            token.attrs["tabindex"] = 0
        token.attrs.pop("style", None)  # a column's alignment, which the pages' policy forbids
    return found[0][1], MARKDOWN.renderer.render(tokens, MARKDOWN.options, {})
