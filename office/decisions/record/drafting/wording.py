"""A paragraph of the minutes, and the text blocks from which paragraphs are worded."""

import re
from collections.abc import Iterable, Mapping

from msgspec import Struct

from hub.catalogue import catalogue, choose_plurals, text
from office.decisions.record.account import to_local_time
from office.text.official.document import Paragraph, Picture, Runs, Style, Table

BLOCK = re.compile(r"record\.block_(\w+)")
PLACEHOLDER = re.compile(r"\{(\w+)\}")


class DraftParagraph(Struct, frozen=True, kw_only=True):
    """A paragraph of the draft. Its key stays the same while the journal grows."""

    key: str
    text: str
    events: tuple[int, ...]
    style: Style = Style.BODY
    bold: tuple[str, ...] = ()
    item: str = ""
    speech: str = ""
    figures: bool = False  # it states counts from the journal
    runs: Runs = ()  # these two only come from a manual edit
    inset: Table | Picture | None = None

    @property
    def is_decision(self) -> bool:
        """Whether it records a vote, an annulment or a reopening."""
        return self.key.startswith(("vote:", "annulled:", "reopened:"))

    @property
    def block(self) -> Paragraph:
        return Paragraph(self.text, self.style, self.bold, self.key, self.runs, self.inset)


class SpeechText(Struct, frozen=True):
    """The words of a speech; a machine wrote them unless they are `confirmed`."""

    text: str
    confirmed: bool


class Wording(Struct, frozen=True):
    language: str = "vi"
    changed: Mapping[str, str] = {}

    def originals(self) -> dict[str, str]:
        texts = catalogue(self.language).area("record")
        result = ((BLOCK.fullmatch(key), words) for key, words in texts.items())
        return {key[1]: choose_plurals(words, {}) for key, words in result if key}

    def block(self, block: str, /, **values: object) -> str:
        """Return a text block with its placeholders filled in.

        The office may have written it, so only plain names are replaced.
        """
        worded = self.changed.get(block) or choose_plurals(
            catalogue(self.language)[f"record.block_{block}"], values
        )
        return PLACEHOLDER.sub(lambda match: str(values.get(match[1], match[0])), worded)

    def word(self, key: str, /, **values: object) -> str:
        """Return a text of the catalogue, which the office cannot change."""
        return text(self.language, key, **values)

    def hour(self, moment: str) -> str:
        at = to_local_time(moment)
        return self.word("record.hour", hour=f"{at:%H}", minute=f"{at:%M}")

    def day(self, moment: str) -> str:
        at = to_local_time(moment)
        month = f"{at:%m}" if at.month < 3 else at.month  # as the decree asks
        return self.word("record.day", day=f"{at:%d}", month=month, year=at.year)


def as_clause(raw_value: str) -> str:
    """Return typed text on one line and without final punctuation, to embed in a sentence."""
    return " ".join(raw_value.split()).rstrip(".;, ")


def sentence(raw_value: str) -> str:
    """Return typed text on one line and with final punctuation."""
    plain = " ".join(raw_value.split())
    return plain if plain.endswith((".", "?", "!", "…")) else f"{as_clause(plain)}."


def join_clauses(parts: Iterable[str]) -> str:
    return "; ".join(part for part in parts if part)
