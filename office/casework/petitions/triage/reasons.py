"""Says in sentences why a suggestion is made, how often its kind was right, and what to check."""

from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from typing import NamedTuple

from hub.catalogue import text
from office.casework.petitions.triage.decisions import Decision
from office.casework.petitions.triage.phrases import PhraseMatch
from office.casework.petitions.triage.rules import Standing
from office.casework.petitions.triage.suggestions import Guess, Suggestion, own_level

LINKED = 3


class Reason(NamedTuple):
    title: str
    why: str
    record: str
    decisions: Sequence[Decision]


def reasons(language: str, guess: Guess) -> Iterator[Reason]:
    """Explain the competence, then each lead body that a choice of level would fill in."""
    t = partial(text, language)
    if guess.level_suggestion:
        title = t("triage.suggested_level", level=t(f"petitions.level_{guess.level}"))
        yield _reason(language, title, guess.level_suggestion)
    first = guess.level or own_level()
    for level in sorted(guess.bodies, key=lambda level: level != first):
        filled = guess.body and level == guess.level
        key = "triage.suggested_body" if filled else "triage.suggested_body_if"
        title = t(key, body=guess.bodies[level], level=t(f"petitions.level_{level}"))
        yield _reason(language, title, guess.body_suggestions[level])


def cautions(language: str, guess: Guess) -> Iterator[str]:
    """Yield warnings about words that point to a complaint, another body or another field."""
    t, matches = partial(text, language), guess.matches
    if guess.letter:
        yield t("triage.why_letter", words=_quoted(guess.letter))
    for body, words in _by_meaning(matches.services).items():
        if body not in guess.bodies.values():
            yield t("triage.why_help", words=words, body=body)
    for field, words in _by_meaning(matches.fields).items():
        if field != guess.field:
            yield t("triage.why_other", words=words, field=field)


def _reason(language: str, title: str, suggestion: Suggestion) -> Reason:
    """Explain a suggestion's evidence, and how often that kind of evidence was right."""
    t, (kind, evidence, record) = partial(text, language), suggestion
    why = t(
        f"triage.because_{kind}",
        words=_quoted(evidence.phrases),
        count=len(evidence.decisions),
        total=evidence.compared,
    )
    key = "triage.record" if record.standing is Standing.PROVEN else "triage.record_presumed"
    checked = t(
        key if record.cases else "triage.record_none", right=record.right, count=record.cases
    )
    return Reason(title, why, checked, evidence.decisions[:LINKED])


def _by_meaning(matches: Sequence[PhraseMatch]) -> dict[str, str]:
    """Return the quoted words of the matches, by their meaning."""
    return {
        match.meaning: _quoted(other for other in matches if other.meaning == match.meaning)
        for match in matches
    }


def _quoted(matches: Iterable[PhraseMatch]) -> str:
    return ", ".join(dict.fromkeys(f"“{match.words}”" for match in matches))
