"""Checks the suggestions on the council's own decisions, each predicted from those before it.

A trial notes which kinds were right about one decision, and a track record sums up a kind's trials.
Decisions on nearly the same text share a `wording` number.
"""

from collections.abc import Mapping
from functools import lru_cache
from typing import NamedTuple

from msgspec import Struct

from office.casework.petitions.rules import Level
from office.casework.petitions.triage.decisions import Decision, DecisionIndex
from office.casework.petitions.triage.evidence import Case, Evidence, Vocabulary, find_matches
from office.casework.petitions.triage.rules import (
    Kind,
    TrackRecord,
    Trial,
    first_trusted,
    judge,
    judge_kinds,
)

REPLAYED = 400
# With `presumed_for_body`, what a new installation shows. See `bench/suggestions_triage.py`.
PRESUMED_FOR_LEVEL = {Kind.ADDRESSEE}
Records = dict[Kind, TrackRecord]


class Tally(NamedTuple):
    cases: int
    suggested: int
    right: int


class Replay(Struct, frozen=True):
    index: DecisionIndex
    level_records: Records
    body_records: dict[str, Records]  # by level
    both: TrackRecord  # of competence and lead body, where they are suggested together
    level_tally: Tally
    body_tally: Tally


class _Replayed(NamedTuple):
    decision: Decision
    level: Trial
    bodies: dict[str, Trial]  # at the decided level, and at those that the evidence points to
    levels: dict[Kind, Evidence]


def presumed_for_body(level: str, own_level: Level) -> set[Kind]:
    """Return the kinds of evidence for a lead body that are trusted until they fail."""
    if level == own_level:
        return {Kind.ADDRESSEE, Kind.FIELD}
    return {Kind.PLACE} if level == Level.COMMUNE else set()


# The arguments hold all that the result depends on, so a correction or an erasure counts at once.
@lru_cache(maxsize=2)
def replay(vocabulary: Vocabulary, decisions: tuple[Decision, ...]) -> Replay:
    """Predict the latest decisions from the earlier ones, and judge each kind of evidence."""
    index, replayed = _predict_each(vocabulary, decisions)
    level_trials = [entry.level for entry in replayed]
    level_records = judge_kinds(level_trials, PRESUMED_FOR_LEVEL)
    body_records: dict[str, Records] = {}
    body_outcomes: list[bool | None] = []
    for level in Level:
        trials = [
            entry.bodies[level]
            for entry in replayed
            if entry.decision.level == level and entry.bodies
        ]
        body_records[level] = judge_kinds(trials, presumed_for_body(level, vocabulary.own_level))
        body_outcomes += [_outcome(trial, body_records[level]) for trial in trials]
    both = _judge_both(replayed, level_records, body_records)
    level_tally = _tally([_outcome(trial, level_records) for trial in level_trials])
    return Replay(index, level_records, body_records, both, level_tally, _tally(body_outcomes))


def _predict_each(
    vocabulary: Vocabulary, decisions: tuple[Decision, ...]
) -> tuple[DecisionIndex, list[_Replayed]]:
    """Return the full index, and the replayed decisions with the latest first."""
    index, replayed = DecisionIndex(), []
    wordings: dict[int, int] = {}
    for decision in decisions[:-REPLAYED]:
        index.add(decision)
    for decision in decisions[-REPLAYED:]:
        precedents = index.search(decision.text)
        copies = [earlier.decision for earlier in precedents if earlier.same_wording]
        original = copies[0].id if copies else decision.id
        wording = wordings[decision.id] = wordings.get(original, original)
        # A matter that is raised again would be predicted from itself.
        repeated = decision.repeat_of or any(
            copy.local_body == decision.local_body for copy in copies
        )
        if decision.level and not repeated:
            matches = find_matches(vocabulary, decision.text)
            case = Case(vocabulary, index, matches, precedents, decision.local_body)
            replayed.append(_predict(case, decision, wording))
        index.add(decision)
    return index, replayed[::-1]


def _predict(case: Case, decision: Decision, wording: int) -> _Replayed:
    def trial(found: Mapping[Kind, Evidence], decided: str) -> Trial:
        return Trial(wording, {kind: evidence.value == decided for kind, evidence in found.items()})

    levels = case.level_evidence()
    tried = (
        {decision.level, *(evidence.value for evidence in levels.values())} if decision.body else ()
    )
    bodies = {level: trial(case.body_evidence(level), decision.body) for level in tried}
    return _Replayed(decision, trial(levels, decision.level), bodies, levels)


def _judge_both(
    replayed: list[_Replayed], level_records: Records, body_records: dict[str, Records]
) -> TrackRecord:
    """Judge the level and the body together, since two that each pass may fail as a pair."""
    outcomes: dict[int, bool] = {}
    for entry in replayed:
        if entry.bodies and (kind := first_trusted(entry.levels, level_records)):
            level = entry.levels[kind].value
            if (right := _outcome(entry.bodies[level], body_records[level])) is not None:
                outcomes.setdefault(entry.level.wording, right and entry.level.outcomes[kind])
    return judge(list(outcomes.values()), presumed=True)


def _outcome(trial: Trial, records: Records) -> bool | None:
    """Return whether the suggestion is right, or None if there is none."""
    kind = first_trusted(trial.outcomes, records)
    return trial.outcomes[kind] if kind else None


def _tally(outcomes: list[bool | None]) -> Tally:
    return Tally(len(outcomes), len(outcomes) - outcomes.count(None), outcomes.count(True))
