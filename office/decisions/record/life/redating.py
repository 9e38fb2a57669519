"""Finds what each relation does to the provisions that give another act's first and last days."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date

from msgspec import Struct, convert
from msgspec.structs import replace
from sqlalchemy import Connection, select

from office.decisions.record.life.matching import law_name
from office.decisions.record.life.relation import WHOLE, Redating, Relation, contains, overlaps
from office.decisions.record.life.rules import (
    AMENDS,
    ENDS,
    KEEPS_DATES,
    OWN_DATES,
    REPEALS,
    STARTS,
    SUSPENDS,
)
from office.decisions.record.life.tables import date_provisions
from office.decisions.record.resolutions.register import at_least
from office.sessions.documents.compare.clauses import Place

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
    def target(self) -> tuple[str, object]:
        """What the provision dates: the first or last day, and of which places or part."""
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
    for relation in relations:
        may_change_dates = relation.kind == AMENDS or (relation.part and relation.kind in _STOPS)
        if relation.kind in OWN_DATES:
            dates[relation.source].append(relation)
        elif relation.to and relation.by and may_change_dates:
            upon[relation.to.key].append(relation)
    readings = _load_readings(
        connection, {*upon, *(relation.source for acting in upon.values() for relation in acting)}
    )
    found = {}
    for key, acting in upon.items():
        provisions = [
            provision
            for provision in readings[key].provisions
            if _is_registered(provision, dates[key])
        ]
        for relation in sorted(acting, key=lambda relation: relation.since):
            rewordings = _rewordings(relation, readings[relation.source])
            read = dict.fromkeys(_redatings(relation, rewordings, provisions))
            found[id(relation)] = _as_typed(relation, tuple(read))
            provisions += [provision for rewording in rewordings for provision in rewording.dates]
    return [
        replace(relation, redatings=found[id(relation)]) if found.get(id(relation)) else relation
        for relation in relations
    ]


def _load_readings(connection: Connection, keys: set[str]) -> dict[str, DateReading]:
    """Return what the library has read in these acts; an empty reading for any other key."""
    query = select(date_provisions).where(at_least(date_provisions.c.act, keys))
    rows = connection.execute(query) if keys else ()
    return defaultdict(DateReading, {act: convert(reading, DateReading) for act, reading in rows})


def _is_registered(provision: DateProvision, dates: Sequence[Relation]) -> bool:
    """Return whether the register has a provision's date. A clerk may have rejected a part's."""
    return not provision.part or any(
        part_date.kind == provision.kind
        and (part_date.part == provision.part or set(part_date.places) & set(provision.places))
        for part_date in dates
    )


def _rewordings(relation: Relation, reading: DateReading) -> list[Rewording]:
    """Return the new words at the relation's places.

    A place for which the text gives none gets a rewording that is not `is_read`.
    """
    relevant = [
        rewording
        for rewording in reading.rewordings
        if relation.kind == AMENDS and _is_about(rewording, relation)
    ]
    if relation.places:
        relevant = [
            rewording
            for rewording in relevant
            if any(overlaps(rewording.place, place) for place in relation.places)
        ]
        unread = (
            at
            for at in relation.places
            if not any(overlaps(rewording.place, at) for rewording in relevant)
        )
        return [*relevant, *map(Rewording, unread)]
    if relation.part:
        return [*relevant, Rewording(WHOLE)] if ABOUT_TIME.search(relation.part) else relevant
    return relevant or [Rewording(WHOLE)] * reading.has_text


def _is_about(rewording: Rewording, relation: Relation) -> bool:
    if rewording.number and relation.cited.notation:
        return rewording.number == relation.cited.notation
    return bool(rewording.law) and rewording.law == law_name(relation.cited.title)


def _redatings(
    relation: Relation, rewordings: Sequence[Rewording], provisions: Sequence[DateProvision]
) -> Iterator[Redating]:
    """Yield the first and last days that these rewordings change, or may change."""
    for rewording in (rewording for rewording in rewordings if not rewording.is_harmless):
        at = rewording.place
        if rewording.is_unclear:
            yield from (Redating(at, kind) for kind in OWN_DATES)
        if at == WHOLE:
            yield from _unlocated(relation, provisions)
            continue
        here = [provision for provision in provisions if _stands_at(provision, at, relation)]
        elsewhere = {provision.target for provision in provisions if provision not in here}
        for new in rewording.dates:
            is_clear = new.target not in elsewhere
            yield Redating(at, new.kind, new.part, new.places, new.day, is_clear=is_clear)
        given = {provision.target for provision in rewording.dates}
        for old in (provision for provision in here if provision.target not in given):
            yield from _taken_away(relation, rewording, old)
        if relation.kind == AMENDS and not rewording.is_read:
            dated = (
                provision
                for provision in provisions
                if any(overlaps(at, dated_place) for dated_place in provision.places)
            )
            yield from (
                Redating(at, provision.kind, provision.part, provision.places)
                for provision in dated
            )


def _unlocated(relation: Relation, provisions: Sequence[DateProvision]) -> Iterator[Redating]:
    """Yield every last day as unknown: an amendment that names no place may have moved any."""
    if relation.to and (relation.to.expires or relation.to.period_end):
        yield Redating(WHOLE, ENDS)
    parts = (provision for provision in provisions if provision.kind == ENDS and provision.part)
    yield from (Redating(WHOLE, ENDS, provision.part, provision.places) for provision in parts)


def _stands_at(provision: DateProvision, place: Place, relation: Relation) -> bool:
    """Return whether a date provision overlaps a place that a relation changes.

    Both must be in the act's own articles, or both in an annex.
    """
    is_there = bool(provision.place.article) and overlaps(provision.place, place)
    return is_there and bool(provision.annex) == relation.in_annex


def _taken_away(relation: Relation, rewording: Rewording, old: DateProvision) -> Iterator[Redating]:
    """Yield what becomes of a day whose provision is repealed, or no longer gives it."""
    at, is_stopped = rewording.place, relation.kind in _STOPS
    goes_too = old.places and all(
        any(contains(place, dated_place) for place in relation.places) for dated_place in old.places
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
    """Return the redatings, with what a clerk has typed in place of what the parser read.

    The typed day is the whole act's, unless all that was read of its kind is about one part. Return
    none if the clerk says that the relation changes no day.
    """
    if relation.redates in ("", KEEPS_DATES):
        return () if relation.redates else read
    targets = {
        (redating.part, redating.places) for redating in read if redating.kind == relation.redates
    }
    part, places = targets.pop() if len(targets) == 1 else ("", ())
    typed = Redating(WHOLE, relation.redates, part, places, relation.new_day or date.max)
    others = (
        redating
        for redating in read
        if redating.day and (redating.kind, redating.part) != (typed.kind, typed.part)
    )
    return (*others, replace(typed, is_typed=True))
