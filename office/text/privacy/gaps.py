"""Finds the masks that an earlier release put into ordinary words, and fills them again.

A gap is a mask (`[…]`) that an earlier release put in place of an ordinary word that resembles a
name. Its neighbours may then give the name away. A sender's original is their unmasked text.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from functools import cache
from itertools import pairwise

from office.text.privacy.mentions import find_mentions
from office.text.privacy.proper_names import proper_names
from office.text.privacy.readers import Reader
from office.text.privacy.readings import follows_place, has_title
from office.text.privacy.redaction import MASK, names_of
from office.text.privacy.sentences import Sentence, sentence_spans
from office.text.privacy.vocabulary import phrases, spelling

CONTEXT = 20  # characters on each side of a gap, by which its place in the original is found
_STAND_IN = "Xxx"  # as long as `MASK`
_NEUTRAL_BEFORE = ("before_person", "before_place", "before_detail")


def telling_spans(text: str, names: Collection[str] = ()) -> list[tuple[int, int]]:
    """Return the masks that give away what they hide.

    That is so if a word of these names, or else of any common name, would form a known compound
    with a neighbouring word.
    """
    fillers = {spelling(word) for name in names for word in name.split()} or _common_names()
    filled, found = text.replace(MASK, _STAND_IN), []
    for start, end in sentence_spans(filled) if MASK in text else ():
        sentence = Sentence(filled, start, end)
        found += [
            (first, last)
            for at, (first, last) in enumerate(sentence.spans)
            if text[first:last] == MASK and _is_telling(sentence, at, fillers)
        ]
    return found


def restore_words(text: str, senders: Iterable[Reader]) -> str:
    """Fill each gap where a sender's own words have an ordinary word that resembles their name.

    Nothing else returns: another gap may hide an illness, or be the clerk's.
    """
    known = list(senders)
    pieces = text.split(MASK)
    restored = pieces[0]
    for before, after in pairwise(pieces):
        fills = {fill for sender in known for fill in _fills(sender, before, after)}
        restored += (fills.pop() if len(fills) == 1 else MASK) + after
    return restored


def restore_bodies(text: str, bodies: Iterable[str]) -> str:
    """Fill gaps such as `Sở […] chính` from the bodies' names, where only one word fits."""
    fills: dict[tuple[str, str], set[str]] = {}
    for words in map(str.split, bodies):
        for before, word, after in zip(words, words[1:], words[2:], strict=False):
            fills.setdefault((before, after), set()).add(word)

    def fill(gap: re.Match[str]) -> str:
        fitting = [word for word in fills.get((gap[1], gap[2]), ()) if word.istitle()]
        return f"{gap[1]} {fitting[0]}" if len(fitting) == 1 else gap[0]

    return re.sub(rf"(\w+) {re.escape(MASK)}(?= (\w+))", fill, text)


def _fills(sender: Reader, before: str, after: str) -> Iterator[str]:
    """Yield what a sender's original has between the same words, or `MASK` if it is their name."""
    left = re.split(r"[.!?]\s|\n", before)[-1][-CONTEXT:]
    right = re.split(r"[.!?]\s|\n|[.!?]$", after)[0][:CONTEXT]
    if not re.search(r"\w", left + right):
        return
    names = names_of(sender.own)
    letters = {spelling(word)[0] for name in names for word in name.split()}
    mentions = find_mentions(names, sender.words, protected=True)
    word = "(?:" + "|".join(sorted(_typed_forms(sender.words, letters))) + ")"
    pattern = rf"{re.escape(left)}\b({word}(?: {word})*)\b{re.escape(right)}"
    for match in re.finditer(pattern, sender.words):
        start, end = match.span(1)
        is_hidden = any(mention.start < end and start < mention.end for mention in mentions)
        yield MASK if is_hidden or not match[1].strip() else match[1]


def _typed_forms(text: str, letters: Collection[str]) -> set[str]:
    return {word for word in re.findall(r"\w+", text) if spelling(word)[0] in letters}


def _is_telling(sentence: Sentence, at: int, fillers: Iterable[tuple[str, str]]) -> bool:
    """Return whether one of the fillers, put into this gap, forms a known pair with a neighbour.

    A filler is the spelling of a word that the gap may hide. A gap after a word for a kind of place
    is telling in any case, unless a person is introduced there.
    """
    is_titled = has_title(sentence, at)
    if not is_titled and follows_place(sentence, at) and not sentence.follows("before_person", at):
        return True
    # Ignore a neighbour that could stand beside any name, or that is part of another compound.
    has_verb = any(sentence.precedes(name, at + 1) for name in ("speech", "auxiliaries"))
    is_free = sentence.is_joined(at + 1) and not has_verb
    after = sentence.phrase(at + 1, 1) if is_free else ()
    is_neutral = is_titled or any(sentence.follows(name, at) for name in _NEUTRAL_BEFORE)
    is_free = sentence.is_joined(at) and not is_neutral and not sentence.begins_compound(at - 2)
    before = sentence.phrase(at - 1, 1) if is_free else ()
    lists = [phrases("offices")] if is_titled else [phrases("compounds"), proper_names()]
    words = (word if sentence.is_accented else (word[0], "") for word in fillers)
    pairs = (pair for word in words for pair in ((*before, word), (word, *after)))
    return any(len(pair) == 2 and pair in known for pair in pairs for known in lists)


@cache
def _common_names() -> set[tuple[str, str]]:
    lists = ("given", "middles", "families", "word_names")
    return {phrase[0] for name in lists for phrase in phrases(name, exact=True)}
