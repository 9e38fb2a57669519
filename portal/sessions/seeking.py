"""Finds delegates by the commune or the name that a visitor types."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from msgspec import Struct

from office.kit.tables.words import plain
from office.publishing.meetings.public import communes_meant
from office.publishing.sessions.public import Delegate
from portal.kit.spelling import found

if TYPE_CHECKING:
    from collections.abc import Sequence

    from portal.kit.visit import Visit

LONGEST = 120
_COURTESY = re.compile(r"^(?:ong|ba|anh|chi|bac|co|chu|dai bieu|dong chi) ")


class Sought(Struct, frozen=True):
    typed: str
    found: dict[str, list[Delegate]]  # by commune; those found by name are under ""


def sought(visit: Visit, delegates: Sequence[Delegate]) -> Sought:
    typed = visit.query.get("place", "").strip()[:LONGEST]
    words = re.sub(r"[,.;]", " ", typed).strip()
    if not words:
        return Sought(typed, {})
    with visit.office.connect() as connection:
        meant = communes_meant(connection, typed, visit.today)
    known = dict.fromkeys(place for it in delegates for place in it.constituency)
    places = [it for it in known if it in meant] or [it for it in known if found(words, it)]
    named = [it for it in delegates if found(words, it.name)]
    if not places and not named and (bare := plain(words)):
        places = [it for it in known if _mentions(bare, it)]
        named = [it for it in delegates if found(_COURTESY.sub("", bare), it.name)]
    by_place = {place: [it for it in delegates if place in it.constituency] for place in places}
    return Sought(typed, by_place | ({"": named} if named else {}))


def _mentions(typed: str, place: str) -> bool:
    """Whether what is typed ends in the commune's name, with or without its spaces."""
    name = re.sub("^(?:xa|phuong|dac khu) ", "", plain(place))
    return bool(re.search(rf"\b{' ?'.join(map(re.escape, name.split()))}$", typed))
