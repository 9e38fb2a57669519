"""The manual says the same in both languages, and what it prints in bold stands on a screen."""

from __future__ import annotations

import re
from functools import cache
from typing import TYPE_CHECKING

from hub.catalogue import catalogue

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence
    from pathlib import Path

FOLDER = "docs/manual/"
BOLD = re.compile(r"\*\*(.+?)\*\*", re.DOTALL)
PLACEHOLDER = re.compile(r"\{[^{}]*\}")
# What a translation has as often as its original.
SHAPES = {"headings": r"^#+ ", "pictures": r"!\[", "steps": r"^\d+\. ", "rows of tables": r"^\|"}
LEAST_LETTERS = 3  # a text that is nearly all placeholders would fit any words


def problems(root: Path, sources: Sequence[str]) -> Iterator[str]:
    paths = [path for path in sources if path.startswith(FOLDER) and path.endswith(".md")]
    pages = {path: (root / path).read_text(encoding="utf-8") for path in paths}
    for path, text in pages.items():
        language = "vi" if path.endswith(".vi.md") else "en"
        for label in BOLD.findall(text):
            if not _shown(language).fullmatch(" ".join(label.split())):
                yield f"{path}: no screen says “{label}”"
        twin = path.replace(".vi.md", ".md") if language == "vi" else path.replace(".md", ".vi.md")
        if twin not in pages:
            yield f"{path}: {twin} is missing"
        elif language == "vi":
            for what in _apart(text, pages[twin]):
                yield f"{path}: has other {what} than {twin}"


def _apart(one: str, other: str) -> Iterator[str]:
    for what, shape in SHAPES.items():
        if len({len(re.findall(shape, text, re.MULTILINE)) for text in (one, other)}) > 1:
            yield what


@cache
def _shown(language: str) -> re.Pattern[str]:
    """Return what fits every text of the screens, with anything in its placeholders."""
    texts = (PLACEHOLDER.split(" ".join(text.split())) for text in catalogue(language).values())
    worded = filter(_is_worded, texts)
    return re.compile("|".join(".+".join(map(re.escape, parts)) for parts in worded))


def _is_worded(parts: list[str]) -> bool:
    return len(parts) == 1 or sum(map(str.isalpha, "".join(parts))) >= LEAST_LETTERS
