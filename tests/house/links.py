"""Every link of our pages leads to a file and a heading, and every page and picture is linked."""

from __future__ import annotations

import os
import re
from collections import Counter
from itertools import pairwise
from typing import TYPE_CHECKING
from urllib.parse import unquote, urlsplit

from markdown_it import MarkdownIt

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
    from pathlib import Path

    from markdown_it.token import Token

MARKDOWN = MarkdownIt("commonmark").enable("table")
# A page among the sources is the mould of a generated one.
PAGE = re.compile(r"(docs/.*|[^/]*)\.md")
# Comments of scripts and units name pages too.
NAMED = re.compile(r"(?<![\w/.])docs/[\w./-]+\.md")
NAMING = ("deploy/", "scripts/", "bench/", "hub/", "office/", "media/", "db/")
TEXTS = ("", ".py", ".ts", ".tsx", ".json", ".service", ".conf", ".yaml", ".timer")


def problems(root: Path, sources: Sequence[str]) -> Iterator[str]:
    pages = {path: _parsed(root / path) for path in sources if PAGE.fullmatch(path)}
    known = {*sources, *(os.path.dirname(path) for path in sources)}
    linked: set[str] = set()
    for page, tokens in pages.items():
        for link in _links(tokens):
            path, _, anchor = unquote(link).partition("#")
            target = os.path.normpath(f"{os.path.dirname(page) or '.'}/{path}") if path else page
            linked |= {target} - {page}
            if target not in known:
                yield f"{page}: {link} leads to no file"
            elif anchor and anchor not in set(_anchors(pages.get(target, []))):
                yield f"{page}: {unquote(link)} leads to no heading"
    for path in sources:
        if path.startswith("docs/") and not linked & {path, os.path.dirname(path)}:
            yield f"{path}: no page links to it"
        yield from (f"{path}: names {one}" for one in _named(root, path) if one not in known)


def _parsed(file: Path) -> list[Token]:
    return MARKDOWN.parse(file.read_text(encoding="utf-8"))


def _links(tokens: list[Token]) -> Iterator[str]:
    for child in (child for token in tokens for child in token.children or ()):
        link = str(child.attrs.get("href", child.attrs.get("src", "")))
        if link and not urlsplit(link).scheme:
            yield link


def _anchors(tokens: list[Token]) -> Iterator[str]:
    """Yield the headings' anchors as the usual hosts of repositories make them."""
    seen: Counter[str] = Counter()
    for opening, inline in pairwise(tokens):
        if opening.type == "heading_open":
            words = "".join(child.content for child in inline.children or ())
            anchor = re.sub(r"[^\w\- ]", "", words.lower()).replace(" ", "-")
            yield f"{anchor}-{seen[anchor]}" if seen[anchor] else anchor
            seen[anchor] += 1


def _named(root: Path, path: str) -> list[str]:
    if not path.startswith(NAMING) or (root / path).suffix not in TEXTS:
        return []
    return NAMED.findall((root / path).read_text(encoding="utf-8", errors="replace"))
