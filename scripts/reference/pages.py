"""What the reference pages share: a mould to fill, tables, and meanings that must be complete."""

import tomllib
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import Any

HERE = Path(__file__).parent
ROOT = HERE.parents[1]

Row = tuple[str, ...]


class Undocumented(Exception):
    """The code and the hand-written part of a page disagree; the text says what to edit."""


def filled(name: str, say: Callable[[str], str] = str, /, **places: str) -> str:
    """Return a page's mould with each paragraph put through `say` and each `{{place}}` filled."""
    paragraphs = (HERE / f"{name}.md").read_text(encoding="utf-8").rstrip().split("\n\n")
    text = "\n\n".join(map(say, paragraphs)) + "\n"
    for place, result in places.items():
        if (mark := "{{" + place + "}}") not in text:
            raise Undocumented(f"scripts/reference/{name}.md: {mark} is missing")
        text = text.replace(mark, result)
    return text


def written(name: str) -> dict[str, Any]:
    """Return the hand-written data of a page."""
    return tomllib.loads((HERE / f"{name}.toml").read_text(encoding="utf-8"))


def require_same(name: str, known: Iterable[str], described: Iterable[str]) -> None:
    """Refuse something in the code without a meaning, and a meaning of something that is gone."""
    in_code, in_file = set(known), set(described)
    wrong = [f"{value} has no meaning" for value in sorted(in_code - in_file)]
    wrong += [f"{value} is not in the code" for value in sorted(in_file - in_code)]
    if wrong:
        raise Undocumented(f"scripts/reference/{name}.toml: {'; '.join(wrong)}")


def table(heads: Sequence[str], rows: Iterable[Row]) -> str:
    """Return a Markdown table."""
    return "\n".join((_line(heads), "|---" * len(heads) + "|", *map(_line, rows)))


def _line(cells: Sequence[str]) -> str:
    return "|" + "".join(f" {cell} |" if cell else " |" for cell in map(_escaped, cells))


def _escaped(cell: str) -> str:
    return cell.replace("|", r"\|")


def capital(words: str) -> str:
    """Return words with a capital first letter; unlike `capitalize` it keeps those of HĐND."""
    return words[:1].upper() + words[1:]


def sentence(words: str) -> str:
    """Return a help text as a sentence."""
    return capital(words).removesuffix(".") + "."
