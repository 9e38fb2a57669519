"""A line of the minutes, and the text blocks that word it."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.catalogue import catalogue, text
from office.official.document import Paragraph, Picture, Runs, Style, Table
from office.record.account import in_the_hall

if TYPE_CHECKING:
    from collections.abc import Iterable

BLOCK = re.compile(r"record\.block_(\w+)")
PLACEHOLDER = re.compile(r"\{(\w+)\}")


class Line(Struct, frozen=True, kw_only=True):
    """A paragraph of the draft. Its key stays the same while the journal grows."""

    key: str
    text: str
    events: tuple[int, ...]
    style: Style = Style.BODY
    bold: tuple[str, ...] = ()
    item: str = ""
    speech: str = ""
    figures: bool = False  # it states counts from the journal
    runs: Runs = ()  # these two only come from a hand
    inset: Table | Picture | None = None

    @property
    def paragraph(self) -> Paragraph:
        return Paragraph(self.text, self.style, self.bold, self.key, self.runs, self.inset)


class Said(Struct, frozen=True):
    """The words of a speech; a machine wrote them unless they are `confirmed`."""

    text: str
    confirmed: bool


class Wording(Struct, frozen=True):
    """The language of the minutes, and the text blocks that the office has changed, by name."""

    language: str = "vi"
    changed: Mapping[str, str] = {}

    def originals(self) -> dict[str, str]:
        found = ((BLOCK.fullmatch(key), words) for key, words in catalogue(self.language).items())
        return {key[1]: words for key, words in found if key}

    def block(self, block: str, /, **values: object) -> str:
        """Fill a block in. It may be the office's own, so only plain names are replaced."""
        worded = self.changed.get(block) or catalogue(self.language)[f"record.block_{block}"]
        return PLACEHOLDER.sub(lambda found: str(values.get(found[1], found[0])), worded)

    def word(self, key: str, /, **values: object) -> str:
        return text(self.language, key, **values)

    def hour(self, moment: str) -> str:
        at = in_the_hall(moment)
        return self.word("record.hour", hour=f"{at:%H}", minute=f"{at:%M}")

    def day(self, moment: str) -> str:
        at = in_the_hall(moment)
        month = f"{at:%m}" if at.month < 3 else at.month  # as the decree asks
        return self.word("record.day", day=f"{at:%d}", month=month, year=at.year)


def unstopped(typed: str) -> str:
    """Return somebody's words as part of a sentence of ours."""
    return " ".join(typed.split()).rstrip(".;, ")


def sentence(typed: str) -> str:
    """Return somebody's words as the end of a sentence."""
    plain = " ".join(typed.split())
    return plain if plain.endswith((".", "?", "!", "…")) else f"{unstopped(plain)}."


def listed(parts: Iterable[str]) -> str:
    return "; ".join(part for part in parts if part)
