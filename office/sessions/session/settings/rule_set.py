"""All that a body decides about its meetings, and how a meeting's copy differs from it.

A citation is the legal basis shown for a setting or a refusal, which is its target. Rules and
citations have versions, by the day on which they take effect.
"""

import json
from collections.abc import Iterator, Mapping
from typing import Any, Self

from msgspec import Struct, to_builtins
from msgspec.structs import asdict, replace

from hub.meeting.rules.citations import Citation, Versions
from hub.meeting.rules.rule_book import ChangeRules
from hub.meeting.rules.setting_table import ChangeSettings
from hub.meeting.rules.settings import Settings
from hub.meeting.state.meeting import Meeting
from hub.meeting.state.vote_state import Rule


class Differences(Struct, frozen=True):
    settings: list[str]
    rules: list[Rule]
    citations: list[str]  # their subjects

    def __len__(self) -> int:
        return len(self.settings) + len(self.rules) + len(self.citations)


def flatten_rules(content: Mapping[str, Any]) -> dict[str, str]:
    flat = {
        name: value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
        for name, value in content.get("settings", {}).items()
    }
    for rule in content.get("rules", ()):
        share = f"{'≥' if rule['at_least'] else '>'} {rule['numerator']}/{rule['denominator']}"
        parts = share, rule.get("base"), rule.get("name"), rule.get("citation")
        name = f"rule:{rule['id']} {rule.get('effective_from', '')}".strip()
        flat[name] = ", ".join(filter(None, parts))
    for target, versions in content.get("citations", {}).items():
        flat[f"citation:{target}"] = json.dumps(versions, ensure_ascii=False)
    return flat


class RuleSet(Struct, frozen=True):
    settings: Settings = Settings()
    rules: tuple[Rule, ...] = ()
    citations: Versions = {}

    @classmethod
    def of(cls, meeting: Meeting) -> Self:
        return cls(meeting.settings, meeting.rules, meeting.citations)

    def applied_to(self, meeting: Meeting) -> Meeting:
        return replace(meeting, **asdict(self))

    def differences(self, other: Self) -> Differences:
        rules = other._rule_versions() | self._rule_versions()
        return Differences(
            _differing(asdict(self.settings), asdict(other.settings)),
            [rules[key] for key in _differing(self._rule_versions(), other._rule_versions())],
            _differing(self.citations, other.citations),
        )

    def changes_to(self, new: Self) -> Iterator[tuple[str, str, str]]:
        before, after = (flatten_rules(to_builtins(rules)) for rules in (self, new))
        for name in _differing(before, after):
            yield name, before.get(name, ""), after.get(name, "")

    def merge(self, old: Self, new: Self) -> Self:
        """Return these rules with the changes from `old` to `new`.

        Whatever differs from `old` is an exception of this meeting, and is kept.
        """
        settings = _merge(asdict(self.settings), asdict(old.settings), asdict(new.settings))
        rules = _merge(self._rule_versions(), old._rule_versions(), new._rule_versions())
        citations = _merge(self.citations, old.citations, new.citations)
        return type(self)(Settings(**settings), tuple(rules.values()), citations)

    def commands_to(self, wanted: Self) -> Iterator[ChangeSettings | ChangeRules]:
        differences = self.differences(wanted)
        if differences.settings:
            changes = {key: getattr(wanted.settings, key) for key in differences.settings}
            yield ChangeSettings(changes=changes)
        if differences.rules:
            yield ChangeRules(rules=wanted.rules)
        for target in differences.citations:
            texts = wanted._citation_texts(target)
            for day in _differing(self._citation_texts(target), texts):
                citation = Citation(texts.get(day, ""), day)
                yield ChangeSettings(changes={}, citations={target: citation})

    def _rule_versions(self) -> dict[tuple[str, str], Rule]:
        return {(rule.id, rule.effective_from): rule for rule in self.rules}

    def _citation_texts(self, target: str) -> dict[str, str]:
        return {entry.effective_from: entry.text for entry in self.citations.get(target, ())}


def _differing[K, V](first: Mapping[K, V], second: Mapping[K, V]) -> list[K]:
    return [key for key in {**first, **second} if first.get(key) != second.get(key)]


def _merge[K, V](current: Mapping[K, V], old: Mapping[K, V], new: Mapping[K, V]) -> dict[K, V]:
    """Return `new`, but with the current value wherever that differs from `old`."""
    exceptions = _differing(current, old)
    merged = {key: (current if key in exceptions else new).get(key) for key in {**new, **current}}
    return {key: value for key, value in merged.items() if value is not None}
