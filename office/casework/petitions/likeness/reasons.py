"""Says why two texts are suggested as one matter."""

from typing import NamedTuple

from hub.catalogue import text
from office.casework.petitions.likeness.matter import matter_of
from office.casework.petitions.likeness.rules import common_terms
from office.casework.petitions.likeness.terms import THING, analyze_text
from office.text.similarity.topics import shared_topic

MOST_PHRASES = 3


class Reason(NamedTuple):
    topic: str
    words: list[str]

    def format(self, language: str) -> str:
        parts = []
        if self.topic:
            parts.append(text(language, "likeness.why_topic", topic=self.topic))
        if self.words:
            parts.append(text(language, "likeness.why_words", words=", ".join(self.words)))
        return " · ".join(parts) or text(language, "likeness.why_meaning")


def reason_for(first: str, second: str, commune_names: tuple[str, ...] = ()) -> Reason:
    """Return the topic and the phrases that two texts share.

    The phrases are quoted from the second text. A single syllable counts only if it names a thing.
    """
    wording, other = analyze_text(first, commune_names), analyze_text(second, commune_names)
    shared = common_terms(wording, other)
    things = other.said(key for key in shared if other.weights[key] == THING)
    phrases = [phrase for phrase in other.said(shared) if " " in phrase or phrase in things]
    return Reason(shared_topic(matter_of(wording), matter_of(other)), phrases[:MOST_PHRASES])
