"""Every link of our pages leads to a file and a heading, and every page and picture is linked."""

import os
import re
from collections.abc import Iterator, Sequence
from pathlib import Path, PurePath
from urllib.parse import unquote, urlsplit

from markdown_it.token import Token

from hub.web.markdown import MARKDOWN, headings, links

# A page among the sources is the mould of a generated one.
PAGE = re.compile(r"(docs/.*|[^/]*)\.md")
# Comments of scripts and units name pages too.
NAMED = re.compile(r"(?<![\w/.])docs/[\w./-]+\.md")
SOURCE = re.compile(r"`([a-z_]+/[a-z_./-]*[a-z])/?`")  # capitals mark a placeholder
NAMING = ("deploy/", "scripts/", "bench/", "nghitruong/", "hub/", "office/", "media/", "db/")
CONFIGURATION = ("contents.toml", "search-words.toml")
TEXTS = ("", ".py", ".ts", ".tsx", ".json", ".service", ".conf", ".yaml", ".timer")


def problems(root: Path, sources: Sequence[str]) -> Iterator[str]:
    pages = {path: _parsed(root / path) for path in sources if PAGE.fullmatch(path)}
    known = {*sources, *(str(up) for path in sources for up in PurePath(path).parents)}
    linked: set[str] = set()
    for page, tokens in pages.items():
        for link in _links(tokens):
            path, _, anchor = unquote(link).partition("#")
            target = os.path.normpath(f"{os.path.dirname(page) or '.'}/{path}") if path else page
            linked |= {target} - {page}
            if target not in known:
                yield f"{page}: {link} leads to no file"
            elif anchor and anchor not in {one for *_, one in headings(pages.get(target, []))}:
                yield f"{page}: {unquote(link)} leads to no heading"
    for path in sources:
        needs_link = path.startswith("docs/") and PurePath(path).name not in CONFIGURATION
        if needs_link and not linked & {path, os.path.dirname(path)}:
            yield f"{path}: no page links to it"
        yield from (f"{path}: names {one}" for one in _named(root, path) if one not in known)


def _parsed(file: Path) -> list[Token]:
    return MARKDOWN.parse(file.read_text(encoding="utf-8"))


def _links(tokens: list[Token]) -> list[str]:
    found = (str(token.attrs[name]) for token, name in links(tokens))
    return [link for link in found if not urlsplit(link).scheme]


def _named(root: Path, path: str) -> list[str]:
    if path in ("ARCHITECTURE.md", "docs/contribute/code-map.md"):
        return SOURCE.findall((root / path).read_text(encoding="utf-8"))
    if not path.startswith(NAMING) or (root / path).suffix not in TEXTS:
        return []
    return NAMED.findall((root / path).read_text(encoding="utf-8", errors="replace"))
