"""Widens a search query in everyday words with legal terms and the official names of its topics.

No language model is needed.
"""

from collections.abc import Iterable
from functools import cache

from msgspec.structs import replace

from hub.web.manual_contents import DOCS
from office.kit.search.question import Question, parse_question
from office.kit.search.rules import clean_query, folded_words, is_too_long, pairs_of
from office.text.similarity.legal_terms import legal_terms_of
from office.text.similarity.spelling import Diacritics, lacks_diacritics
from office.text.similarity.topics import TOPICS, UNRELATED, topics_of

TOPIC_WEIGHT = 3.0  # as much as so many terms of the question
TERM_WEIGHT = 3.0
MAX_TOPICS = 4
_PHRASES = [phrase for phrases in TOPICS.values() for phrase in phrases]


def read_question(raw_query: str) -> Question:
    """Parse a search query, and add its strongest topics and its legal terms as related ones."""
    text = clean_query(raw_query)
    written = _diacritics().restore(text) if lacks_diacritics(text) else text
    topics = topics_of(written, min_syllables=2)  # a lone syllable misleads too often
    names = sorted(topics, key=lambda name: (topics[name], name))[-MAX_TOPICS:]
    related = {name: TOPIC_WEIGHT * min(topics[name], 1) ** 2 for name in names}
    question = parse_question(text, related)
    synonyms = {
        pair: TERM_WEIGHT / len(pairs)
        for pairs in map(pairs_of, map(folded_words, legal_terms_of(text)))
        for pair in pairs
        if pair not in question.weights
    }
    return replace(
        question,
        related=question.related | synonyms,
        synonyms=frozenset(synonyms),
        too_long=is_too_long(raw_query),
    )


def learn_diacritics(examples: Iterable[str]) -> Diacritics:
    """Learn to restore whole sentences, from these texts, the manual and the topics."""
    manual = (page.read_text("utf-8") for page in sorted(DOCS.glob("office/**/*.vi.md")))
    written = (text for text in examples if not lacks_diacritics(text))
    return Diacritics([*manual, *written], _PHRASES)


@cache
def _diacritics() -> Diacritics:
    return Diacritics([UNRELATED], _PHRASES)
