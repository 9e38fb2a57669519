"""Which clause a result quotes, and what later acts have done to it."""

import re
from collections.abc import Sequence
from datetime import date
from functools import cached_property

from msgspec import Struct
from sqlalchemy import Connection, select

from office.decisions.library.acts import Act, grounds_key, load_acts
from office.decisions.library.search.passages import Passage, prefer_in_force
from office.decisions.library.tables import passages
from office.decisions.record.life.force import Force
from office.decisions.record.life.rules import OUTDATED, REPEALS, SUSPENDS
from office.decisions.record.resolutions.effect import Relation
from office.decisions.record.resolutions.text.fragments import Fragment, units_of
from office.sessions.documents.compare.clauses import Place
from office.text.official.document import Paragraph


class Provision(Struct, frozen=True, dict=True):
    """A passage's article, or its quoted clause or point where these differ in status."""

    act: Act
    passage: Passage
    place: Place
    quote: str  # ends with the place, so that the status is true of all of it

    @cached_property
    def force(self) -> Force:
        return self.act.force(self.place, self.passage.annex)

    @property
    def status(self) -> str:
        return self.force.status

    @property
    def grounds(self) -> str:
        """The `grounds_key` of the place."""
        return grounds_key(self.place, self.passage.annex)

    @property
    def changes(self) -> tuple[Relation, ...]:
        return self.force.changes

    @property
    def repeals(self) -> list[Relation]:
        """What the passage has repealed or suspended, whether or not the library has that act."""
        return [
            relation
            for relation in self.act.made
            if relation.kind in (*REPEALS, SUSPENDS) and self._cites(relation)
            if relation in self.act.fate_of(relation)
        ]

    def _cites(self, relation: Relation) -> bool:
        """Return whether the passage has the number of the act that a relation changes."""
        serial = "/".join(relation.label.lstrip("0").split("/")[:2])
        return bool(re.search(rf"(?<!\d)0*{re.escape(serial)}", self.passage.text))


def load_provisions(
    connection: Connection, found: Sequence[Passage], day: date
) -> dict[Passage, Provision]:
    """Return each passage's provision as of a day. Those of unknown acts are left out."""
    acts = load_acts(connection, {passage.act for passage in found}, day) if found else {}
    return {
        passage: _locate(connection, acts[passage.act], passage)
        for passage in found
        if passage.act in acts
    }


def rank_provisions(connection: Connection, found: Sequence[Passage], day: date) -> list[Provision]:
    """Order a search's passages so that what applies on the day comes first."""
    loaded = load_provisions(connection, found, day)
    ended = {passage for passage in loaded if loaded[passage].status in OUTDATED}
    ranked = [loaded[passage] for passage in prefer_in_force(list(loaded), ended)]
    return [ranked[position] for position in amendments_first(ranked)]


def amendments_first(results: Sequence[Provision | None]) -> list[int]:
    """Return the positions, with an amending act's best passage moved above what it changes.

    None stands for a result that is no act. An exact match was asked for, and is not overtaken.
    """
    best: dict[str, tuple[int, Passage]] = {}
    for position, result in enumerate(results):
        is_current = result and result.status not in OUTDATED
        if result and is_current and (result.passage.article or result.passage.annex):
            best.setdefault(result.act.key, (position, result.passage))
    order: list[int] = []
    seen: set[int] = set()

    def add(position: int) -> None:
        if position in seen:
            return
        seen.add(position)
        result = results[position]
        for change in result.changes if result and not result.passage.exact else ():
            # A change that names no place may be about something else, so it must fit well.
            if change.source in best and (change.places or best[change.source][1].close):
                add(best[change.source][0])
        order.append(position)

    for position in range(len(results)):
        add(position)
    return order


def _locate(connection: Connection, act: Act, passage: Passage) -> Provision:
    """Return the provision that a passage quotes, narrowed to the level at which it was changed."""
    article = Place(passage.article)
    changed = act.force(article, passage.annex).places
    depth = max((place.level for place in changed if place.article == passage.article), default=0)
    if depth < 2 or not passage.article:
        return Provision(act, passage, article, passage.quote)
    earlier = _earlier_paragraphs(connection, passage)
    lines = earlier + passage.text.split("\n")
    units = units_of([Fragment(str(at), Paragraph(line)) for at, line in enumerate(lines)])
    places = [Place(passage.article, *unit.place[1:depth]) for unit in units.values()]
    start = len(earlier) + passage.paragraph
    place, level = places[start], places[start].level
    end = next((at for at in range(start, len(lines)) if places[at][:level] != place[:level]), None)
    return Provision(act, passage, place, " ".join(lines[start:end]))


def _earlier_paragraphs(connection: Connection, passage: Passage) -> list[str]:
    """Return the paragraphs of the same article that come before a passage.

    A long article is stored in several passages, and a clause may begin in an earlier one.
    """
    query = select(passages.c.text).where(passages.c.id < passage.id).order_by(passages.c.id)
    query = query.filter_by(act=passage.act, annex=passage.annex, article=passage.article)
    return [line for text in connection.scalars(query) for line in text.split("\n")]
