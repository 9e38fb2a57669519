"""Finds delegates by the commune or the name that a visitor types."""

import re
from collections.abc import Sequence

from msgspec import Struct

from office.kit.tabular.words import normalize_text
from office.public.publishing.meetings.public import communes_meant
from office.public.publishing.sessions.public import Delegate
from portal.kit.requests import PortalRequest
from portal.kit.spelling import matches_name

LONGEST = 120
_UNIT = re.compile("^(?:xa|phuong|dac khu) ")
_COURTESY = re.compile(r"^(?:ong|ba|anh|chi|bac|co|chu|dai bieu|dong chi) ")


class DelegateSearch(Struct, frozen=True):
    typed: str
    found: dict[str, list[Delegate]]  # by commune; those found by name are under ""


def search_delegates(request: PortalRequest, delegates: Sequence[Delegate]) -> DelegateSearch:
    """Return the delegates for the commune or name in the query's `place`.

    If nothing matches, it tries again without words such as "xã" or "ông".
    """
    raw_value = request.query.get("place", "").strip()[:LONGEST]
    words = re.sub(r"[,.;]", " ", raw_value).strip()
    if not words:
        return DelegateSearch(raw_value, {})
    meant = communes_meant(request.db, raw_value, request.today)
    known = dict.fromkeys(place for delegate in delegates for place in delegate.constituency)
    places = [value for value in known if value in meant] or [
        value for value in known if matches_name(words, value)
    ]
    named = [delegate for delegate in delegates if matches_name(words, delegate.name)]
    if not places and not named and (bare := normalize_text(words)):
        places = [value for value in known if _mentions(bare, value)] or [
            value for value in known if matches_name(_UNIT.sub("", bare), value)
        ]
        named = [
            delegate
            for delegate in delegates
            if matches_name(_COURTESY.sub("", bare), delegate.name)
        ]
    by_place = {
        place: [delegate for delegate in delegates if place in delegate.constituency]
        for place in places
    }
    return DelegateSearch(raw_value, by_place | ({"": named} if named else {}))


def _mentions(raw_value: str, place: str) -> bool:
    """Return whether what is typed ends in a commune's name, with or without its spaces."""
    name = _UNIT.sub("", normalize_text(place))
    return bool(re.search(rf"\b{' ?'.join(map(re.escape, name.split()))}$", raw_value))
