"""Says which petitions come from one place, over mergers and changes of name.

The gazetteer is the office's list of present and former communes. A plain name is in lower case
without diacritics. "No place" is a `Place` with an empty key.
"""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterable
from datetime import date
from functools import cached_property

from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, select, true

from office.casework.petitions.likeness.terms import READ
from office.casework.petitions.tables import petitions
from office.council.places.queries import gazetteer
from office.council.places.rules import Commune, Gazetteer
from office.kit.tabular.words import normalize_text

_KIND = re.compile(r"^(?:xa|phuong|dac khu|thi tran) ")
_AFTER_KIND = r"(?<!hop tac)(?<! thi) (?:xa|phuong|dac khu|thi tran|tt|x|p)"
_TITLED = re.compile(r"(?i)(?<!tác )(?<!thị )(?<!địa )\b(?:xã(?! hội)|phường|thị trấn) (\w+ \w+)")
_BEFORE_PLACE = r"(?:^| o| tai| qua| thuoc| dan| ba con| cu tri| dia ban)"
_NOT_A_COMMUNE = r" (?:thon|xom|ap|buon|(?<!dia )ban|pho|duong|huyen|tinh|song|tac xa)"


class Place(Struct, frozen=True):
    """A commune of today, with the names and ids of all that were merged into it."""

    key: str  # empty where nobody said
    names: tuple[str, ...]  # plain, the longest first
    communes: tuple[int, ...] = ()

    def may_be(self, other: Place) -> bool:
        """Return whether two places may be the same. An unknown place may be any."""
        return self.key == other.key or not (self.key and other.key)


class Places:
    """Resolves petitions' places to the communes of today, and caches the results."""

    def __init__(self, gazetteer: Gazetteer) -> None:
        self._gazetteer = gazetteer
        self._known: dict[tuple[int | None, str], Place] = {}
        self._kin: dict[int, list[Commune]] = defaultdict(list)
        for commune in gazetteer.by_id.values():
            self._kin[gazetteer.on(commune, date.max).id].append(commune)

    def of(self, commune: int | None, raw_value: str) -> Place:
        """Return the commune of today, with all that it was made of."""
        if (commune, raw_value) not in self._known:
            self._known[commune, raw_value] = self._find(commune, raw_value)
        return self._known[commune, raw_value]

    def _find(self, commune: int | None, raw_value: str) -> Place:
        """Resolve a place through the gazetteer. An unlisted one is keyed by its plain name."""
        result = self._gazetteer.by_id.get(commune or 0) or self._gazetteer.find(
            raw_value, date.max
        )
        if result is None:
            parts = [normalize_text(part) for part in raw_value.split(",")]
            name = _KIND.sub("", next(filter(_KIND.match, parts), normalize_text(raw_value)))
            return Place(name, (name,) if name else ())
        now = self._gazetteer.on(result, date.max).id
        kin = self._kin[now]
        names = sorted(
            {normalize_text(entry.name) for entry in kin}, key=lambda name: (-len(name), name)
        )
        return Place(f"#{now}", tuple(names), tuple(entry.id for entry in kin))


class RegisterPlaces(Places):
    """Also knows the places as petitions give them, since the list of communes may be empty."""

    def __init__(self, connection: Connection) -> None:
        super().__init__(gazetteer(connection))
        self._written = connection.scalars(select(petitions.c.place).distinct()).all()

    @cached_property
    def names(self) -> list[str]:
        """All plain names, the longest first."""
        listed = {normalize_text(commune.name) for commune in self._gazetteer.by_id.values()}
        written = {name for place in self._written for name in self.of(None, place).names}
        return sorted(listed | written, key=lambda name: (-len(name), name))

    def condition(self, here: Place) -> ColumnElement[bool]:
        """Match the petitions that may be from this place."""
        if not here.key:
            return true()
        written = [place for place in self._written if here.may_be(self.of(None, place))]
        return petitions.c.commune.in_(here.communes) | petitions.c.place.in_(written)

    def of_text(self, text: str, commune: int | None = None, place: str = "") -> Place:
        """Return the given place, or else the commune that the text names, as in `xã Kim Lư`.

        If the text names none or several, return no place.
        """
        if commune or place:
            return self.of(commune, place)
        text = unicodedata.normalize("NFC", text[:READ])
        plain, names = f" {normalize_text(text)} ", []
        for name in (name for name in self.names if name in plain):
            plain, count = re.subn(f"{_AFTER_KIND} {name}(?= )", "", plain)
            names += [name] * count
        return self.only(names or filter(str.istitle, _TITLED.findall(text)))

    def only(self, names: Iterable[str]) -> Place:
        """Return the place that all these names mean, or no place if there is a choice."""
        found = set()
        for name in names:
            listed = self._gazetteer.candidates(name, date.max)
            found |= {self.of(commune.id, "") for commune in listed} or {self.of(None, name)}
        return found.pop() if len(found) == 1 else self.of(None, "")


def place_named_in(connection: Connection, text: str) -> Place:
    """Return the commune that a typed text names, with or without the word `xã`."""
    places = RegisterPlaces(connection)
    if (here := places.of_text(text)).key:
        return here
    plain = f" {normalize_text(text[:READ])} "
    # `Bình An` is a name, but `bình an` may be a wish.
    capitalized = normalize_text(" ".join(word if word.istitle() else "0" for word in text.split()))
    names = [
        name
        for name in places.names
        if " " in name
        and f" {name} " in plain
        and (name in capitalized or re.search(f"{_BEFORE_PLACE} {name} ", plain))
        and not re.search(f"{_NOT_A_COMMUNE} {name} ", plain)
    ]
    if not (here := places.only(names)).key:
        return here
    # A hamlet in another commune may have the same name.
    named = select(petitions.c.id).where(petitions.c.words.like(f"% {names[0]} %"))
    elsewhere = named.where(places.condition(here).is_not(true())).limit(1)
    return places.of(None, "") if connection.scalar(elsewhere) else here
