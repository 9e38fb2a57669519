"""What has happened to a petition, day by day."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, NamedTuple

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from office.publishing.outcomes.proofs import Proof
    from office.publishing.petitions.public import Course
    from office.publishing.promises.public import Promise
    from portal.kit.visit import Visit


class Event(NamedTuple):
    day: date | None  # an imported answer may have none
    what: str
    quoted: str = ""
    path: str = ""
    proofs: tuple[Proof, ...] = ()


def events_of(visit: Visit, it: Course, promised: Sequence[Promise]) -> list[Event]:
    found = [*_raised(visit, it), *_answered(visit, it)]
    for one in promised:
        said = visit.t("lookup.promised", body=one.body)
        found.append(Event(one.day, said, one.text, one.path))
    for place in (one for one in it.places if one.word):
        said = visit.t(f"petitions.confirmation_{place.word}")
        found.append(Event(place.day, _at(said, place.name), place.remark))
    return sorted(found, key=lambda one: one.day or date.max)


def _raised(visit: Visit, it: Course) -> Iterator[Event]:
    for one in it.petition.origins:
        key = "lookup.raised" if one.code == it.petition.key else "lookup.raised_too"
        yield Event(one.received, _at(visit.t(key, code=one.code), one.place))
    if it.sent_on:
        yield Event(it.sent_on, visit.t("lookup.sent", body=it.body))


def _answered(visit: Visit, it: Course) -> Iterator[Event]:
    """An answer that came after the last publication is told without its words."""
    published = dict(enumerate(it.petition.answers))
    for at, (day, returned) in enumerate(it.answers):
        key = "lookup.answer_returned" if returned else "lookup.answer"
        if (said := published.get(at)) and said.day == day:
            what = _at(visit.t(key, body=said.body), said.notation)
            yield Event(day, what, said.text, proofs=said.proofs)
        else:
            yield Event(day, _at(visit.t(key, body=it.body), visit.t("lookup.words_later")))


def _at(what: str, aside: str) -> str:
    return f"{what} ({aside})" if aside else what
