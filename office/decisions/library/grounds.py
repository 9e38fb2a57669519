"""Explains an act's legal status, such as "repealed", by quoting the sentences that cause it."""

from collections.abc import Callable, Iterable, Iterator
from datetime import date
from functools import cache, partial

from msgspec import Struct
from sqlalchemy import Connection

from hub.catalogue import text
from office.decisions.library.acts import Act, status_key
from office.decisions.library.date_provisions import find_date_provisions, sections_with_dates
from office.decisions.library.doubts import load_unclear
from office.decisions.library.draft_check.amendments import place_name
from office.decisions.library.quoting import Excerpt, find_relation, find_words
from office.decisions.library.reading.force import read_force
from office.decisions.library.reading.periods import find_periods
from office.decisions.library.review import load_passages
from office.decisions.library.sections import section_anchor
from office.decisions.library.texts import load_text
from office.decisions.record.life.force import Force, effect_of
from office.decisions.record.life.issuers import DISTRICT_ACTS_END, is_district
from office.decisions.record.life.relation import Relation
from office.decisions.record.life.rules import ENDS, OWN_DATES, STARTS
from office.decisions.record.life.tables import links
from office.decisions.record.resolutions.register import UNDATED, IssuedResolution
from office.kit.changes import history
from office.kit.search.sources import joined
from office.sessions.documents.compare.clauses import Place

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
    """The status of an act or of a place in it, with all the reasons for it."""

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
    """Return the status of the place that `asked` names, with the reasons for it.

    `asked` joins annex, article, clause and point with dashes, as in `0-3-2`. If it is malformed,
    the whole act is explained.
    """
    first, *numbers = asked[:40].split("-")[:4]
    is_key = first.isdecimal() and all(
        number.replace(".", "").isalnum() or not number for number in numbers
    )
    place, annex = (Place(*numbers), int(first)) if is_key else (Place(), 0)
    return _GroundsFinder(connection, act, audience, place, annex).find()


class _GroundsFinder:
    def __init__(
        self, connection: Connection, act: Act, audience: Audience, place: Place, annex: int
    ) -> None:
        self._connection, self._act, self._audience = connection, act, audience
        self._place, self._annex = place, annex
        self._translate = partial(text, audience.language)
        self._sections_of = cache(partial(load_text, connection))

    def find(self) -> Grounds:
        """Return the status, with the act's own grounds and then those from later acts."""
        act, force = self._act, self._act.force(self._place, self._annex)
        later = [self._relation(relation) for relation in self._later_relations(force)]
        for lapse in (*force.lapses, *force.undone):
            if not lapse.cause and (other := act.history.acts.get(lapse.key)):
                later += self._ended_by_itself(other, lapse.status)
        if force.dates_doubted:
            later.append(Ground(self._translate("life.dates_doubted")))
        if force.privately_changed:
            hint = (
                "library.change_proposed" if self._audience.is_public else "life.changed_in_private"
            )
            later.append(Ground(self._translate(hint)))
        reasons = [*self._from_own_text(act.history.acts[act.key], force), *later]
        if not later:
            reasons.append(Ground(self._translate("life.ground_nothing_later")))
        status = joined(
            self._translate(status_key(force.status)),
            *(self._translate(limit.key, value=limit.value) for limit in force.limits),
        )
        name = self._name(act.key, self._place, self._annex)
        return Grounds(self._translate("life.grounds"), f"{name}: {status}", reasons)

    def _from_own_text(self, act: IssuedResolution, force: Force) -> Iterator[Ground]:
        """Yield the grounds that lie in the act itself: its dates, its period and doubts."""
        yield from self._days(act, OWN_DATES)
        if act.period_end and force.status == "period_ended":
            note = self._translate("life.period_about", day=_day(act.period_end))
            sections = self._sections_of(act.key)
            stated = (each for each in find_periods(sections) if each.end == act.period_end)
            found = [words for each in stated for words in find_words(sections, each.sentence.text)]
            title = self._translate("life.ground_period")
            yield (
                self._ground(title, act.key, found, note)
                if found
                else Ground(title, notes=[act.title, note])
            )
        yield from (self._relation(relation) for relation in force.dates if relation.id)
        if force.status in ("void", "unchecked"):
            key = "life.unchecked_about" if force.status == "unchecked" else status_key("void")
            yield Ground(self._translate("life.ground_register"), notes=[self._translate(key)])
        if force.groundless:
            yield Ground(self._translate("life.groundless"))
        if act.doubted or not act.checked:
            sections, unclear = self._sections_of(act.key), load_unclear(self._connection, act.key)
            found = [excerpt for sentence in unclear for excerpt in find_words(sections, sentence)]
            if found or act.doubted:
                yield self._ground(self._translate("life.ground_unclear"), act.key, found)

    def _days(self, act: IssuedResolution, kinds: Iterable[str]) -> Iterator[Ground]:
        """Yield a ground for the act's first or last day, with its sentences or its source."""
        sections = self._sections_of(act.key)
        read = read_force(sections_with_dates(sections), None if act.day == UNDATED else act.day)
        stated = [
            (provision, sentence)
            for provision, sentence in find_date_provisions(sections)
            if not provision.part
        ]
        days = {STARTS: (act.effective, read.effective), ENDS: (act.expires, read.expires)}
        for kind in kinds:
            day, in_text = days[kind]
            if day is None:
                continue
            sentences = (sentence.text for provision, sentence in stated if provision.kind == kind)
            found = [
                excerpt for sentence in sentences for excerpt in find_words(sections, sentence)
            ]
            title = self._translate(f"life.ground_{kind}")
            title += "" if day == UNDATED else f": {_day(day)}"
            current = self._act.effective if kind == STARTS else self._act.expires
            if act.key == self._act.key and day not in (current, UNDATED):
                title = joined(title, self._translate("life.ground_changed"))
            note = "" if day == in_text else self._source_of_day(act, day, in_text)
            yield self._ground(title, act.key, found, note)

    def _source_of_day(self, act: IssuedResolution, day: date, in_text: date | None) -> str:
        """Return a note on where a day comes from that differs from the text's."""
        if day == UNDATED:
            return self._translate("life.ground_no_day")
        if day == DISTRICT_ACTS_END and act.issuer and is_district(act.issuer, act.day):
            return self._translate("life.district_about")
        is_default = day == act.day == act.effective and not in_text
        return self._translate(
            "life.ground_issue_day" if is_default else "life.ground_typed", day=_day(day)
        )

    def _ended_by_itself(self, other: IssuedResolution, status: str) -> list[Ground]:
        """Return the grounds for a related act that has expired or has not yet taken effect.

        They quote the sentence that sets its day, if the audience may know of that act.
        """
        title = f"{self._name(other.key)}: {self._translate(status_key(status))}"
        kinds = {"expired": [ENDS], "not_yet": [STARTS]}.get(status, [])
        days = list(self._days(other, kinds)) if self._audience.may_name(other.key) else []
        grounds = [Ground(joined(title, day.title), day.quotes, day.notes) for day in days]
        return grounds or [Ground(title)]

    def _later_relations(self, force: Force) -> list[Relation]:
        """Return the relations that bear on the status, the oldest first.

        These include changes that are over, and what became of the acts that made them.
        """
        act, upon = self._act, self._act.history.upon
        over = [
            relation
            for relation in upon.get(act.key, ())
            if relation.until and relation.until < act.on and not relation.proposed
            if effect_of(relation, self._place, self._annex if self._place.article else None)
        ]
        redating = [change for change in act.force().changes if change.redatings]
        found = [*over, *force.changes, *force.doubts, *redating]
        found += [lapse.cause for lapse in (*force.lapses, *force.undone) if lapse.cause]
        if force.dates_doubted:
            keys = [
                act.key,
                *(amendment.meant[0] for amendment in act.history.amendments.get(act.key, ())),
            ]
            changing = [relation for key in keys for relation in act.history.redated.get(key, ())]
            found += [
                relation
                for change in changing
                for relation in (change, *upon.get(change.source, ()))
            ]
        return sorted(
            {id(relation): relation for relation in found}.values(),
            key=lambda relation: relation.since,
        )

    def _relation(self, relation: Relation) -> Ground:
        source, is_open = relation.source, relation.proposed or relation.ambiguous
        if is_open and self._audience.is_public:
            return Ground(self._translate("library.change_proposed"))
        if not self._audience.may_name(source):
            return self._ground(self._action(relation), source, [])
        stored = {} if relation.recorded else load_passages(self._connection, [relation.id])
        passage = stored.get(relation.id)
        places = [redating.at for redating in relation.redatings if redating.at.article] or [
            self._place
        ]
        found = find_relation(self._sections_of(source), relation, passage or "", places)
        title = joined(
            relation.part,
            self._action(relation),
            *(() if relation.kind in OWN_DATES else self._extent(relation)),
            self._translate("life.proposed") if is_open else "",
            self._translate("life.limit_groundless")
            if relation.by and relation.by.groundless
            else "",
        )
        note = self._typed_note(relation, was_read=passage is not None)
        return self._ground(title[:1].upper() + title[1:], source, found, note)

    def _action(self, relation: Relation) -> str:
        if relation.kind in OWN_DATES:
            day = relation.day if relation.kind == STARTS else relation.until
            return self._translate(f"life.{relation.kind}_on", day=_day(day) if day else "")
        action = (
            f"{self._translate(f'resolutions.by_{relation.kind}')} {self._name(relation.source)}"
        )
        if self._act.key in relation.meant:
            return action
        other = self._name(relation.meant[0]) if self._audience.is_public else relation.label
        return f"{other}: {action}"

    def _extent(self, relation: Relation) -> Iterator[str]:
        """Yield the words for a relation's first day and its limits."""
        if relation.dated:
            yield self._translate("resolutions.since", day=_day(relation.since))
        yield from (self._translate(limit.key, value=limit.value) for limit in relation.limits)

    def _typed_note(self, relation: Relation, *, was_read: bool) -> str:
        """Return a note if a clerk has typed or corrected a relation."""
        if relation.recorded:
            return ""
        if not was_read:
            return self._translate("life.ground_link_typed")
        versions = [
            edit.after for edit in history(self._connection, links, relation.id) if edit.after
        ]
        is_corrected = any(
            (versions[0].get(name) or None) != (latest.get(name) or None)
            for latest in versions[-1:]
            for name in _CORRECTABLE
        )
        return self._translate("life.ground_link_corrected") if is_corrected else ""

    def _ground(self, title: str, key: str, found: Iterable[Excerpt], note: str = "") -> Ground:
        notes = [note] if note else []
        if self._audience.may_name(key) and not self._sections_of(key):
            return Ground(title, notes=[self._translate("life.ground_no_text")])
        if not self._audience.may_read(key):
            return Ground(title, notes=[*notes, self._translate("life.ground_not_shown")])
        quotes = [
            Quote(
                excerpt.text,
                self._name(key, excerpt.place, excerpt.annex),
                key,
                section_anchor(excerpt.section),
                self._audience.path_of(key, excerpt),
            )
            for excerpt in dict.fromkeys(found)
        ]
        if not (notes or quotes):
            notes = [self._translate("life.ground_not_found")]
        return Ground(title, quotes, notes)

    def _name(self, key: str, place: Place | None = None, annex: int = 0) -> str:
        """Name an act or a place in it.

        One that the audience may not know is only "another act".
        """
        act = self._act.history.acts.get(key)
        if not (act and self._audience.may_name(key)):
            return self._translate("life.ground_other_act")
        in_annex = self._translate("library.in_annex") if annex else ""
        return ", ".join(
            filter(None, (act.notation or act.title, in_annex, place and place_name(place)))
        )


def _day(day: date) -> str:
    return f"{day:%d/%m/%Y}"
