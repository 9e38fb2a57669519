"""Scores texts by meaning, topic, words and place. Only the model's process imports this.

A vector's `MEANING` slice holds the text's meaning, and its `TOPIC` slice the text's topics.
Whitening removes what all the vectors share.
"""

from collections.abc import Container, Iterable, Mapping
from functools import cached_property
from typing import NamedTuple

from office.casework.petitions.likeness.matter import matter_of
from office.casework.petitions.likeness.rules import Evidence, Match, shares_name, word_cosine
from office.casework.petitions.likeness.search import SHOWN
from office.casework.petitions.likeness.terms import READ, Wording, analyze_text
from office.text.similarity.questions import learn_diacritics
from office.text.similarity.spelling import Diacritics, lacks_diacritics
from office.text.similarity.vectors import MEANING, TOPIC, Vectors, Whitening, topic_vector

SHORTLIST = 30
REPETITION = 0.6


class Reading(NamedTuple):
    wording: Wording
    matter: str


class Reader:
    """Prepares texts for the model. It learns diacritics from `examples` and from the manual."""

    def __init__(self, examples: Iterable[str]) -> None:
        self._examples = examples

    def read(self, text: str, commune_names: tuple[str, ...]) -> Reading:
        """Restore a text's diacritics if it has none, and analyze it."""
        text = text[:READ].lower() if text.isupper() else text[:READ]
        if lacks_diacritics(text):
            text = self._diacritics.restore(text)
        wording = analyze_text(text, commune_names)
        return Reading(wording, matter_of(wording))

    @cached_property
    def _diacritics(self) -> Diacritics:
        return learn_diacritics(text[:READ] for text in self._examples)


def shortlist(query: Reading, others: dict[int, Reading]) -> dict[int, Reading]:
    """Return the best texts by topic and words, few enough to encode while a page waits."""
    topics = topic_vector(query.matter)

    def promise(id: int) -> float:
        """Return a cheap score from the topics and words that a text shares with the query."""
        shared = float(topics @ topic_vector(others[id].matter))
        return shared + word_cosine(query.wording, others[id].wording)

    return {id: others[id] for id in sorted(others, key=promise, reverse=True)[:SHORTLIST]}


def best_matches(
    query: Reading,
    others: Mapping[int, Reading],
    vectors: Vectors,
    whitening: Whitening,
    elsewhere: Container[int] = (),
) -> list[Match]:
    """Score the other texts against the query, and return the best.

    `vectors` has a row for the query and then one for each of the others.
    """
    words, query_vector = analyze_text(query.matter), vectors[0]
    distinct, topics = whitening.cosines(vectors), vectors[:, TOPIC] @ vectors[:, TOPIC].T
    matches = {}
    for row, (id, other) in enumerate(others.items(), 1):
        evidence = Evidence(
            meaning=float(query_vector[MEANING] @ vectors[row, MEANING]),
            distinct_meaning=float(distinct[0, row]),
            topics=float(topics[0, row]),
            words=word_cosine(words, analyze_text(other.matter)),
            same_name=shares_name(query.wording, other.wording),
            elsewhere=id in elsewhere,
        )
        if words.terms and other.matter and evidence.is_possible:
            matches[row] = Match(id, evidence.score, evidence.is_likely)
    return _varied(matches, (distinct + topics) / 2)


def _varied(matches: dict[int, Match], alike: Vectors) -> list[Match]:
    """Return the best matches, lowering the score of an unsure one that resembles a better one.

    Otherwise one wrong guess that the register holds many times would fill the whole list.
    """
    scores = {row: match.score for row, match in matches.items()}
    chosen: list[Match] = []
    while scores and len(chosen) < SHOWN:
        best = max(scores, key=lambda row: (scores[row], -matches[row].id))
        chosen.append(matches[best]._replace(score=scores.pop(best)))
        for row in (row for row in scores if not matches[row].likely):
            lowered = matches[row].score * (1 - REPETITION * float(alike[best, row]))
            scores[row] = min(scores[row], lowered)
    return chosen
