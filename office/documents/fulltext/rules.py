"""The terms of a page, and those to ask for.

Vietnamese writes syllables apart, and most pages have most of the common ones. So each pair of
neighbours is a term too: the index finds `học phí` without reading pages on `học` and `chi phí`.
"""

from itertools import pairwise

from office.kit.search.rules import GAP, Query, terms_of

JOINT = "·"  # not ASCII, so that SQLite keeps a pair in one piece


def page_terms_of(text: str) -> str:
    """Return the terms by which a page is found."""
    terms = terms_of("", text)
    return terms + " ".join([*sorted(set(_pairs(terms.split(GAP)[1].split()))), ""])


def page_tiers(query: Query) -> list[list[str]]:
    """Return the sets of terms to ask for in turn: as typed first, then ever less exactly."""
    together = _pairs(query.words) or query.words
    apart = [term for phrase in query.phrases for term in _pairs(phrase.split()) or [phrase]]
    tiers = (together + query.accented, together, apart + query.accented, apart)
    return [list(tier) for tier in dict.fromkeys(map(tuple, tiers))]


def _pairs(words: list[str]) -> list[str]:
    return [JOINT.join(pair) for pair in pairwise(words)]
