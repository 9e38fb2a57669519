"""Keeps track of which words of a sentence or a cell a parser has recognized.

A parser marks the parts that its grammar knows as read. The text counts as understood only if no
word is left over; otherwise the leftover is quoted to the clerk as a question.
"""

import re
import unicodedata

_WORD = re.compile(r"[\w%]+")
_QUOTED = re.compile(r"“[^“”]*”|\"[^\"]*\"|«[^«»]*»")


class WordCoverage:
    """A text, and which of its letters have been read. Positions are those of `text`."""

    def __init__(self, text: str) -> None:
        self.text = unicodedata.normalize("NFC", text)
        self._is_read = [False] * len(self.text)

    def mark(self, start: int, end: int) -> None:
        self._is_read[start:end] = [True] * len(self._is_read[start:end])

    def take(self, pattern: re.Pattern[str]) -> re.Match[str] | None:
        """Return the first match that lies wholly in unread text and mark it as read, or None."""
        matches = (pattern.search(self.text, start, end) for start, end in self._unread_spans())
        match = next(filter(None, matches), None)
        if match:
            self.mark(*match.span())
        return match

    def take_quotations(self) -> list[str]:
        """Read each quoted title as one part, and return the titles."""
        return [match[0][1:-1] for match in iter(lambda: self.take(_QUOTED), None)]

    @property
    def leftover(self) -> list[str]:
        """The runs of words that nobody has read, as they are written."""
        runs = []
        for start, end in self._unread_spans():
            if words := list(_WORD.finditer(self.text, start, end)):
                runs.append(self.text[words[0].start() : words[-1].end()])
        return runs

    def _unread_spans(self) -> list[tuple[int, int]]:
        flags = "".join("r" if is_read else "u" for is_read in self._is_read)
        return [match.span() for match in re.finditer("u+", flags)]
