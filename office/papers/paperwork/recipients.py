"""Finds the bodies that a paper's words name, to propose them as its recipients."""

import re
from collections.abc import Iterable
from datetime import date

from sqlalchemy import Connection, func, select

from office.kit.council.profile import current_profile
from office.kit.rights.tables import OUTSIDE_KINDS, unit
from office.kit.tabular.words import normalize_text

_LONG_NAMES = {"UBND": "[Ủủ]y ban nhân dân|[Uu]ỷ ban nhân dân", "HĐND": "[Hh]ội đồng nhân dân"}
_BODY = re.compile(r"\b(UBND (?:tỉnh|thành phố)|(?:UBND|HĐND) (?:xã|phường|đặc khu))\b((?: \w+)*)")


def known_bodies(connection: Connection, today: date) -> list[str]:
    query = select(unit.c.name).where(
        unit.c.kind.in_(("committee", *OUTSIDE_KINDS)),
        func.coalesce(unit.c.last_day, today) >= today,
    )
    return list(connection.scalars(query.order_by(unit.c.id)))


def named_bodies(
    connection: Connection, words: str, today: date, listed: Iterable[str] = ()
) -> list[str]:
    """Return the committees, departments and communes in a text that are not yet `listed`."""
    units = known_bodies(connection, today)
    text = _comparable(words)
    found = [name for name in units if _comparable(name) in text]
    for name in _authorities(words):
        # "UBND tỉnh" is the unit "UBND tỉnh Hương Giang", if there is one.
        longer = [other for other in units if _comparable(name) in _comparable(other)]
        found.append(longer[0] if len(longer) == 1 else name)
    known, bodies = [_comparable(name) for name in listed], []
    for name in found:
        if not any(_is_same_body(_comparable(name), other) for other in known):
            known.append(_comparable(name))
            bodies.append(name)
    return bodies


def _is_same_body(name: str, other: str) -> bool:
    """Return whether one name is short for the other. A bare `UBND` is not a commune's."""
    short, long = sorted((name, other), key=len)
    is_commune = long.split()[1:2] in (["xa"], ["phuong"], ["dac"])
    return short in long and not (is_commune and len(short.split()) == 1)


def _shortened(words: str) -> str:
    for short, long in _LONG_NAMES.items():
        words = re.sub(long, short, words)
    return words


def _comparable(words: str) -> str:
    """Abbreviate and normalize words, with a space at each end so that only whole words match."""
    return f" {normalize_text(_shortened(words))} "


def _authorities(words: str) -> Iterable[str]:
    """Yield each People's Committee and commune's council, with the place that follows it."""
    for body, rest in _BODY.findall(_shortened(words).replace(" UBND", ", UBND")):
        place: list[str] = []
        for word in rest.split():
            if not (word.istitle() or (word.isdigit() and not place)):
                break
            place.append(word)
        if place or body in ("UBND tỉnh", "UBND thành phố", f"UBND {current_profile().level_word}"):
            yield " ".join((body, *place))
