"""Every word that is shown stands in both languages, and no word is asked for that is not there."""

import ast
import json
import re
import string
import unicodedata
from collections.abc import Iterable, Iterator
from pathlib import Path

from hub.catalogue import choose_plurals
from scripts.conventions import plurals

FOLDER = "hub/catalogue"
LANGUAGES = ("vi", "en")
# A file of the catalogue, or a slice's own: its keys begin with the name of the file or slice.
WORD_FILES = (
    re.compile(rf"{FOLDER}/(?P<language>\w+)/(?P<area>\w+)\.json"),
    re.compile(r"(?:office|portal)/(?:\w+/){0,2}(?P<area>\w+)/words/(?P<language>\w+)\.json"),
)
# Folders whose strings are not shown to anybody.
PACKAGE_LISTS = (
    "office/slices.py",
    "portal/parts.py",
    "nghitruong/demo/office/registry.py",
)
NOT_SHOWN = ("tests/", "bench/", "scripts/", "docs/", *PACKAGE_LISTS)
FILE_NAMES = (
    r"(?:atom|css|csv|db|geojson|html|ics|js|json|log|pdf|png|py|sqlite3?|svg|toml|tsx?|txt|xlsx)"
)

KEY = re.compile(rf"[a-z_]+[0-9]*\.(?!{FILE_NAMES}$)[a-z0-9_]+(?:\.[a-z0-9_]+)*")
# A key that is finished while running: the part before the first placeholder, or before `~`.
START = re.compile(r"[a-z_]+[0-9]*\.[a-z0-9_.]*")
QUOTED = re.compile(r"""(["'`])([a-z_]+[0-9]*\.[a-z0-9_.]*)(\$\{|\1(?:\s+~)?)""")

Texts = dict[str, str]


def problems(root: Path, sources: list[str]) -> Iterator[str]:
    languages = {language: _load(root, sources, language) for language in LANGUAGES}
    for language in LANGUAGES:
        for path, texts in languages[language].items():
            yield from text_problems(path, texts)
    yield from parity_problems(*(languages[language] for language in LANGUAGES))
    yield from shared_areas(languages["vi"])
    known = {key for texts in languages["vi"].values() for key in texts}
    for path in sources:
        if not path.startswith(NOT_SHOWN) and path.endswith((".py", ".ts", ".tsx", ".html")):
            yield from unknown_keys(path, (root / path).read_text(encoding="utf-8"), known)


def _load(root: Path, sources: list[str], language: str) -> dict[str, Texts]:
    paths = [path for path in sources if _named(path, "language") == language]
    return {path: json.loads((root / path).read_text(encoding="utf-8")) for path in paths}


def _named(path: str, part: str) -> str:
    """Return the area or the language of a file of words; nothing for any other file."""
    return next((found[part] for form in WORD_FILES if (found := form.fullmatch(path))), "")


def text_problems(path: str, texts: Texts) -> Iterator[str]:
    area = _named(path, "area")
    for key, text in texts.items():
        if not key.startswith(f"{area}.") or not KEY.fullmatch(key):
            yield f"{path}: {key} is not a key like {area}.thing"
        if not text.strip():
            yield f"{path}: {key} has no text"
        if "!" in text:
            yield f"{path}: {key} exclaims; the hall is calm"
        if unicodedata.normalize("NFC", text) != text:
            yield f"{path}: {key} is not in normal form C"
        yield from (f"{path}: {key} {problem}" for problem in _placeholder_problems(text))
        if _named(path, "language") == "en":
            yield from (f"{path}: {key} {problem}" for problem in plurals.problems(text))


def _placeholder_problems(text: str) -> Iterator[str]:
    try:
        names = placeholders(text)
    except ValueError as broken:
        yield f"has a broken placeholder: {broken}"
        return
    yield from (f"has the placeholder {{{name}}}" for name in names if not name.isidentifier())


def placeholders(text: str) -> set[str]:
    return {
        name + ("!" + conversion if conversion else "") + (":" + form if form else "")
        for _, name, form, conversion in string.Formatter().parse(choose_plurals(text, {}))
        if name is not None
    }


def parity_problems(first: dict[str, Texts], second: dict[str, Texts]) -> Iterator[str]:
    for ours in sorted({*first, *(_in("vi", path) for path in second)}):
        theirs = _in("en", ours)
        vi, en = first.get(ours, {}), second.get(theirs, {})
        for key in sorted(vi.keys() ^ en.keys()):
            yield f"{theirs if key in vi else ours}: {key} is missing"
        for key in sorted(vi.keys() & en.keys()):
            if placeholders(vi[key]) != placeholders(en[key]):
                yield f"{theirs}: {key} has other placeholders than in Vietnamese"


def _in(language: str, path: str) -> str:
    return re.sub(r"\b(?:vi|en)(?=/|\.json)", language, path)


def shared_areas(paths: Iterable[str]) -> Iterator[str]:
    first: dict[str, str] = {}
    for path in paths:
        if (other := first.setdefault(_named(path, "area"), path)) != path:
            yield f"{path}: its keys begin like those of {other}"


def unknown_keys(path: str, text: str, known: Iterable[str]) -> Iterator[str]:
    keys = set(known)
    areas = {key.partition(".")[0] for key in keys}
    for line, key, whole in _python_keys(text) if path.endswith(".py") else _quoted_keys(text):
        if key.partition(".")[0] not in areas:
            continue
        if whole and KEY.fullmatch(key) and key not in keys:
            yield f"{path}:{line}: {key} is not in the catalogue"
        elif not whole and START.fullmatch(key) and not any(k.startswith(key) for k in keys):
            yield f"{path}:{line}: nothing in the catalogue starts with {key}"


def _python_keys(text: str) -> Iterator[tuple[int, str, bool]]:
    tree = ast.parse(text)
    inside = {id(part) for node in ast.walk(tree) if isinstance(node, ast.JoinedStr)
              for part in node.values}  # fmt: skip
    for start in _track_words(tree):
        inside.add(id(start))
        for ending in ("title", "stored", "public"):
            yield start.lineno, f"{start.value!s}_{ending}", True
    for node in ast.walk(tree):
        if isinstance(node, ast.JoinedStr) and isinstance(first := node.values[0], ast.Constant):
            yield node.lineno, str(first.value), len(node.values) == 1
        if (
            isinstance(node, ast.Constant)
            and isinstance(node.value, str)
            and id(node) not in inside
        ):
            yield node.lineno, node.value, True


def _track_words(tree: ast.AST) -> Iterator[ast.Constant]:
    """Yield the `words` of each `Track(...)`, which start three keys."""
    for node in ast.walk(tree):
        if isinstance(node, ast.Call) and getattr(node.func, "id", "") == "Track":
            given = (keyword.value for keyword in node.keywords if keyword.arg == "words")
            yield from (value for value in given if isinstance(value, ast.Constant))


def _quoted_keys(text: str) -> Iterator[tuple[int, str, bool]]:
    for match in QUOTED.finditer(text):
        quote, key, end = match.groups()
        is_whole = end == quote and not key.endswith("_")  # a macro is given a prefix
        yield text.count("\n", 0, match.start()) + 1, key, is_whole
