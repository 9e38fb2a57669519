"""Render a manual page to HTML, with GitHub-style heading anchors."""

import re
import time
from collections import Counter
from collections.abc import Callable, Iterator
from itertools import pairwise

from markdown_it import MarkdownIt
from markdown_it.token import Token

MARKDOWN = MarkdownIt("commonmark", {"html": False}).enable("table")
# Hide comments, and the language link: screens have their own switch.
NOT_SHOWN = re.compile(r"^(\[(Tiếng Việt|English)\]\([\w.-]+\)|<!--.*-->)$", re.MULTILINE)
SCROLLING = ("table_open", "fence")  # a narrow screen scrolls them, so the keyboard must reach them
FENCE_OR_HEADING = re.compile(r"^ *```(?s:.*?)^ *```|^(?P<heading>#+ )", re.MULTILINE)
NOT_TEXT = re.compile(r"!\[[^\]]*\]\([^)]*\)|\]\([^)]*\)|```\w*|\|[-:|]{3,}|[*`\[\]]")
CELL_BORDERS = re.compile(r"\|[|\s]*")


def slug(title: str) -> str:
    return re.sub(r"[^\w\- ]", "", title.lower()).replace(" ", "-")


def _anchor(title: str, seen: Counter[str]) -> str:
    anchor = slug(title)
    earlier = seen[anchor]
    seen[anchor] += 1
    return f"{anchor}-{earlier}" if earlier else anchor


def headings(
    tokens: list[Token], seen: Counter[str] | None = None
) -> Iterator[tuple[Token, str, str]]:
    """Yield each heading's opening token, text and anchor. `seen` counts the earlier anchors."""
    seen = Counter() if seen is None else seen
    for opening, inline in pairwise(tokens):
        if opening.type == "heading_open":
            title = "".join(child.content for child in inline.children or ())
            yield opening, title, _anchor(title, seen)


def _sections(text: str) -> Iterator[str]:
    """Yield each heading with its text, and let the event loop's thread run in between."""
    text = NOT_SHOWN.sub("", text).lstrip()
    starts = [match.start() for match in FENCE_OR_HEADING.finditer(text) if match["heading"]]
    for start, end in pairwise([0, *starts[1:], len(text)]):
        yield text[start:end]
        time.sleep(0)  # releases the GIL


def plain_sections(text: str) -> Iterator[tuple[str, str, str]]:
    """Yield each section's heading, anchor and plain text, much faster than a parser would."""
    seen: Counter[str] = Counter()
    for section in _sections(text):
        heading, _, body = NOT_TEXT.sub("", section).partition("\n")
        heading = heading.lstrip("#").strip()
        yield heading, _anchor(heading, seen), CELL_BORDERS.sub("· ", body).strip("· \n")


def links(tokens: list[Token]) -> Iterator[tuple[Token, str]]:
    """Yield each link and image with the name of its URL attribute."""
    for child in (child for token in tokens for child in token.children or ()):
        yield from ((child, name) for name in ("href", "src") if name in child.attrs)


def as_html(text: str, resolve_link: Callable[[str], str | None]) -> tuple[str, str]:
    """Return the title and the HTML. A link that does not resolve becomes plain text."""
    seen: Counter[str] = Counter()
    titles = []
    html = []
    for section in _sections(text):
        tokens = MARKDOWN.parse(section)
        for opening, title, anchor in headings(tokens, seen):
            opening.attrs["id"] = anchor
            titles.append(title)
        html.append(_render(tokens, resolve_link))
    return titles[0], "".join(html)


def _render(tokens: list[Token], resolve_link: Callable[[str], str | None]) -> str:
    for link, name in links(tokens):
        if url := resolve_link(str(link.attrs.pop(name))):
            link.attrs[name] = url
    for token in tokens:
        if token.type in SCROLLING:
            token.attrs["tabindex"] = 0
        token.attrs.pop("style", None)  # column alignment, which the CSP forbids
    return str(MARKDOWN.renderer.render(tokens, MARKDOWN.options, {}))
