"""Finds what each relation does to the provisions that give another act's first and last days."""

from __future__ import annotations

import re
from collections import defaultdict
from datetime import date
from typing import TYPE_CHECKING

from msgspec import Struct, convert
from msgspec.structs import replace
from sqlalchemy import select

from office.documents.compare.clauses import Place
from office.record.life.matching import law_name
from office.record.life.relation import WHOLE, Redating, Relation, contains, overlaps
from office.record.life.rules import AMENDS, ENDS, KEEPS_DATES, OWN_DATES, REPEALS, STARTS, SUSPENDS
from office.record.life.tables import date_provisions
from office.record.resolutions.register import at_least

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from sqlalchemy import Connection

ABOUT_TIME = re.compile(
    r"hiệu lực|thời (?:hạn|gian|điểm)|kéo dài|gia hạn|giai đoạn|đến (?:hết|năm|ngày)", re.IGNORECASE
)
_STOPS = (*REPEALS, SUSPENDS)


class DateProvision(Struct, frozen=True, omit_defaults=True):
    """A provision that gives a first or last day to its act, or to the `part` of it."""

    place: Place
    kind: str
    part: str = ""
    places: tuple[Place, ...] = ()
    annex: int = 0
    day: date | None = None  # only in a rewording; the register has an act's own days

    @property
    def subject(self) -> tuple[str, object]:
        return self.kind, self.places or self.part


class Rewording(Struct, frozen=True, omit_defaults=True):
    """What an act puts at a place of another act, which it names by number or as a law."""

    place: Place
    number: str = ""
    law: str = ""
    is_read: bool = False  # all of the new words are known, and `dates` has their days
    is_unclear: bool = False  # they say something about force that was not understood
    is_harmless: bool = False  # it only exchanges words that have nothing to do with time
    dates: tuple[DateProvision, ...] = ()


class DateReading(Struct, frozen=True, omit_defaults=True):
    """What the library has read in one text."""

    has_text: bool = False
    provisions: tuple[DateProvision, ...] = ()
    rewordings: tuple[Rewording, ...] = ()


def add_redatings(connection: Connection, relations: Sequence[Relation]) -> list[Relation]:
    """Add to each amendment, and each repeal or suspension of a part, the days that it changes."""
    upon: dict[str, list[Relation]] = defaultdict(list)
    dates: dict[str, list[Relation]] = defaultdict(list)
    for it in relations:
        if it.kind in OWN_DATES:
            dates[it.source].append(it)
        elif it.to and it.by and (it.kind == AMENDS or (it.part and it.kind in _STOPS)):
            upon[it.to.key].append(it)
    readings = _load(connection, {*upon, *(it.source for own in upon.values() for it in own)})
    found = {}
    for key, own in upon.items():
        provisions = [it for it in readings[key].provisions if _is_registered(it, dates[key])]
        for relation in sorted(own, key=lambda it: it.since):
            rewordings = _rewordings(relation, readings[relation.source])
            read = dict.fromkeys(_redatings(relation, rewordings, provisions))
            found[id(relation)] = _as_typed(relation, tuple(read))
            provisions += [it for one in rewordings for it in one.dates]
    return [replace(it, redatings=found[id(it)]) if found.get(id(it)) else it for it in relations]


def _load(connection: Connection, keys: set[str]) -> dict[str, DateReading]:
    query = select(date_provisions).where(at_least(date_provisions.c.act, keys))
    rows = connection.execute(query) if keys else ()
    return defaultdict(DateReading, {act: convert(it, DateReading) for act, it in rows})


def _is_registered(provision: DateProvision, dates: Sequence[Relation]) -> bool:
    """Say whether a part has such a date, for a clerk may have rejected it."""
    return not provision.part or any(
        it.kind == provision.kind
        and (it.part == provision.part or set(it.places) & set(provision.places))
        for it in dates
    )


def _rewordings(relation: Relation, reading: DateReading) -> list[Rewording]:
    """Return the new words at the relation's places. What the text does not give is unread."""
    own = [it for it in reading.rewordings if relation.kind == AMENDS and _names(it, relation)]
    if relation.places:
        own = [it for it in own if any(overlaps(it.place, place) for place in relation.places)]
        unread = (at for at in relation.places if not any(overlaps(it.place, at) for it in own))
        return [*own, *map(Rewording, unread)]
    if relation.part:
        return [*own, Rewording(WHOLE)] if ABOUT_TIME.search(relation.part) else own
    return own or [Rewording(WHOLE)] * reading.has_text


def _names(rewording: Rewording, relation: Relation) -> bool:
    if rewording.number and relation.cited.notation:
        return rewording.number == relation.cited.notation
    return bool(rewording.law) and rewording.law == law_name(relation.cited.title)


def _redatings(
    relation: Relation, rewordings: Sequence[Rewording], provisions: Sequence[DateProvision]
) -> Iterator[Redating]:
    for rewording in (it for it in rewordings if not it.is_harmless):
        at = rewording.place
        if rewording.is_unclear:
            yield from (Redating(at, kind) for kind in OWN_DATES)
        if at == WHOLE:
            yield from _unlocated(relation, provisions)
            continue
        here = [it for it in provisions if _stands_at(it, at, relation)]
        elsewhere = {it.subject for it in provisions if it not in here}
        for new in rewording.dates:
            is_clear = new.subject not in elsewhere
            yield Redating(at, new.kind, new.part, new.places, new.day, is_clear=is_clear)
        given = {it.subject for it in rewording.dates}
        for old in (it for it in here if it.subject not in given):
            yield from _taken_away(relation, rewording, old)
        if relation.kind == AMENDS and not rewording.is_read:
            dated = (it for it in provisions if any(overlaps(at, own) for own in it.places))
            yield from (Redating(at, it.kind, it.part, it.places) for it in dated)


def _unlocated(relation: Relation, provisions: Sequence[DateProvision]) -> Iterator[Redating]:
    """An amendment that names no place may have moved any last day."""
    if relation.to and (relation.to.expires or relation.to.period_end):
        yield Redating(WHOLE, ENDS)
    parts = (it for it in provisions if it.kind == ENDS and it.part)
    yield from (Redating(WHOLE, ENDS, it.part, it.places) for it in parts)


def _stands_at(provision: DateProvision, place: Place, relation: Relation) -> bool:
    is_there = bool(provision.place.article) and overlaps(provision.place, place)
    return is_there and bool(provision.annex) == relation.in_annex


def _taken_away(relation: Relation, rewording: Rewording, old: DateProvision) -> Iterator[Redating]:
    """Yield what becomes of a day whose provision is repealed, or no longer gives it."""
    at, is_stopped = rewording.place, relation.kind in _STOPS
    goes_too = old.places and all(
        any(contains(place, own) for place in relation.places) for own in old.places
    )
    if is_stopped and goes_too:
        return
    if old.kind == STARTS:
        yield Redating(at, STARTS, old.part, old.places)
    if not (is_stopped or rewording.is_read):
        yield Redating(at, ENDS, old.part, old.places)
    elif old.kind == ENDS:  # nothing says that it has no end now
        yield Redating(at, ENDS, old.part, old.places, date.max, is_clear=False)


def _as_typed(relation: Relation, read: tuple[Redating, ...]) -> tuple[Redating, ...]:
    """Put what a clerk has typed in place of what was read.

    The day is the whole act's, unless all that was read of its kind is about one part.
    """
    if relation.redates in ("", KEEPS_DATES):
        return () if relation.redates else read
    subjects = {(it.part, it.places) for it in read if it.kind == relation.redates}
    part, places = subjects.pop() if len(subjects) == 1 else ("", ())
    typed = Redating(WHOLE, relation.redates, part, places, relation.new_day or date.max)
    others = (it for it in read if it.day and (it.kind, it.part) != (typed.kind, typed.part))
    return (*others, replace(typed, is_typed=True))
