"""Reads what the sources of tasks say now, and whether they still stand."""

from dataclasses import dataclass
from datetime import date
from functools import cached_property

from sqlalchemy import Connection

from office.casework.tasks.giving.sources import passages_of
from office.casework.tasks.giving.splitter import cut
from office.casework.tasks.passages import Passage
from office.casework.tasks.review.rules import Snapshot, snapshot_of
from office.casework.tasks.rules import Source, SourceChange
from office.decisions.record.life.force import effect_of, force_of
from office.decisions.record.life.rules import ENDED
from office.decisions.record.resolutions.articles import OPEN
from office.decisions.record.resolutions.effect import Effects, Relation
from office.kit.fingerprints import fingerprint_of
from office.papers.outgoing.hooks import delivery_channel
from office.sessions.documents.compare.clauses import Place


@dataclass
class SourceState:
    """A source on one day. `passage` is None if it is gone."""

    passage: Passage | None
    ended: str = ""  # the `SourceChange` by which it no longer stands
    amendments: tuple[Relation, ...] = ()
    repeals: tuple[Relation, ...] = ()

    @cached_property
    def snapshot(self) -> Snapshot:
        """The fingerprints of the parts of the source that a task depends on."""
        if (passage := self.passage) is None:
            return snapshot_of(**dict.fromkeys(Snapshot._fields))
        return snapshot_of(
            # A named person's unit follows their post, which is no change to the source.
            lead=passage.person or passage.lead,
            ending=[(relation.source, relation.since) for relation in self.repeals],
            # A petition's day comes from the body's own answer.
            due=None if passage.origin.source == Source.PETITION else passage.due,
            words=passage.text.split(),
            amended=[relation.source for relation in self.amendments],
            name=(passage.origin.source_title, passage.whole),
        )

    @cached_property
    def fingerprint(self) -> str:
        """One value that changes whenever the source changes or ends."""
        return fingerprint_of((self.ended, self.snapshot))

    @cached_property
    def fragments(self) -> list[str]:
        """The fragments of the source's text that may each become a task."""
        paragraphs = cut(self.passage.text, single=self.passage.single) if self.passage else []
        return [fragment for paragraph in paragraphs for fragment in paragraph.fragments]


class Sources:
    """Reads each source once, however many tasks it has."""

    def __init__(self, connection: Connection, today: date) -> None:
        self._connection = connection
        self._today = today
        self._states: dict[str, SourceState] = {}

    def get(self, subject: str) -> SourceState:
        if subject not in self._states:
            whole = whole_of(subject)
            for passage in passages_of(self._connection, whole, None):
                self._states[passage.origin.subject] = self._state(whole, passage)
        return self._states.setdefault(subject, SourceState(None, SourceChange.GONE))

    def _state(self, subject: str, passage: Passage) -> SourceState:
        """Return a passage's state.

        `subject` is its whole source, such as an article's resolution.
        """
        if passage.paper and passage.paper in self._recalled:
            return SourceState(passage, SourceChange.RECALLED)
        if passage.origin.source != Source.RESOLUTION:
            return SourceState(passage)
        place = Place(passage.origin.subject[len(subject) + 1 :])
        effects = {
            relation: effect_of(relation) if relation.in_annex else effect_of(relation, place)
            for relation in self._relations.get(subject, [])
        }
        # A suspension, or the repeal of one clause, is reviewed like an amendment.
        amendments = tuple(found for found, effect in effects.items() if effect not in ("", *ENDED))
        repeals = tuple(found for found, effect in effects.items() if effect in ENDED)
        is_repealed = any(
            relation in force_of(self._effects.history, key, self._today, place).changes
            for relation in repeals
            for key in relation.meant
        )
        return SourceState(
            passage, SourceChange.REPEALED if is_repealed else "", amendments, repeals
        )

    @cached_property
    def _recalled(self) -> set[int]:
        channel = delivery_channel()
        return set(self._connection.scalars(channel.withdrawn)) if channel else set()

    @cached_property
    def _effects(self) -> Effects:
        return Effects(self._connection)

    @cached_property
    def _relations(self) -> dict[str, list[Relation]]:
        """The acts that amend or repeal each issued resolution, by its subject."""
        effects = self._effects
        return {
            f"resolution:{row.key}": effects.upon(effects.issued[row.id].name)
            for row in self._connection.execute(OPEN)
            if row.id in effects.issued
        }


def whole_of(subject: str) -> str:
    """Return the resolution of an article, and any other subject as it is."""
    is_article = subject.startswith("resolution:") and subject.count(":") > 2
    return subject.rpartition(":")[0] if is_article else subject
