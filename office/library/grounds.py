"""The sentences on which a badge of force rests, for the office, the tablets and the portal."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache, partial
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.catalogue import text
from office.documents.compare.clauses import Place
from office.kit.changes import history
from office.kit.search.sources import joined
from office.library.acts import status_key
from office.library.date_provisions import find_date_provisions, sections_with_dates
from office.library.doubts import load_unclear
from office.library.draft_check.amendments import place_name
from office.library.quoting import Excerpt, find_relation, find_words
from office.library.reading.force import read_force
from office.library.review import load_passages
from office.library.sections import section_anchor
from office.library.texts import load_text
from office.record.life.force import effect_of
from office.record.life.issuers import DISTRICT_ACTS_END, is_district
from office.record.life.rules import ENDS, OWN_DATES, STARTS
from office.record.life.tables import links
from office.record.resolutions.register import UNDATED

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator
    from datetime import date

    from sqlalchemy import Connection

    from office.library.acts import Act
    from office.record.life.force import Force
    from office.record.life.relation import Relation
    from office.record.resolutions.register import IssuedResolution

_CORRECTABLE = ("kind", "part", "day", "until", "area", "redates", "new_day")


class Quote(Struct, frozen=True):
    """Words of the act `key`. `label` names their place, and `path` opens it."""

    text: str
    label: str
    key: str
    anchor: str
    path: str


class Ground(Struct, frozen=True):
    """One reason for a status. Its `notes` say what no sentence shows."""

    title: str
    quotes: list[Quote] = []
    notes: list[str] = []


class Grounds(Struct, frozen=True):
    title: str
    status: str
    reasons: list[Ground]


class Audience(Struct, frozen=True):
    """What a reader may see of each act, by its key."""

    language: str
    path_of: Callable[[str, Excerpt], str]
    may_name: Callable[[str], bool] = lambda _: True
    may_read: Callable[[str], bool] = lambda _: True
    is_public: bool = False  # then it learns nothing of unconfirmed relations


def load_grounds(connection: Connection, act: Act, asked: str, audience: Audience) -> Grounds:
    """Return the grounds of the place whose `grounds_key` is asked; of the act if it is none."""
    first, *numbers = asked[:40].split("-")[:4]
    is_key = first.isdecimal() and all(it.replace(".", "").isalnum() or not it for it in numbers)
    place, annex = (Place(*numbers), int(first)) if is_key else (Place(), 0)
    return _Finder(connection, act, audience, place, annex).find()


class _Finder:
    def __init__(
        self, connection: Connection, act: Act, audience: Audience, place: Place, annex: int
    ) -> None:
        self._connection, self._act, self._audience = connection, act, audience
        self._place, self._annex = place, annex
        self._say = partial(text, audience.language)
        self._text = cache(partial(load_text, connection))

    def find(self) -> Grounds:
        act, force = self._act, self._act.force(self._place, self._annex)
        later = [self._relation(it) for it in self._later(force)]
        for lapse in (*force.lapses, *force.undone):
            if not lapse.cause and (other := act.history.acts.get(lapse.key)):
                later += self._ended_by_itself(other, lapse.status)
        if force.dates_doubted:
            later.append(Ground(self._say("life.dates_doubted")))
        reasons = [*self._own(act.history.acts[act.key], force), *later]
        if not later:
            reasons.append(Ground(self._say("life.ground_nothing_later")))
        status = joined(
            self._say(status_key(force.status)),
            *(self._say(it.key, value=it.value) for it in force.limits),
        )
        name = self._name(act.key, self._place, self._annex)
        return Grounds(self._say("life.grounds"), f"{name}: {status}", reasons)

    def _own(self, act: IssuedResolution, force: Force) -> Iterator[Ground]:
        yield from self._days(act, OWN_DATES)
        if act.period_end and force.status == "period_ended":
            note = self._say("life.period_about", day=_day(act.period_end))
            yield Ground(self._say("life.ground_period"), notes=[act.title, note])
        yield from (self._relation(it) for it in force.dates if it.id)
        if force.status in ("void", "unchecked"):
            key = "life.unchecked_about" if force.status == "unchecked" else status_key("void")
            yield Ground(self._say("life.ground_register"), notes=[self._say(key)])
        if act.doubted or not act.checked:
            sections, unclear = self._text(act.key), load_unclear(self._connection, act.key)
            found = [it for sentence in unclear for it in find_words(sections, sentence)]
            if found or act.doubted:
                yield self._ground(self._say("life.ground_unclear"), act.key, found)

    def _days(self, act: IssuedResolution, kinds: Iterable[str]) -> Iterator[Ground]:
        """Yield the days in the register, each with its sentences or with who gave it."""
        sections = self._text(act.key)
        read = read_force(sections_with_dates(sections), None if act.day == UNDATED else act.day)
        stated = [both for both in find_date_provisions(sections) if not both[0].part]
        days = {STARTS: (act.effective, read.effective), ENDS: (act.expires, read.expires)}
        for kind in kinds:
            day, in_text = days[kind]
            if day is None:
                continue
            sentences = (it.text for provision, it in stated if provision.kind == kind)
            found = [it for sentence in sentences for it in find_words(sections, sentence)]
            title = self._say(f"life.ground_{kind}")
            title += "" if day == UNDATED else f": {_day(day)}"
            current = self._act.effective if kind == STARTS else self._act.expires
            if act.key == self._act.key and day not in (current, UNDATED):
                title = joined(title, self._say("life.ground_changed"))
            note = "" if day == in_text else self._source_of_day(act, day, in_text)
            yield self._ground(title, act.key, found, note)

    def _source_of_day(self, act: IssuedResolution, day: date, in_text: date | None) -> str:
        if day == UNDATED:
            return self._say("life.ground_no_day")
        if day == DISTRICT_ACTS_END and act.issuer and is_district(act.issuer, act.day):
            return self._say("life.district_about")
        is_default = day == act.day == act.effective and not in_text
        return self._say(
            "life.ground_issue_day" if is_default else "life.ground_typed", day=_day(day)
        )

    def _ended_by_itself(self, other: IssuedResolution, status: str) -> list[Ground]:
        title = f"{self._name(other.key)}: {self._say(status_key(status))}"
        kinds = {"expired": [ENDS], "not_yet": [STARTS]}.get(status, [])
        days = list(self._days(other, kinds)) if self._audience.may_name(other.key) else []
        return [Ground(joined(title, it.title), it.quotes, it.notes) for it in days] or [
            Ground(title)
        ]

    def _later(self, force: Force) -> list[Relation]:
        """Return what other acts have done, also if it is over, and what became of those."""
        act, upon = self._act, self._act.history.upon
        over = [
            it
            for it in upon.get(act.key, ())
            if it.until and it.until < act.on and not it.proposed
            if effect_of(it, self._place, self._annex if self._place.article else None)
        ]
        redating = [it for it in act.force().changes if it.redatings]
        found = [*over, *force.changes, *force.doubts, *redating]
        found += [it.cause for it in (*force.lapses, *force.undone) if it.cause]
        if force.dates_doubted:
            keys = [act.key, *(it.meant[0] for it in act.history.amendments.get(act.key, ()))]
            changing = [it for key in keys for it in act.history.redated.get(key, ())]
            found += [it for one in changing for it in (one, *upon.get(one.source, ()))]
        return sorted({id(it): it for it in found}.values(), key=lambda it: it.since)

    def _relation(self, relation: Relation) -> Ground:
        source, is_open = relation.source, relation.proposed or relation.ambiguous
        if is_open and self._audience.is_public:
            return Ground(self._say("library.change_proposed"))
        if not self._audience.may_name(source):
            return self._ground(self._action(relation), source, [])
        stored = {} if relation.recorded else load_passages(self._connection, [relation.id])
        passage = stored.get(relation.id)
        places = [it.at for it in relation.redatings if it.at.article] or [self._place]
        found = find_relation(self._text(source), relation, passage or "", places)
        title = joined(
            relation.part,
            self._action(relation),
            *(() if relation.kind in OWN_DATES else self._extent(relation)),
            self._say("life.proposed") if is_open else "",
        )
        note = self._typed_note(relation, was_read=passage is not None)
        return self._ground(title[:1].upper() + title[1:], source, found, note)

    def _action(self, relation: Relation) -> str:
        if relation.kind in OWN_DATES:
            day = relation.day if relation.kind == STARTS else relation.until
            return self._say(f"life.{relation.kind}_on", day=_day(day) if day else "")
        action = f"{self._say(f'resolutions.by_{relation.kind}')} {self._name(relation.source)}"
        if self._act.key in relation.meant:
            return action
        other = self._name(relation.meant[0]) if self._audience.is_public else relation.label
        return f"{other}: {action}"

    def _extent(self, relation: Relation) -> Iterator[str]:
        if relation.dated:
            yield self._say("resolutions.since", day=_day(relation.since))
        yield from (self._say(it.key, value=it.value) for it in relation.limits)

    def _typed_note(self, relation: Relation, *, was_read: bool) -> str:
        if relation.recorded:
            return ""
        if not was_read:
            return self._say("life.ground_link_typed")
        versions = [it.after for it in history(self._connection, links, relation.id) if it.after]
        is_corrected = any(
            (versions[0].get(name) or None) != (it.get(name) or None)
            for it in versions[-1:]
            for name in _CORRECTABLE
        )
        return self._say("life.ground_link_corrected") if is_corrected else ""

    def _ground(self, title: str, key: str, found: Iterable[Excerpt], note: str = "") -> Ground:
        """Quote what the audience may read, and otherwise say why nothing is quoted."""
        notes = [note] if note else []
        if self._audience.may_name(key) and not self._text(key):
            return Ground(title, notes=[self._say("life.ground_no_text")])
        if not self._audience.may_read(key):
            return Ground(title, notes=[*notes, self._say("life.ground_not_shown")])
        quotes = [
            Quote(
                it.text,
                self._name(key, it.place, it.annex),
                key,
                section_anchor(it.section),
                self._audience.path_of(key, it),
            )
            for it in dict.fromkeys(found)
        ]
        return Ground(title, quotes, notes or [self._say("life.ground_not_found")] * (not quotes))

    def _name(self, key: str, place: Place | None = None, annex: int = 0) -> str:
        act = self._act.history.acts.get(key)
        if not (act and self._audience.may_name(key)):
            return self._say("life.ground_other_act")
        in_annex = self._say("library.in_annex") if annex else ""
        return ", ".join(
            filter(None, (act.notation or act.title, in_annex, place and place_name(place)))
        )


def _day(day: date) -> str:
    return f"{day:%d/%m/%Y}"
