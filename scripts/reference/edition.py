"""A reference page in one language. Vietnamese that no catalogue has is in vietnamese.toml."""

import re
from collections.abc import Iterable, Mapping, Sequence

from scripts.reference.pages import Row, Undocumented, filled, table, written

CODE_OR_PLACE = re.compile(r"`[^`\n]+`|\{\{\w+\}\}")


class Edition:
    """Translates a page's English texts, each looked up by its wording.

    A reworded text therefore loses its translation, and the page is refused until it has a new one.
    """

    def __init__(self, name: str, translations: Mapping[str, str] | None = None) -> None:
        self.name = name
        self.language = "en" if translations is None else "vi"
        self._translations = translations or {}
        self._asked: set[str] = set()

    @classmethod
    def vietnamese(cls, name: str) -> Edition:
        """Return the Vietnamese edition of the page with this name."""
        entries = written("vietnamese")[name]
        return cls(name, {_unwrapped(entry["en"]): entry["vi"] for entry in entries})

    def say(self, english: str) -> str:
        """Return a text in this language. One that is nothing but code needs no translation."""
        if self.language == "en" or not any(map(str.isalpha, CODE_OR_PLACE.sub("", english))):
            return english
        wording = _unwrapped(english)
        self._asked.add(wording)
        return self._translations.get(wording, english)

    def table(self, heads: Sequence[str], rows: Iterable[Row]) -> str:
        """Return a table with translated heads."""
        return table([self.say(head) for head in heads], rows)

    def page(self, **places: str) -> str:
        """Return the filled mould, unless a translation is missing or left over."""
        text = filled(self.name, self.say, **places)
        known = self._translations.keys()
        wrong = [f"add a translation of “{one}”" for one in sorted(self._asked - known)]
        wrong += [f"remove the unused “{one}”" for one in sorted(known - self._asked)]
        if wrong:
            heading = f"scripts/reference/vietnamese.toml, [[{self.name}]]:"
            raise Undocumented("\n".join((heading, *wrong)))
        return text


def _unwrapped(text: str) -> str:
    return " ".join(text.split())
