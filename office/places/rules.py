"""Which commune is meant by what somebody wrote on some day."""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterable
from datetime import date, timedelta

from msgspec import Struct

from office.kit.tables.words import plain
from office.places.tables import KINDS

_KIND = re.compile(r"(?:cu tri )?(?:ubnd )?(?:xa|phuong|dac khu|thi tran|tt|x|p) ")
_FORMER = re.compile(r"\W+(?:cũ|cu|trước đây)\W*$")
_TONE = re.compile("([\u0300\u0301\u0303\u0309\u0323])([a-z\u0302\u0306\u031b]*)")


def toned(name: str) -> str:
    """Return a name with each tone at the end of its syllable: `Thụy` and `Thuỵ` are one."""
    return _TONE.sub(r"\2\1", unicodedata.normalize("NFD", " ".join(name.lower().split())))


def split_kind(typed: str) -> tuple[str, str]:
    """Return the kind that a name begins with, if any, and the rest."""
    for kind, word in KINDS.items():
        if plain(typed[: len(word)]) == plain(word) and typed[len(word) :].startswith(" "):
            return kind, typed[len(word) + 1 :]
    return "", typed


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
    """All communes, past and present."""

    def __init__(self, communes: Iterable[Commune]) -> None:
        self.by_id = {one.id: one for one in communes}
        self._by_name: dict[str, list[Commune]] = defaultdict(list)
        for one in self.by_id.values():
            self._by_name[plain(one.name)].append(one)

    def candidates(self, typed: str, day: date, district: str = "") -> list[Commune]:
        """Return who may be meant. Marks, district, day and kind each narrow it if they can."""
        typed, former = _FORMER.subn("", typed)
        bare = plain(typed)
        kind = _KIND.match(bare)
        found = self._by_name.get(bare) or self._by_name.get(bare[kind.end() if kind else 0 :], [])
        for fits in (
            lambda one: toned(typed.rstrip(" .,;")).endswith(toned(one.name)),
            lambda one: bool(district and one.district) and plain(one.district) in plain(district),
            lambda one: bool(former and one.last_day),
            lambda one: one.exists(day),
            lambda one: bare.endswith(plain(one.title)),
        ):
            found = [one for one in found if fits(one)] or found
        return found

    def find(self, typed: str, day: date, district: str = "") -> Commune | None:
        """Return the commune, unless there is none or a person must choose."""
        found = self.candidates(typed, day, district)
        return found[0] if len(found) == 1 else None

    def in_address(self, typed: str, day: date) -> Commune | None:
        """Return the commune that an address names, alone or between its commas."""
        parts = (typed, *map(str.strip, typed.split(",")[:8]))
        return next(filter(None, (self.find(it, day, typed) for it in parts)), None)

    def several(self, typed: str, day: date) -> list[Commune]:
        """Return the communes of a list. A commune with its district or its heir is no list."""
        named = [it for part in re.split("[,;]| và ", typed) if (it := self.find(part, day))]
        above = {plain(it.district).removeprefix("huyen ") for it in named}
        apart = {self.on(it, day).id: it for it in named if plain(it.name) not in above}
        return list(apart.values()) if len(apart) > 1 else []

    def heir(self, old: Commune, typed: str) -> Commune | None:
        """Return the commune of that name that was there on the day after another's last."""
        day = old.last_day + timedelta(days=1) if old.last_day else date.max
        found = self.find(typed, day)
        return found if found and found.id != old.id and found.exists(day) else None

    def on(self, commune: Commune, day: date) -> Commune:
        """Return what a commune has become by a day."""
        passed = {commune.id}
        while commune.successor and commune.successor not in passed and not commune.exists(day):
            passed.add(commune.successor)
            commune = self.by_id[commune.successor]
        return commune
