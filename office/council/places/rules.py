"""Finds the commune that a written name meant on a day."""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterable
from datetime import date, timedelta

from msgspec import Struct

from office.council.places.tables import KINDS
from office.kit.tabular.words import normalize_text

_KIND = re.compile(r"(?:cu tri )?(?:ubnd )?(?:xa|phuong|dac khu|thi tran|tt|x|p) ")
_FORMER = re.compile(r"\W+(?:cũ|cu|trước đây)\W*$")
_TONE = re.compile("([\u0300\u0301\u0303\u0309\u0323])([a-z\u0302\u0306\u031b]*)")


def toned(name: str) -> str:
    """Return a name with each tone at the end of its syllable: `Thụy` and `Thuỵ` are one."""
    return _TONE.sub(r"\2\1", unicodedata.normalize("NFD", " ".join(name.lower().split())))


def split_kind(raw_value: str) -> tuple[str, str]:
    """Return the kind that a name begins with, if any, and the rest."""
    for kind, word in KINDS.items():
        start, rest = raw_value[: len(word)], raw_value[len(word) :]
        if normalize_text(start) == normalize_text(word) and rest.startswith(" "):
            return kind, rest[1:]
    return "", raw_value


class Commune(Struct, frozen=True, kw_only=True):
    id: int
    kind: str
    name: str
    district: str = ""
    group_name: str = ""
    first_day: date | None = None
    last_day: date | None = None
    successor: int | None = None

    @property
    def title(self) -> str:
        return f"{KINDS[self.kind]} {self.name}"

    def exists(self, day: date) -> bool:
        return (self.first_day or date.min) <= day <= (self.last_day or date.max)


class Gazetteer:
    def __init__(self, communes: Iterable[Commune]) -> None:
        self.by_id = {entry.id: entry for entry in communes}
        self._by_name: dict[str, list[Commune]] = defaultdict(list)
        for commune in self.by_id.values():
            self._by_name[normalize_text(commune.name)].append(commune)

    def candidates(self, raw_value: str, day: date, district: str = "") -> list[Commune]:
        """Return the communes that a name may mean.

        Tone marks, district, day and kind each narrow the choice, unless they would leave none.
        """
        raw_value, former = _FORMER.subn("", raw_value)
        bare = normalize_text(raw_value)
        kind = _KIND.match(bare)
        communes = self._by_name.get(bare) or self._by_name.get(
            bare[kind.end() if kind else 0 :], []
        )
        for fits in (
            lambda entry: toned(raw_value.rstrip(" .,;")).endswith(toned(entry.name)),
            lambda entry: (
                bool(district and entry.district)
                and normalize_text(entry.district) in normalize_text(district)
            ),
            lambda entry: bool(former and entry.last_day),
            lambda entry: entry.exists(day),
            lambda entry: bare.endswith(normalize_text(entry.title)),
        ):
            communes = [commune for commune in communes if fits(commune)] or communes
        return communes

    def find(self, raw_value: str, day: date, district: str = "") -> Commune | None:
        """Return the commune that a name means, or None if there is none or more than one."""
        communes = self.candidates(raw_value, day, district)
        return communes[0] if len(communes) == 1 else None

    def in_address(self, raw_value: str, day: date) -> Commune | None:
        """Return the commune that an address names, alone or between its commas."""
        parts = (raw_value, *map(str.strip, raw_value.split(",")[:8]))
        return next(filter(None, (self.find(part, day, raw_value) for part in parts)), None)

    def several(self, raw_value: str, day: date) -> list[Commune]:
        """Return the communes that a text lists, or nothing if it names fewer than two.

        A commune followed by its district or its successor counts as one.
        """
        communes = [
            commune
            for part in re.split("[,;]| và ", raw_value)
            if (commune := self.find(part, day))
        ]
        above = {normalize_text(entry.district).removeprefix("huyen ") for entry in communes}
        apart = {
            self.on(entry, day).id: entry
            for entry in communes
            if normalize_text(entry.name) not in above
        }
        return list(apart.values()) if len(apart) > 1 else []

    def heir(self, old: Commune, raw_value: str) -> Commune | None:
        """Return the named commune if it existed on the day after `old` ended, or else None."""
        day = old.last_day + timedelta(days=1) if old.last_day else date.max
        commune = self.find(raw_value, day)
        return commune if commune and commune.id != old.id and commune.exists(day) else None

    def on(self, commune: Commune, day: date) -> Commune:
        """Return a commune if it exists on a day, or else its successor on that day."""
        passed = {commune.id}
        while commune.successor and commune.successor not in passed and not commune.exists(day):
            passed.add(commune.successor)
            commune = self.by_id[commune.successor]
        return commune
