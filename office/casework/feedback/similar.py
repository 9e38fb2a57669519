"""Ranks a commune's reports by their similarity to a text.

No vector is stored for a report, so erasing a reporter's words leaves nothing behind.
"""

import re

from hub.settings import Settings
from office.casework.feedback.tables import FeedbackCase
from office.casework.petitions.likeness import meaning
from office.casework.petitions.likeness.rules import Match, likeness
from office.casework.petitions.likeness.terms import analyze_text
from office.kit.tabular.words import normalize_text
from office.text.similarity.process import ModelUnavailable


def rank_reports(
    settings: Settings, text: str, others: dict[int, str], own: tuple[str, ...] = ()
) -> list[Match]:
    """Return the `others` that resemble a text, the best first.

    They are compared by meaning, or by words if no model is available. `own` holds the commune's
    own names.
    """
    if not (text.strip() and others):
        return []
    try:
        return meaning.compare(settings, text, others, own)
    except ModelUnavailable:
        typed = analyze_text(text, own)
        matches = [
            Match(id, score, likely=True)
            for id, other in others.items()
            if (score := likeness(typed, analyze_text(other, own), same_place=True))
        ]
        return sorted(matches, key=lambda match: -match.score)


def screened_text(case: FeedbackCase) -> str:
    """Return a case's title and text. Both are empty until the centre has screened it."""
    title, text = case.title, case.text
    return text if title in text else f"{title}. {text}"


def villages_differ(first: str, second: str) -> bool:
    return bool(first and second) and bare_village(first) != bare_village(second)


def bare_village(village: str) -> str:
    """Return a village's normalized name without a prefix such as `thôn`."""
    return re.sub(r"^(?:thon|xom|ban|ap|to dan pho|tdp|to) ", "", normalize_text(village))
