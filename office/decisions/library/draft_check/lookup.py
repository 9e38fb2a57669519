"""Looks up legal acts for the check of a draft, as one user may see them on one day."""

from collections.abc import Iterable
from datetime import date

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, select

from office.decisions.library.acts import Act, cited_reference, load_acts, resolve
from office.decisions.library.draft_check.amendments import Amendment, read_amendments
from office.decisions.library.draft_check.bodies import load_bodies
from office.decisions.library.draft_check.consolidation import ActText, overlaps
from office.decisions.library.draft_check.topics import is_on_topic, topic_of
from office.decisions.library.reading.citations import Citation
from office.decisions.library.search.passages import search_passages
from office.decisions.library.tables import passages
from office.decisions.library.texts import load_text
from office.decisions.record.life.force import Force, force_of
from office.decisions.record.life.matching import Reference, law_name
from office.decisions.record.life.rules import ENDED, IN_FORCE
from office.decisions.record.resolutions.effect import KINDS, Effects, Relation
from office.decisions.record.resolutions.text.fragments import below
from office.decisions.record.resolutions.text.orders import Order, Verb
from office.sessions.documents.compare.clauses import Place
from office.text.similarity.questions import read_question


class Library:
    """Looks up and caches acts and their texts for one reader and day.

    It lives for one request, so that drafts with the same bases share their queries. `visible` is a
    condition on `passages`. An act that fails it is treated as unknown.
    """

    def __init__(self, connection: Connection, day: date, visible: ColumnElement[bool]) -> None:
        self.day = day
        self.bodies = load_bodies(connection, day)
        self._connection, self._visible = connection, visible
        self._acts: dict[str, Act | None] = {}
        self._resolved: dict[tuple[object, ...], list[str]] = {}
        self._texts: dict[str, ActText] = {}
        self._absent: dict[Reference, Effects] = {}

    def acts(self, keys: Iterable[str]) -> list[Act]:
        """Return those of these acts that the reader may see."""
        keys = list(dict.fromkeys(keys))
        if missing := [key for key in keys if key not in self._acts]:
            query = select(passages.c.act).where(passages.c.act.in_(missing), self._visible)
            allowed = self._connection.scalars(query.distinct()).all()
            self._acts |= dict.fromkeys(missing) | load_acts(self._connection, allowed, self.day)
        return [act for key in keys if (act := self._acts[key])]

    def find(self, citation: Citation, issuer: str) -> list[Act]:
        key = citation.number, citation.name, citation.year, citation.day, citation.issuer, issuer
        if key not in self._resolved:
            self._resolved[key] = resolve(self._connection, citation, issuer)
        acts = self.acts(self._resolved[key])
        if citation.number or citation.year:
            return acts
        # A bare name means the present law, which the library may lack.
        return [act for act in acts if act.status not in (*ENDED, "not_yet")]

    def force_of_absent(self, citation: Citation, issuer: str, place: Place) -> Force | None:
        """Return what other acts have done to a cited act that the library lacks, if anything."""
        reference = cited_reference(citation)
        if not (reference.notation or reference.year):  # a bare name means the present law
            return None
        if reference not in self._absent:
            self._absent[reference] = Effects(self._connection, [], [reference])
        effects = self._absent[reference]
        force = force_of(effects.history, effects.find_absent(reference, issuer), self.day, place)
        return force if force.changes or force.doubts else None

    def source_of(self, relation: Relation) -> str:
        """Return the name of the act that makes a change, or "…" if the reader may not see it."""
        return next((act.number or act.title for act in self.acts([relation.source])), "…")

    def text(self, act: Act) -> ActText:
        """Return the text after the confirmed amendments and repeals of its parts."""
        if act.key not in self._texts:
            text = ActText(load_text(self._connection, act.key))
            by_source: dict[str, list[Relation]] = {}
            for relation in _changes(act) if text else ():
                if relation.kind == "amends" or (relation.kind in KINDS and relation.part):
                    by_source.setdefault(relation.source, []).append(relation)
            for relations in by_source.values():
                text = text.amended(self._amendments(act, relations), self.source_of(relations[0]))
            self._texts[act.key] = text
        return self._texts[act.key]

    def on_topic(self, title: str) -> list[Act]:
        """Return the acts on a topic that are in force, then those that nobody has checked."""
        topic = topic_of(title)
        found = search_passages(self._connection, read_question(topic), self._visible, limit=60)
        close = {passage.act for passage in found if passage.close}
        acts = (
            act
            for act in self.acts(passage.act for passage in found)
            if is_on_topic(act, topic, has_close_passage=act.key in close)
        )
        current = (act for act in acts if act.status in (*IN_FORCE, "uncertain", "unchecked"))
        return sorted(current, key=lambda act: not act.checked)

    def _amendments(self, act: Act, relations: list[Relation]) -> list[Amendment]:
        """Return the amendments that one other act makes to `act` through these relations.

        One that is in doubt has `order=None`, so it is listed but not applied to the text.
        """
        amendments: list[Amendment] = []
        for source in self.acts([relations[0].source]):
            sections = load_text(self._connection, source.key)
            read = read_amendments([line for section in sections for line in section.paragraphs])
            amendments = [change for change in read if _cites(change.citation, act)]
            done = act.force().changes
            is_pending = any(
                relation not in done or relation.area or _is_partly_pending(act, relation)
                for relation in act.upon
                if relation.source == source.key and relation.kind in KINDS
            )
            if is_pending or source.status in ENDED or _changes(source):
                amendments = [replace(change, order=None) for change in amendments]
        worded = [change.place for change in amendments]
        # A relation also names the unit after which a new one goes, though that stays as it is.
        worded += [
            below(change.place, change.place.level, change.order.after)
            for change in amendments
            if change.order and change.order.after
        ]
        for relation in relations:
            attached = relation.in_annex
            for place in relation.places or (Place(),):
                if not any(overlaps(place, other) for other in worded):
                    repealed = relation.kind == "annuls" and place.level and not relation.proposed
                    is_gone = repealed and not relation.area
                    order = Order(verb=Verb.REMOVE, place=place) if is_gone else None
                    amendments.append(Amendment(place=place, attached=attached, order=order))
        return amendments


def _changes(act: Act) -> list[Relation]:
    """Return what other acts have done to an act, or may have done, the oldest first."""
    force = act.force()
    direct = (relation for relation in (*force.changes, *force.doubts) if act.key in relation.meant)
    return sorted(
        direct, key=lambda relation: (relation.since, relation.kind != "amends", relation.id)
    )


def _is_partly_pending(act: Act, relation: Relation) -> bool:
    """Return whether one of the provisions that make a relation has not taken effect."""
    return any(relation not in act.force(place).changes for place in relation.places)


def _cites(citation: Citation | None, act: Act) -> bool:
    """Return whether a citation names this act, by its number or else by a law's name."""
    if citation is None:
        return False
    if citation.number and act.number:
        return citation.number == act.number
    return law_name(citation.name) == law_name(act.title)
