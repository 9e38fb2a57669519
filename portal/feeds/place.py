"""The commune that a feed is about. A subscription outlives the merger of its commune."""

from __future__ import annotations

from functools import cache
from typing import TYPE_CHECKING

from office.kit.written import id_in
from office.places.reading import gazetteer
from portal.opendata.single import found

if TYPE_CHECKING:
    from portal.opendata.published import Published


class Place:
    def __init__(self, public: Published) -> None:
        self._known, self._today = gazetteer(public.connection), public.today
        named = found(self._known.by_id.get(id_in(public.visit.path["place"])))
        self.commune = self._known.on(named, self._today)
        self._is_called = cache(self._answers_to)

    def among(self, *names: str) -> bool:
        return any(map(self._is_called, names))

    def _answers_to(self, name: str) -> bool:
        named = self._known.in_address(name, self._today)
        return named is not None and self._known.on(named, self._today) == self.commune
