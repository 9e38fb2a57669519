"""Where the reader of Word files differs from LibreOffice, and why.

`python -m bench word FOLDER` needs a folder with a subfolder of DOCX files for each source.
"""

import re
import sys
from collections import Counter
from collections.abc import Iterator
from difflib import SequenceMatcher
from itertools import chain
from pathlib import Path

from bench.rounds import Unable
from bench.word_causes import UNEXPLAINED, Causes
from bench.word_texts import libreoffice_texts
from hub.errors import UserError
from office.kit.word_text.gaps import GAP
from office.text.official.document import Paragraph, Table
from office.text.official.files import read_draft

CACHE = "libreoffice-texts"
QUICK_FILES = 10
EXACT_WORDS = 3000  # in a longer text, frequent words do not anchor the alignment
_WORD = re.compile(rf"(?:{GAP.pattern}|\S)+")


def measure(folder: Path, *, quick: bool, source: Path | None = None) -> dict[str, object]:
    if source is None or not any(source.glob("*/**/*.docx")):
        raise Unable("Name a folder with subfolders of DOCX files; see docs/accuracy.md")
    figures: dict[str, object] = {}
    for subfolder in sorted(source.iterdir()):
        names = {path.read_bytes(): path.name for path in sorted(subfolder.rglob("*.docx"))}
        if files := list(names)[: QUICK_FILES if quick else None]:
            texts = libreoffice_texts(files, source / CACHE)
            counts = (
                _compare(names[file], file, text) for file, text in zip(files, texts, strict=True)
            )
            figures[subfolder.name] = dict(sorted(sum(counts, Counter()).items()))
    return figures


def _compare(name: str, file: bytes, theirs: str | None) -> Counter[str]:
    """Count a file, and its differences by their cause."""
    if theirs is None:
        return Counter(["files", "files that LibreOffice cannot open"])
    try:
        ours = _WORD.findall(" ".join(_texts(file)))
    except UserError as refusal:
        print(f"{name}: {refusal.reason}", file=sys.stderr)
        return Counter(["files", "files refused"])
    counts, causes = Counter(["files"]), Causes(file)
    for own, other in _differences(ours, theirs.split()):
        counts[cause := causes.of(own, other)] += 1
        if cause == UNEXPLAINED:
            print(f"{name}: {own[:80]!r}, LibreOffice {other[:80]!r}", file=sys.stderr)
    counts["files alike"] = int(len(counts) == 1)
    return counts


def _texts(file: bytes) -> Iterator[str]:
    for block in read_draft(file)[1]:
        if isinstance(block, Paragraph):
            yield block.text
        elif isinstance(block, Table):
            yield from chain(block.heads, *block.rows)


def _differences(ours: list[str], theirs: list[str]) -> Iterator[tuple[str, str]]:
    matcher = SequenceMatcher(None, ours, theirs, autojunk=len(ours) > EXACT_WORDS)
    for kind, start, end, their_start, their_end in matcher.get_opcodes():
        if kind != "equal":
            yield " ".join(ours[start:end]), " ".join(theirs[their_start:their_end])
