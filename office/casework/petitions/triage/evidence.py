"""Collects the evidence for which level of government and which agency should answer a petition.

`rules.py` says which kinds of evidence may be shown.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import NamedTuple

from msgspec import Struct

from office.casework.petitions.rules import Level
from office.casework.petitions.triage import cues
from office.casework.petitions.triage.decisions import (
    Decision,
    DecisionIndex,
    Precedent,
    is_same_wording,
    word_pairs,
)
from office.casework.petitions.triage.phrases import PhraseMatch, TokenizedText
from office.casework.petitions.triage.rules import Kind
from office.kit.tabular.words import normalize_text

Pairs = tuple[tuple[str, str], ...]
NEIGHBOURS = 5
MIN_SIMILAR, MIN_PRACTICE = 2, 3  # decisions
AGREEMENT = 0.85


class Vocabulary(Struct, frozen=True, kw_only=True, cache_hash=True):
    """What a council's level, units and list of fields say before any decision."""

    own_level: Level
    keywords: Pairs  # phrase, field
    departments: Pairs  # phrase, body
    services: Pairs  # phrase, body
    field_bodies: Pairs
    field_committees: Pairs


class Matches(Struct, frozen=True, kw_only=True):
    fields: list[PhraseMatch]
    addressed: list[PhraseMatch]
    kept_by: list[PhraseMatch]
    named: list[PhraseMatch]
    services: list[PhraseMatch]


class Evidence(NamedTuple):
    """A level or a body, with the phrases or the decisions that point to it."""

    value: str
    phrases: Sequence[PhraseMatch] = ()
    decisions: Sequence[Decision] = ()
    compared: int = 0  # decisions, including those that went elsewhere


@lru_cache(maxsize=1024)
def find_matches(vocabulary: Vocabulary, text: str) -> Matches:
    find = TokenizedText(text).find
    addressed = [match for match in find(cues.ADDRESSED) if match.meaning]
    if addressed and vocabulary.own_level == Level.COMMUNE:
        addressed += find(cues.PROVINCIAL_COUNCIL)
    return Matches(
        fields=find(vocabulary.keywords),
        addressed=addressed,
        kept_by=find(cues.KEPT_BY),
        named=find(vocabulary.departments),
        services=find(vocabulary.services),
    )


class Case(Struct, frozen=True):
    """A petition beside the decisions before it. Replayed and new petitions are read alike."""

    vocabulary: Vocabulary
    index: DecisionIndex
    matches: Matches
    precedents: list[Precedent]
    local_body: str

    def level_evidence(self) -> dict[Kind, Evidence]:
        """Return the level that each kind of evidence points to, unless it is contradicted."""
        matches, own_level = self.matches, self.vocabulary.own_level
        addressed = [
            *matches.addressed,
            *(
                match._replace(meaning=_level_of(match.meaning, own_level))
                for match in matches.named
            ),
        ]
        copies, similar = _split(earlier for earlier in self.precedents if earlier.decision.level)
        found = {
            Kind.ADDRESSEE: _unanimous(addressed),
            Kind.SUBJECT: _unanimous(matches.kept_by),
            Kind.SIMILAR: _agreed(similar, "level", MIN_SIMILAR),
            Kind.FIELD_PRACTICE: _agreed(self._in_field(), "level", MIN_PRACTICE),
        }
        # Voters often address the wrong level, so a topic that says otherwise means doubt.
        stated = {match.meaning for match in (*addressed, *matches.kept_by)}
        return _uncontradicted(found, stated, copies, "level")

    def body_evidence(self, level: str) -> dict[Kind, Evidence]:
        """Return who would lead if this level is competent."""
        own_level = self.vocabulary.own_level
        if level == Level.COMMUNE != own_level:
            return {Kind.PLACE: Evidence(self.local_body)} if self.local_body else {}
        named = [
            match for match in self.matches.named if _level_of(match.meaning, own_level) == level
        ]
        copies, similar = _split(
            earlier
            for earlier in self.precedents
            if earlier.decision.level == level and earlier.decision.body
        )
        found = {
            Kind.ADDRESSEE: _unanimous(named),
            Kind.SIMILAR: _agreed(similar, "body", MIN_SIMILAR),
            Kind.FIELD_PRACTICE: _agreed(self._in_field(level), "body", MIN_PRACTICE),
            Kind.LEVEL_PRACTICE: _agreed(self.index.latest(level=level), "body", MIN_PRACTICE),
        }
        practice = found[Kind.SIMILAR] or found[Kind.FIELD_PRACTICE]
        usual = _unanimous(self._fields_of_work(level))
        if usual and (not practice or practice.value == usual.value):
            found[Kind.VAGUE_KEYWORD if all(map(_is_vague, usual.phrases)) else Kind.FIELD] = usual
        return _uncontradicted(found, {match.meaning for match in named}, copies, "body")

    def _fields_of_work(self, level: str) -> list[PhraseMatch]:
        """Return the keywords, each with the body whose work it is."""
        vocabulary, services = self.vocabulary, self.matches.services
        if level == vocabulary.own_level:
            bodies = dict(vocabulary.field_bodies)
        elif level == Level.COUNCIL:
            bodies, services = dict(vocabulary.field_committees), []
        else:
            return []
        # Power cuts go to the department in one province and to the company in the next. With
        # both in the list, the keywords decide only where the council has named the company.
        return [
            *(match._replace(meaning=bodies[match.meaning]) for match in self.matches.fields),
            *services,
        ]

    def _in_field(self, level: str = "") -> list[Decision]:
        """Return the last decisions in the text's field, if its keywords agree on one."""
        field = _unanimous(self.matches.fields)
        return self.index.latest(field=field.value, level=level) if field else []


def _is_vague(keyword: PhraseMatch) -> bool:
    """Return whether a keyword says little. One syllable does: `thuốc` is medicine or pesticide."""
    words = normalize_text(keyword.words)
    return " " not in words or words in cues.VAGUE


def _level_of(department: str, own_level: Level) -> Level:
    """Return a department's level. A "Sở" is the province's, even among a commune's units."""
    return Level.PROVINCE if department.startswith("Sở ") else own_level


def _split(precedents: Iterable[Precedent]) -> tuple[list[Decision], list[Decision]]:
    """Return the text's copies, one for each place, and similar decisions, one for each wording."""
    copies: dict[str, Decision] = {}
    similar: dict[frozenset[str], Decision] = {}
    for decision, _, same_wording in precedents:
        if same_wording:
            copies.setdefault(decision.local_body, decision)
        elif len(similar) < NEIGHBOURS:
            pairs = word_pairs(decision.text)
            if not any(is_same_wording(pairs, other) for other in similar):
                similar[pairs] = decision
    return list(copies.values())[:NEIGHBOURS], list(similar.values())


def _unanimous(matches: Sequence[PhraseMatch]) -> Evidence | None:
    """Return the matches as evidence if they all have the same meaning."""
    meanings = {match.meaning for match in matches}
    return Evidence(meanings.pop(), matches) if len(meanings) == 1 and all(meanings) else None


def _agreed(decisions: Sequence[Decision], column: str, at_least: int) -> Evidence | None:
    """Return the value that most decisions have in a column, if enough of them agree."""
    if len(decisions) < at_least:
        return None
    values = [getattr(decision, column) for decision in decisions]
    value, count = Counter(values).most_common(1)[0]
    if not value or count < AGREEMENT * len(decisions):
        return None
    agreeing = [decision for decision in decisions if getattr(decision, column) == value]
    return Evidence(value, decisions=agreeing, compared=len(decisions))


def _uncontradicted(
    found: dict[Kind, Evidence | None], stated: set[str], copies: list[Decision], column: str
) -> dict[Kind, Evidence]:
    """Return the evidence that agrees with the text (`stated`) and with the first copy.

    If the copies agree on `column`, that is added as evidence of its own.
    """
    expected = stated | {getattr(decision, column) for decision in copies[:1]}
    kept = {
        kind: evidence
        for kind, evidence in found.items()
        if evidence and expected <= {evidence.value}
    }
    if same := _agreed(copies, column, 1):
        kept[Kind.SAME_WORDING] = same
    return kept
