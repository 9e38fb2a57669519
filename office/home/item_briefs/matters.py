"""Tells which points of an appraisal concern an item, where it appraises several matters."""

import re
from collections.abc import Collection, Sequence
from enum import IntEnum

from office.home.item_briefs.quotations import Quotation
from office.kit.search.rules import folded_words, pairs_of

LEAST_SHARED = 0.5  # of the word pairs of a heading or a title, whichever has fewer
NEAR_BEST = 0.8
_NAMES_MATTER = re.compile(
    r"(?i)(?:(?:về|đối với) )?(?:dự thảo|nghị quyết|báo cáo|tờ trình|đề án|tình hình)\b"
)
_OPENING = re.compile(r"(?i)(?:về|đối với) [^:.]+")
# Folded words that the titles of most documents have.
_USUAL = re.compile(
    r"\b(?:ve viec|ve|doi voi|du thao|dt|nghi quyet|nq|bao cao|bc|to trinh|ttr|quy dinh|ban hanh"
    r"|tren dia ban.*|cua (?:uy ban|ubnd|hoi dong|hdnd).*|cac"
    r"|giai doan|nam(?: hoc)?(?= \d)|\d{4})\b"
)


class Concern(IntEnum):
    """Whose matter a quotation is about, in the order in which a brief shows them."""

    OWN = 0
    GENERAL = 1
    OTHER = 2


def concerns_of(quotations: Sequence[Quotation], titles: Collection[str]) -> list[Concern]:
    """Return what each quotation concerns, given the titles of the item's documents.

    All are GENERAL unless the appraisal has both a section on the item and one on something else.
    """
    topics = list(map(_pairs, titles))
    headings = list(map(_headings, quotations))
    common = set.intersection(*headings) if headings else set()
    shares = {
        heading: max((_share(_pairs(heading), topic) for topic in topics), default=0)
        for heading in set().union(*headings) - common
    }
    least = max(LEAST_SHARED, NEAR_BEST * max(shares.values(), default=0))

    def concern(above: set[str]) -> Concern:
        if any(shares[heading] >= least for heading in above):
            return Concern.OWN
        names_one = any(_NAMES_MATTER.match(heading) and _pairs(heading) for heading in above)
        return Concern.OTHER if names_one else Concern.GENERAL

    found = [concern(above - common) for above in headings]
    return found if {Concern.OWN, Concern.OTHER} <= set(found) else [Concern.GENERAL] * len(found)


def _headings(quotation: Quotation) -> set[str]:
    opening = _OPENING.match(quotation.text)
    return {*quotation.lead, *([opening[0]] if opening else [])}


def _pairs(title: str) -> set[str]:
    """Return the pairs of neighbouring words that tell a title from others."""
    parts = _USUAL.split(" ".join(folded_words(title)))
    return {pair for part in parts for pair in pairs_of(part.split())}


def _share(one: set[str], other: set[str]) -> float:
    return len(one & other) / max(min(len(one), len(other)), 1)
