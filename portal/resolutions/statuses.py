"""The legal status (force) of each article and clause in a resolution's text.

Each is shown in place, because a link may open the text far below the whole act's status.
"""

from collections.abc import Mapping, Sequence
from datetime import date

from office.decisions.library.acts import Act, grounds_key
from office.decisions.record.life.force import Force
from office.decisions.record.life.relation import Limit
from office.decisions.record.life.rules import IN_FORCE
from office.public.publishing.resolutions.shapes import Wording
from office.sessions.documents.compare.clauses import Place
from portal.resolutions.articles import Part


class Statuses:
    """Says which status to show beside each article and clause of a text.

    For an earlier published version `act` is None. The whole act's `force` is then shown at every
    place, unless the act is in force.
    """

    def __init__(self, force: str, act: Act | None, texts: Sequence[Wording]) -> None:
        self._whole = "" if force in IN_FORCE else force
        # The text already shows what these have changed.
        self._included = {text.notation for text in texts if text.key}
        self._act = act

    def of_heading(self, part: Part) -> str:
        return self._of(Place(part.number), part.annex)

    def of_passages(self, part: Part) -> dict[int, str]:
        """Return statuses by position. A clause does not repeat that its whole article ended."""
        statuses, previous = {}, Place(part.number)
        for position, passage in enumerate(part.passages):
            place = passage.place
            if place.article and place != previous:
                status = self._of(place, part.annex)
                above = place.level > 1 and self._of(Place(*place[: place.level - 1]), part.annex)
                statuses[position] = status if status != above or status in IN_FORCE else ""
            previous = place
        return statuses

    def _of(self, place: Place, annex: int) -> str:
        """Return the status to show at a place, or "" for none. `annex` is 0 for the main text."""
        if self._act is None:
            return self._whole
        return self._act.status_beside(place, annex, without=self._included)

    def grounds(self, place: Place, annex: int) -> str:
        """Return the value of `?grounds=` that opens the reasons for a place's status."""
        return grounds_key(place, annex)

    def limits(self, place: Place, annex: int) -> list[Limit]:
        """Return the limits of time or area on a place's status."""
        return self._act.force(place, annex, without=self._included).limits if self._act else []

    def starts(self, place: Place, annex: int) -> date | None:
        """Return the first day of a place that is still to take effect."""
        return self._act.force(place, annex).starts if self._act else None


def describe_lapses(force: Force, public: Mapping[str, str]) -> list[tuple[str, str, str]]:
    """Describe the related acts that no longer apply.

    Each is its number, the key of the text that says how it ended, and the number of the act that
    ended it. `public` has the numbers of the acts that may be named, by key. Other numbers are left
    empty.
    """
    fates = []
    for lapse in (*force.lapses, *force.undone):
        cause = public.get(lapse.cause.source, "") if lapse.cause else ""
        how = f"by_{lapse.cause.kind}" if lapse.cause and cause else f"force_{lapse.status}"
        fates.append((public.get(lapse.key, ""), f"resolutions.{how}", cause))
    return list(dict.fromkeys(fates))
