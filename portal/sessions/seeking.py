"""Finds delegates by the commune or the name that a visitor types."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.meeting.sitting.names import found
from office.publishing.meetings.public import communes_meant
from office.publishing.sessions.public import Delegate

if TYPE_CHECKING:
    from collections.abc import Sequence

    from portal.kit.visit import Visit

LONGEST = 120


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
    by_place = {place: [it for it in delegates if place in it.constituency] for place in places}
    named = [it for it in delegates if found(words, it.name)]
    return Sought(typed, by_place | ({"": named} if named else {}))
