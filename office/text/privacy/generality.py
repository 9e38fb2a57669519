"""Tells a sentence about one person's illness or hardship from one about nobody in particular."""

from collections.abc import Iterator

from office.text.privacy.redaction import MASK
from office.text.privacy.sentences import Sentence, sentence_spans


def is_general(text: str, start: int, end: int) -> bool:
    """Return whether a sentence speaks of a whole group, as of `người bệnh`, and of nobody else."""
    sentence = Sentence(text, start, end)
    return (
        bool(_group_words(sentence)) and MASK not in text[start:end] and not _has_person(sentence)
    )


def personal_sentences(text: str) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each sentence that may be about one person.

    Once somebody is mentioned, that is every later one but the general ones.
    """
    has_person = False
    for start, end in sentence_spans(text):
        if is_general(text, start, end):
            continue
        sentence = Sentence(text, start, end)
        has_sender = any(_is_one(sentence, "senders", at) for at in range(len(sentence.words)))
        has_person = has_person or has_sender or MASK in text[start:end] or _has_person(sentence)
        if has_person:
            yield start, end


def _group_words(sentence: Sentence) -> set[int]:
    found: set[int] = set()
    for at in range(len(sentence.words)):
        size = sentence.phrase_length("everybody", at)
        # At the head of a sentence, `Bệnh nhân` is the one who was just mentioned.
        if not size and at > 0 and (size := sentence.phrase_length("patients", at)):
            is_ill = any(sentence.precedes(name, at + size) for name in ("conditions", "suffering"))
            size = size if is_ill else 0
        if size:
            found.update(range(at, at + size + sentence.phrase_length("suffering", at + size)))
    return found


def _has_person(sentence: Sentence) -> bool:
    own = set(range(len(sentence.words))) - _group_words(sentence)
    return any(_is_one(sentence, name, at) for at in own for name in ("people", "suffering"))


def _is_one(sentence: Sentence, name: str, at: int) -> bool:
    size = sentence.phrase_length(name, at)
    is_part = any(sentence.has("ordinary", first, 2) for first in (at - 1, at))
    return size > 1 or (size == 1 and not is_part)
