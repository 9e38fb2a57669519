"""Says which petitions come from one place, over mergers and changes of name."""

import re
from collections import defaultdict
from datetime import date

from msgspec import Struct

from office.kit.tables.words import plain
from office.places.rules import Commune, Gazetteer

_KIND = re.compile(r"^(?:xa|phuong|dac khu|thi tran) ")


class Place(Struct, frozen=True):
    key: str  # empty where nobody said
    names: tuple[str, ...]  # plain, the longest first
    communes: tuple[int, ...] = ()


class Places:
    def __init__(self, gazetteer: Gazetteer) -> None:
        self._gazetteer = gazetteer
        self._known: dict[tuple[int | None, str], Place] = {}
        self._kin: dict[int, list[Commune]] = defaultdict(list)
        for one in gazetteer.by_id.values():
            self._kin[gazetteer.on(one, date.max).id].append(one)

    def of(self, commune: int | None, typed: str) -> Place:
        """Return the commune of today, with all that it was made of."""
        if (commune, typed) not in self._known:
            self._known[commune, typed] = self._find(commune, typed)
        return self._known[commune, typed]

    def _find(self, commune: int | None, typed: str) -> Place:
        found = self._gazetteer.by_id.get(commune or 0) or self._gazetteer.find(typed, date.max)
        if found is None:
            name = _KIND.sub("", plain(typed))
            return Place(name, (name,) if name else ())
        now = self._gazetteer.on(found, date.max).id
        kin = self._kin[now]
        names = sorted({plain(one.name) for one in kin}, key=lambda name: (-len(name), name))
        return Place(f"#{now}", tuple(names), tuple(one.id for one in kin))
