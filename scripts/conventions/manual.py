"""The manual says the same in both languages, and what it prints in bold stands on a screen."""

import re
from collections.abc import Iterator, Sequence
from functools import cache
from pathlib import Path

from hub.catalogue import PLURAL_FORMS, catalogue

USER_FOLDERS = ("docs/take-part/", "docs/run-a-meeting/", "docs/office/")
REFERENCE = {"rules", "file-formats", "legal-limits", "procedures"}  # about no task or screen
# The operator's pages about screens, and the others that must exist in Vietnamese.
OPERATOR_TASKS = {"administrator", "clock", "first-run", "technician"}
TRANSLATED = {"README", "install", "backup", "restore", "upgrading", "trouble", "health"}
BOLD = re.compile(r"\*\*(.+?)\*\*", re.DOTALL)
PLACEHOLDER = re.compile(r"\{[^{}]*\}")
# What a translation has as often as its original.
SHAPES = {"headings": r"^#+ ", "pictures": r"!\[", "steps": r"^\d+\. ", "rows of tables": r"^\|"}
LEAST_LETTERS = 3  # a text that is nearly all placeholders would fit any words


def _stem(path: str) -> str:
    return path.rpartition("/")[2].partition(".")[0]


def is_for_users(path: str) -> bool:
    """Return whether a page is about work on a screen."""
    if path.startswith("docs/operate/"):
        return _stem(path) in OPERATOR_TASKS
    return path.startswith(USER_FOLDERS) and _stem(path) not in REFERENCE


def _is_bilingual(path: str, sources: Sequence[str]) -> bool:
    if not re.fullmatch(r"docs/(?!decisions/).*\.md", path):
        return False
    has_translation = re.sub(r"(\.vi)?\.md$", ".vi.md", path) in sources
    return has_translation or is_for_users(path) or _stem(path) in TRANSLATED


def problems(root: Path, sources: Sequence[str]) -> Iterator[str]:
    paths = [path for path in sources if _is_bilingual(path, sources)]
    pages = {path: (root / path).read_text(encoding="utf-8") for path in paths}
    for path, text in pages.items():
        language = "vi" if path.endswith(".vi.md") else "en"
        for label in BOLD.findall(text):
            if not _shown(language).fullmatch(" ".join(label.split())):
                yield f"{path}: no screen says “{label}”"
        if is_for_users(path) and _stem(path) != "README" and "![" not in text:
            yield f"{path}: has no picture"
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
    forms = {
        PLURAL_FORMS.sub(form, text)
        for text in catalogue(language).values()
        for form in (r"\g<one>", r"\g<other>")
    }
    texts = (PLACEHOLDER.split(" ".join(text.split())) for text in forms)
    worded = filter(_is_worded, texts)
    return re.compile("|".join(".+".join(map(re.escape, parts)) for parts in worded))


def _is_worded(parts: list[str]) -> bool:
    return len(parts) == 1 or sum(map(str.isalpha, "".join(parts))) >= LEAST_LETTERS
