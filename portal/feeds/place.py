"""The commune that a feed is about. A subscription outlives the merger of its commune."""

from functools import cache

from office.council.places.queries import gazetteer
from office.kit.formats import parse_id
from office.kit.shortcuts import truthy_or_404
from portal.opendata.published import PublicData


class Place:
    """The commune in the request's path or, if it has been merged, its successor."""

    def __init__(self, public: PublicData) -> None:
        self._known, self._today = gazetteer(public.connection), public.today
        commune = truthy_or_404(self._known.by_id.get(parse_id(public.request.path["place"])))
        self.commune = self._known.on(commune, self._today)
        self._is_called = cache(self._answers_to)

    def among(self, *names: str) -> bool:
        """Return whether one of some names or addresses means this commune."""
        return any(map(self._is_called, names))

    def _answers_to(self, name: str) -> bool:
        """Return whether a name or address means this commune, or one that was merged into it."""
        commune = self._known.in_address(name, self._today)
        return commune is not None and self._known.on(commune, self._today) == self.commune
