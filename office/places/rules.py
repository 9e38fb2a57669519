"""Which commune is meant by what somebody wrote on some day."""

import re
from collections import defaultdict
from collections.abc import Iterable
from datetime import date

from msgspec import Struct

from office.kit.tables.words import plain, spoken
from office.places.tables import KINDS

_KIND = re.compile(r"(?:cu tri )?(?:ubnd )?(?:xa|phuong|dac khu|thi tran|tt|x|p) ")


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
        """Return who may be meant. Marks, the district and the day each narrow it if they can."""
        bare = plain(typed)
        kind = _KIND.match(bare)
        found = self._by_name.get(bare) or self._by_name.get(bare[kind.end() if kind else 0 :], [])
        for fits in (
            lambda one: spoken(typed).endswith(spoken(one.name)),
            lambda one: bool(district and one.district) and plain(one.district) in plain(district),
            lambda one: one.exists(day),
        ):
            found = [one for one in found if fits(one)] or found
        return found

    def find(self, typed: str, day: date, district: str = "") -> Commune | None:
        """Return the commune, unless there is none or a person must choose."""
        found = self.candidates(typed, day, district)
        return found[0] if len(found) == 1 else None

    def on(self, commune: Commune, day: date) -> Commune:
        """Return what a commune has become by a day."""
        passed = {commune.id}
        while commune.successor and commune.successor not in passed and not commune.exists(day):
            passed.add(commune.successor)
            commune = self.by_id[commune.successor]
        return commune
