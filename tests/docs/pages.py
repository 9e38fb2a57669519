"""The commands that our pages tell their readers to type.

A block without a word beside its fence is typed line by line. Every other says what it is: `json`,
`toml`, `text`; `console` is typed too, where it begins with `$`, and shows the answer. One that
follows the name of a file of configuration is written into that file.
"""

import re
from collections.abc import Iterator
from textwrap import dedent
from typing import NamedTuple

from tests.deploy.guides import NAMED, SHOWN
from tests.support.browsing import ROOT

MAKEFILE = "Makefile"
DOCS = sorted(one.relative_to(ROOT).as_posix() for one in (ROOT / "docs").rglob("*.md"))
PAGES = ("README.md", MAKEFILE, *DOCS)
FENCE = re.compile(r"^ *```(?P<kind>\S*)\n(?P<text>.*?)^ *```$", re.MULTILINE | re.DOTALL)
TYPED, SESSION = ("", "sh"), "console"
NOT_TYPED = ("ini", "jinja", "json", "nginx", "python", "text", "toml", "yaml")
# One command: lines that end with a backslash go on, and a text is read up to its last word.
COMMAND = re.compile(r"(?:.*<<-?'?(\w+)'?\n(?:.*\n)*?\1\n|(?:.*\\\n)*.*\n)")
COMMENT = re.compile(r"(?:^|\s+)# .*$", re.MULTILINE)
TARGET = re.compile(r'^(?P<name>[\w-]+):.*?##[^;\n]*(?:; (?P<more>ARGS=".*?"))?', re.MULTILINE)


class Typed(NamedTuple):
    """One command: where it stands, and what the page shows as its answer, if anything."""

    line: int
    command: str
    answer: str = ""


class Written(NamedTuple):
    """A file that a page has its reader write."""

    line: int
    name: str
    text: str


def commands(page: str, section: str = "") -> list[Typed]:
    """Return the commands of a page, of one section, or of the Makefile's targets, in order."""
    text = _text(page, section)
    return list(_targets(text) if page == MAKEFILE else _fenced(text))


def steps(page: str, section: str = "") -> list[Typed | Written]:
    """Return what is typed and what is written, in order."""
    text = _text(page, section)
    found: list[Typed | Written] = [
        Written(text.count("\n", 0, block.start()) + 1, names[-1], block["text"])
        for block in SHOWN.finditer(text)
        if (names := NAMED.findall(block["before"]))
    ]
    found += commands(page, section)
    return sorted(found, key=lambda step: step.line)


def _text(page: str, section: str) -> str:
    """Return a page, or a section of it on the lines on which it stands."""
    text = (ROOT / page).read_text(encoding="utf-8")
    if not section:
        return text
    before, rest = text.split(f"\n## {section}\n")
    return "\n" * (before.count("\n") + 2) + rest.partition("\n## ")[0]


def _targets(text: str) -> Iterator[Typed]:
    for found in TARGET.finditer(text):
        line = text.count("\n", 0, found.start()) + 1
        yield Typed(line, " ".join(filter(None, ("make", found["name"], found["more"]))))


def _fenced(text: str) -> Iterator[Typed]:
    for fence in FENCE.finditer(text):
        line = text.count("\n", 0, fence.start("text")) + 1
        if fence["kind"] in TYPED:
            yield from _typed(dedent(fence["text"]), line)
        elif fence["kind"] == SESSION:
            yield from _answered(dedent(fence["text"]), line)


def _typed(text: str, line: int) -> Iterator[Typed]:
    for found in COMMAND.finditer(text):
        if command := COMMENT.sub("", found[0]).strip():
            yield Typed(line, command)
        line += found[0].count("\n")


def _answered(text: str, line: int) -> Iterator[Typed]:
    for said in re.split(r"^\$ ", text, flags=re.MULTILINE)[1:]:
        command, _, answer = said.partition("\n")
        yield Typed(line, command, answer)
        line += said.count("\n")
