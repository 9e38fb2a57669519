"""Computes Word's automatic list numbers, which are not stored in the text.

A list's `name` is its `numId`, and `depth` is a level of it, from 0. A series is a style of
numbering, named by how it writes one: "1", "01", "a", "A", "i" or "I".
"""

import re
from xml.etree.ElementTree import Element

from office.kit.tabular.formats.markup import child, integer, is_on, setting

_SERIES = {
    "decimalZero": "01",
    "lowerLetter": "a",
    "upperLetter": "A",
    "lowerRoman": "i",
    "upperRoman": "I",
    "none": "",
}
_PADDED = re.compile(r"0{1,4}1(?=,)")  # a custom format, such as "001, 002, 003, ..."
_ROMAN = {"C": 100, "XC": 90, "L": 50, "XL": 40, "X": 10, "IX": 9, "V": 5, "IV": 4, "I": 1}
_LAST_IN_LETTERS = 399
# Each paragraph of a list goes through these. Word has nine levels, and LibreOffice ten.
_MOST_LEVELS, _LONGEST_PATTERN = 10, 255


class Numbering:
    """The counters of a document's lists.

    Lists with the same definition share their counters, unless one overrides its start.
    """

    def __init__(self, root: Element) -> None:
        self._levels: dict[str, dict[int, Element]] = {}
        self._counts: dict[str, dict[int, int]] = {}
        self._starts: dict[str, dict[int, int]] = {}
        self._restarts: dict[tuple[str, int], int] = {}
        definitions = _definitions(root)
        counts: dict[Element, dict[int, int]] = {}
        for entry in root.findall("num"):
            name = entry.get("numId", "")
            definition = definitions.get(setting(entry, "abstractNumId"), Element(""))
            levels = (
                *definition.findall("lvl")[:_MOST_LEVELS],
                *entry.findall("lvlOverride/lvl")[:_MOST_LEVELS],
            )
            self._levels[name] = {integer(level.get("ilvl")): level for level in levels}
            self._starts[name] = {
                integer(level.get("ilvl")): integer(start)
                for level in levels
                if (start := setting(level, "start"))
            }
            self._counts[name] = counts.setdefault(definition, {})
            for override in entry.findall("lvlOverride"):
                if start := setting(override, "startOverride"):
                    self._restarts[name, integer(override.get("ilvl"))] = integer(start)

    def depth_of(self, name: str, style: str | None, default: int) -> int:
        levels = self._levels.get(name, {}).items()
        return next((at for at, level in levels if setting(level, "pStyle") == style), default)

    def next_label(self, name: str, depth: int) -> str:
        level = self._levels.get(name, {}).get(depth)
        if level is None:
            return ""
        counts = self._counts[name]
        # A level that is skipped uses up its first number, whether or not the label shows it.
        for higher in self._levels[name]:
            if higher < depth and higher not in counts:
                counts[higher] = self._restarts.pop((name, higher), self._start(name, higher))
        following = counts[depth] + 1 if depth in counts else self._start(name, depth)
        counts[depth] = self._restarts.pop((name, depth), following)
        for deeper in [other for other in counts if other > depth]:
            # A level may run on, as articles do through chapters.
            own = self._levels[name].get(deeper, Element(""))
            if depth < integer(setting(own, "lvlRestart"), deeper):
                del counts[deeper]
        pattern = setting(level, "lvlText")[:_LONGEST_PATTERN]
        legal = is_on(level, "isLgl")
        if setting(level, "numFmt") == "bullet" and pattern:
            # Offices put "+" one level below "-".
            return "+" if pattern in {"+", "\uf02b"} else "-"
        return re.sub(
            r"%(\d)",
            lambda match: self._numeral(name, int(match[1]) - 1, legal),
            pattern,
            count=_MOST_LEVELS,
        )

    def _start(self, name: str, depth: int) -> int:
        """Return a level's first number, which is 0 if it names none (ECMA-376, 17.9.25)."""
        return self._starts[name].get(depth, 0)

    def _numeral(self, name: str, depth: int, legal: bool) -> str:
        """Return a level's current number in its series. `legal` asks for Arabic figures."""
        level = self._levels[name].get(depth, Element(""))
        series = _series(level)
        if legal and not series.isdigit():
            series = "1"
        return format_number(self._counts[name].setdefault(depth, self._start(name, depth)), series)


def _series(level: Element) -> str:
    """Return how a level writes "one". Words and other scripts become figures."""
    style = child(level, ".//numFmt")  # a custom one comes before its fallback
    if padded := _PADDED.match(style.get("format", "")):
        return padded[0]
    return _SERIES.get(style.get("val", ""), "1")


def format_number(number: int, first: str) -> str:
    """Return a number in the series that begins with `first`."""
    if not first.isalpha() or not 0 < number <= _LAST_IN_LETTERS:
        return str(number).zfill(len(first)) if first else ""
    if first in {"a", "A"}:
        rounds, place = divmod(number - 1, 26)
        return chr(ord(first) + place) * (rounds + 1)
    numeral = ""
    for letters, worth in _ROMAN.items():
        times, number = divmod(number, worth)
        numeral += letters * times
    return numeral if first.isupper() else numeral.lower()


def _definitions(root: Element) -> dict[str, Element]:
    definitions = root.findall("abstractNum")
    styled = {
        style: definition
        for definition in definitions
        if (style := setting(definition, "styleLink"))
    }
    return {
        definition.get("abstractNumId", ""): styled.get(
            setting(definition, "numStyleLink"), definition
        )
        for definition in definitions
    }
