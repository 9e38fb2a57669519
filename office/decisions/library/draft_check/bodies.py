"""Finds the names of bodies and places that no longer exist on a day."""

import re
from collections.abc import Iterable, Iterator
from datetime import date, timedelta
from functools import lru_cache
from typing import NamedTuple

from sqlalchemy import Connection, select

from office.council.places.queries import gazetteer
from office.council.places.rules import toned
from office.council.units.tables import mergers
from office.decisions.library.draft_check import reform
from office.kit.rights.tables import unit

_WORD = re.compile(r"\w+|[.;:]")
_SPELLED_OUT = {"ubnd": "ủy ban nhân dân", "hđnd": "hội đồng nhân dân", "và": ""}
# The text itself says that the name is a former one.
_FORMER = re.compile(
    r"(?:,? (?:huyện|tỉnh|thị xã|thành phố))?(?P<name>(?: \w+){0,4}?),? ?\(?"
    r"\b(?:cũ|trước đây|trước (?:khi )?(?:sắp xếp|sáp nhập|hợp nhất)|nay (?:là|thuộc))\b"
)
_NEXT_WORD = re.compile(r" (\w)")

Name = tuple[str, ...]


class AbolishedBody(NamedTuple):
    name: str
    since: date  # the first day without it
    successor: str = ""
    is_place: bool = False


class BodyFinder:
    """Finds the names of abolished bodies in a text.

    It matches the longest name, so that a present body hides a former one within its name.
    """

    def __init__(self, abolished: Iterable[AbolishedBody], present: Iterable[str]) -> None:
        self._bodies: dict[Name, AbolishedBody | None] = {
            _name(body.name): body for body in abolished
        }
        self._bodies |= dict.fromkeys(map(_name, present))
        self._prefixes = {name[: end + 1] for name in self._bodies for end in range(len(name))}

    def find(self, text: str) -> Iterator[tuple[int, int, AbolishedBody]]:
        words = [(word, match) for match in _WORD.finditer(text) for word in _words(match[0])]
        end = 0
        for first, (_, opening) in enumerate(words):
            if opening.start() < end:
                continue
            name: Name = ()
            body = None
            for index in range(first, len(words)):
                word, match = words[index]
                name += (word,)
                if name not in self._prefixes:
                    break
                if name in self._bodies:
                    body, end = self._bodies[name], match.end()
            if body and _is_meant(body, text, opening.start(), end):
                yield opening.start(), end, body


def load_bodies(connection: Connection, day: date) -> BodyFinder:
    """Return a finder of the bodies and places that no longer exist on a day.

    It combines the national reform with the council's own lists of bodies and communes.
    """
    abolished = [body for body in _national_bodies() if body.since <= day]
    national = {_name(body.name) for body in abolished}
    present = []
    heir = unit.alias()
    merged = unit.outerjoin(mergers, mergers.c.unit == unit.c.id)
    query = select(unit.c.name, unit.c.last_day, heir.c.name).select_from(
        merged.outerjoin(heir, heir.c.id == mergers.c.heir)
    )
    for name, last_day, successor in connection.execute(query):
        if last_day and last_day < day:
            abolished.append(AbolishedBody(name, last_day + timedelta(days=1), successor or ""))
        elif _name(name) not in national:  # the council's list may be out of date
            present.append(name)
    communes = gazetteer(connection)
    for commune in communes.by_id.values():
        if commune.last_day and commune.last_day < day:
            current, since = communes.on(commune, day), commune.last_day + timedelta(days=1)
            successor = current.title if current.exists(day) else ""
            abolished.append(AbolishedBody(commune.title, since, successor, is_place=True))
        else:
            present.append(commune.title)
        if commune.district and day >= reform.TWO_TIERS:
            district = "huyện " + re.sub(r"^[Hh]uyện ", "", commune.district)
            abolished.append(AbolishedBody(district, reform.TWO_TIERS, is_place=True))
    return BodyFinder(abolished, present)


def _national_bodies() -> Iterator[AbolishedBody]:
    for successor, names in reform.PORTFOLIOS.items():
        for name in names:
            for kind in ("Bộ", "Sở"):
                heir = f"{kind} {successor}"
                yield AbolishedBody(f"{kind} {name}", reform.MINISTRIES_MERGED, heir)
    yield AbolishedBody("Ủy ban Dân tộc", reform.MINISTRIES_MERGED, "Bộ Dân tộc và Tôn giáo")
    for successor, names in reform.PROVINCES.items():
        for name in names:
            yield AbolishedBody(f"tỉnh {name}", reform.TWO_TIERS, successor, is_place=True)
    for name in reform.DISTRICT_LEVEL:
        yield AbolishedBody(name, reform.TWO_TIERS)


def _is_meant(body: AbolishedBody, text: str, start: int, end: int) -> bool:
    """Return whether the words from `start` to `end` name the body as if it still existed.

    They do not if the text calls it a former one, or if they are ordinary words or part of a longer
    name.
    """
    former = _FORMER.match(text, end)
    if former and not any(word.islower() for word in former["name"].split()):
        return False
    written = text[start:end]
    if written.islower() and (body.successor or body.is_place):
        return False  # "cán bộ giao thông vận tải" names no ministry
    following = _NEXT_WORD.match(text, end)
    is_longer = following and following[1].isupper() and not written.isupper()
    return not (body.is_place and is_longer)


def _name(text: str) -> Name:
    """Split a name into the normalised words by which names are compared."""
    return tuple(word for written in _WORD.findall(text) for word in _words(written))


@lru_cache(maxsize=8192)
def _words(written: str) -> Name:
    """Normalise one written word. An abbreviation gives several words, and "và" gives none."""
    return tuple(toned(_SPELLED_OUT.get(written.lower(), written)).split())
