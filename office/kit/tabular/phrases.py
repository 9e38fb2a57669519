"""Matches a grammar's phrases in a cell, whatever its case and accents."""

import re
from functools import lru_cache

from hub.meeting.sitting.names import fold
from office.kit.tabular.cells import tidy
from office.kit.word_coverage import WordCoverage

# Punctuation says nothing. Any other sign may, such as "?", "<" or "~".
_SIGN = re.compile(r"[^\w\s.,;:()/–—\-“”\"%&+*!]+")


def compile_phrase(pattern: str) -> re.Pattern[str]:
    """Compile a pattern, written in lower case with accents, for `CellText.bare`."""
    bare = fold(pattern).replace("(?p", "(?P")
    return re.compile(rf"(?<!\w)(?:{bare})(?!\w)")


@lru_cache(maxsize=1024)
def _bare_letter(letter: str) -> str:
    return (fold(letter) or " ")[0]


class CellText(WordCoverage):
    """A cell on one line, which keeps track of the words that patterns have recognized.

    `bare` is its text without case and accents, with every letter at the same position.
    """

    def __init__(self, text: str) -> None:
        super().__init__(tidy(text))
        self.bare = "".join(map(_bare_letter, self.text))

    @property
    def unread(self) -> str:
        """The words and signs that no pattern has recognized, for quoting to the clerk."""
        words = self.leftover
        signs = [sign for sign in _SIGN.findall(self.text) if sign not in " ".join(words)]
        return " … ".join(words + signs)
