"""Computes the search terms of a page, and the terms to look up for a query.

A term is an indexed word, or a pair of adjacent words.
"""

import re
import string
import unicodedata

from office.kit.search.rules import Query, pairs_of, terms_with_pairs

_INDEX = re.compile("[⁰¹²³⁴-⁹₀-₉ʰ]")
_SPACED = bytes.maketrans(string.punctuation.encode(), b" " * len(string.punctuation))


def page_terms_of(text: str) -> str:
    """Return the terms by which a page is found. People type "CO2" to find "CO₂"."""
    typed = (unicodedata.normalize("NFKC", word) for word in text.split() if _INDEX.search(word))
    return terms_with_pairs("", " ".join([text, *typed]))


def page_tiers(query: Query) -> list[list[str]]:
    """Return the sets of terms to ask for in turn: as typed first, then ever less exactly."""
    together = pairs_of(query.words) or query.words
    apart = [term for phrase in query.phrases for term in pairs_of(phrase.split()) or [phrase]]
    tiers = (together + query.accented, together, apart + query.accented, apart)
    return [list(tier) for tier in dict.fromkeys(map(tuple, tiers))]


def passage(query: Query, text: str) -> str:
    """Return the paragraph that has most of what was sought. Marking a whole page is slow."""
    paragraphs, wanted = text.split("\n"), [" ".join(query.words), *query.words]
    bare = unicodedata.normalize("NFD", text.lower().replace("đ", "d")).encode("ascii", "ignore")
    spaced = bare.translate(_SPACED).decode().split("\n")
    worth = [sum(f" {value} " in f" {line} " for value in wanted) for line in spaced]
    return paragraphs[worth.index(max(worth))] if any(worth) else text
