"""Suggests the level of government, the agency and the policy area (field) for a petition.

A kind is used only if its record on the council's earlier decisions is good.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from datetime import date
from functools import cached_property
from typing import Any, NamedTuple

from msgspec import Struct
from sqlalchemy import Connection

from hub.catalogue import for_level
from office.casework.petitions.directory import Directory
from office.casework.petitions.rules import Level
from office.casework.petitions.triage import cues
from office.casework.petitions.triage.bodies import CurrentBodies
from office.casework.petitions.triage.decisions import READ, read_decisions
from office.casework.petitions.triage.evidence import (
    Case,
    Evidence,
    Matches,
    Vocabulary,
    find_matches,
)
from office.casework.petitions.triage.phrases import PhraseMatch, TokenizedText, parse_phrases
from office.casework.petitions.triage.replay import Records, Replay, replay
from office.casework.petitions.triage.rules import Kind, TrackRecord, first_trusted
from office.kit.council.profile import current_profile
from office.kit.council.workspace import for_delegation
from office.kit.tabular.words import normalize_text

DELEGATION = "Đoàn đại biểu Quốc hội tỉnh"
CLOSE = 0.3  # a precedent with this score says more about the field than keywords do


class Suggestion(NamedTuple):
    kind: Kind
    evidence: Evidence
    record: TrackRecord


class Guess(Struct, frozen=True, kw_only=True):
    """The suggestions for one text. `level`, `body` and `field` are empty if there is none."""

    level: str
    body: str
    field: str
    helping: str
    level_suggestion: Suggestion | None
    body_suggestions: dict[str, Suggestion]  # who leads, if the clerk chooses that level
    matches: Matches
    letter: list[PhraseMatch]  # words of a complaint or a denunciation
    marked: list[tuple[str, bool]]  # the text in fragments, and whether each is underlined

    @property
    def bodies(self) -> dict[str, str]:
        return {level: shown.evidence.value for level, shown in self.body_suggestions.items()}


class Guesser:
    """Suggests levels, bodies and fields. Build one and use it for many guesses.

    Communes and bodies are those of `day`, or else the latest.
    """

    def __init__(self, connection: Connection, day: date = date.max) -> None:
        self.directory = Directory(connection)
        self.units = [
            unit for unit in self.directory.units.values() if (unit.last_day or day) >= day
        ]
        self._bodies = CurrentBodies(connection, self.directory, day)
        self._decisions = read_decisions(connection, self._bodies)

    @cached_property
    def replay(self) -> Replay:
        return replay(self._vocabulary, self._decisions)

    def guess(
        self,
        text: str,
        place_columns: Mapping[str, Any],
        *,
        without: int = 0,
        but: Collection[str] = (),
    ) -> Guess:
        """Suggest a level, a body and a field for a text.

        `place_columns` may hold its `commune` and `place`. `without` is the petition's own id, and
        `but` names the bodies that have handed it back.
        """
        case = self._case(text, place_columns, without)
        # A body that hands a petition back often disputes the level too.
        competence = None if but else _suggest(case.level_evidence(), self.replay.level_records)
        level = competence.evidence.value if competence else ""
        leads = self._leads(case, {self._bodies.name(body) for body in but})
        field, matches, tokenized = self._field(case), case.matches, TokenizedText(text)
        letter = tokenized.find(cues.LETTER)
        others = [*matches.named, *matches.services]
        used = [
            *(
                match
                for shown in (competence, *leads.values())
                if shown
                for match in shown.evidence.phrases
            ),
            *(match for match in matches.fields if match.meaning == field),
        ]
        # For a commune, the two together missed 85% on the held-out cases.
        together = self.replay.both.trusted and own_level() != Level.COMMUNE
        body = leads[level].evidence.value if level in leads and together else ""
        helping = dict.fromkeys(match.meaning for match in others if body and match.meaning != body)
        return Guess(
            level=level,
            body=body,
            field=field,
            helping="; ".join(helping),
            level_suggestion=competence,
            body_suggestions=leads,
            matches=matches,
            letter=letter,
            marked=list(tokenized.marked([*used, *others, *letter])),
        )

    def usual_body(self, field: str) -> str:
        listed = self.directory.fields.get(normalize_text(field))
        return self._bodies.of_field(listed.body if listed else "")

    def known_bodies(self) -> set[str]:
        return {
            *(unit.name for unit in self.units if unit.kind != "group"),
            *(decision.body for decision in self._decisions),
            *(body for _, body in (*self._vocabulary.field_bodies, *self._vocabulary.services)),
            "" if for_delegation() else for_level(DELEGATION),
        } - {""}

    @cached_property
    def _vocabulary(self) -> Vocabulary:
        """The phrases that point to the council's fields and bodies, and each field's body."""
        policy_fields, current = self.directory.fields.values(), self._bodies.name
        keywords = [
            (word, policy_field.name)
            for policy_field in policy_fields
            for word in parse_phrases(policy_field.keywords)
        ]
        titles = [
            (word, policy_field.name)
            for policy_field in policy_fields
            for word in parse_phrases(policy_field.name)
        ]
        units = self.directory.units.values()
        departments = [
            (unit.name, current(unit.name)) for unit in units if unit.kind == "department"
        ]
        services = [(cue, current(for_level(body))) for cue, body in cues.HELPING]
        return Vocabulary(
            own_level=own_level(),
            keywords=(*keywords, *((word, field) for word, field in titles if " " in word)),
            departments=tuple(filter(all, departments)),
            services=tuple(filter(all, services)),
            field_bodies=tuple(
                (policy_field.name, self.usual_body(policy_field.name))
                for policy_field in policy_fields
            ),
            field_committees=tuple(
                (policy_field.name, current(self.directory.field(policy_field.name)["committee"]))
                for policy_field in policy_fields
            ),
        )

    def _case(self, text: str, place: Mapping[str, Any], without: int) -> Case:
        index = self.replay.index
        return Case(
            self._vocabulary,
            index,
            find_matches(self._vocabulary, text[:READ]),
            [earlier for earlier in index.search(text) if earlier.decision.id != without],
            self._bodies.of_place(place.get("commune"), place.get("place", "")),
        )

    def _leads(self, case: Case, declined: Collection[str]) -> dict[str, Suggestion]:
        """Return the suggested lead body for each level, except bodies that have declined."""
        return {
            level: suggestion
            for level, records in self.replay.body_records.items()
            if (suggestion := _suggest(case.body_evidence(level), records))
            and suggestion.evidence.value not in declined
        }

    def _field(self, case: Case) -> str:
        """Return the likeliest field, from close precedents or else from keywords.

        Among keywords, long phrases and the first one weigh more.
        """
        result = _heaviest(
            (decision.field, score**2)
            for decision, score, _ in case.precedents
            if score >= CLOSE and normalize_text(decision.field) in self.directory.fields
        ) or _heaviest(
            (match.meaning, len(match.words.split()) + 1.5 * (at == 0))
            for at, match in enumerate(case.matches.fields)
        )
        return str(self.directory.field(result)["field"])


def own_level() -> Level:
    """Return the level of the bodies that this council supervises."""
    return Level.COMMUNE if current_profile().is_commune else Level.PROVINCE


def _suggest(found: Mapping[Kind, Evidence], records: Records) -> Suggestion | None:
    """Return the first evidence whose kind has a good record."""
    kind = first_trusted(found, records)
    return Suggestion(kind, found[kind], records[kind]) if kind else None


def _heaviest(votes: Iterable[tuple[str, float]]) -> str:
    """Return what has most weight; among equals the first."""
    sums: dict[str, float] = defaultdict(float)
    for value, weight in votes:
        sums[value] += weight
    return max(sums, key=sums.__getitem__, default="")
