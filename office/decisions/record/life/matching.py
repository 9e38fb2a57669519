"""Decides which acts a citation can mean, since different issuers use the same numbers.

An empty issuer means this council, and None an unknown one.
"""

import re
from collections.abc import Iterable
from datetime import date
from functools import lru_cache
from typing import TYPE_CHECKING

from msgspec import Struct

from office.decisions.record.life.issuers import MERGED_ON, territory_key
from office.kit.tabular.words import normalize_text

if TYPE_CHECKING:
    from office.decisions.record.resolutions.effect import IssuedResolution


class Reference(Struct, frozen=True):
    """An act as another one names it. What the text leaves out is empty, or 0."""

    notation: str
    year: int = 0
    issuer: str = ""
    day: date | None = None
    title: str = ""  # of a law


@lru_cache(maxsize=4096)
def law_name(title: str) -> str:
    """Return a law's title in one spelling, without the word "Luật" and its year."""
    return re.sub(r"^(bo )?luat |( nam)? \d{4}$", "", normalize_text(title))


def best_matches(
    reference: Reference, acts: Iterable[IssuedResolution], citing: str | None, council: str
) -> list[IssuedResolution]:
    """Return those acts with the cited number that fit the citation best.

    If several remain, a person must choose. `citing` is the issuer of the citing act, and `council`
    the name of this council.
    """
    found = [act for act in acts if not across_merger(reference.day, act.day)]
    same_day = [act for act in found if act.day == reference.day]
    if "HĐND" not in reference.notation and "UBND" not in reference.notation:
        return same_day or found  # a national number names its issuer

    def territory(issuer: str | None) -> str:
        """Return an issuer's territory for comparison; nothing if the issuer is unknown."""
        return "" if issuer is None else territory_key(issuer or council)

    cited = territory_key(reference.issuer)
    if not cited:
        found = same_day or found
    if wanted := cited or territory(citing):
        fitting = [act for act in found if territory(act.issuer) == wanted]
    elif citing == "":  # this council, which has not saved its name
        fitting = [act for act in found if act.issuer == ""]
    else:
        return found
    fitting = fitting or [act for act in found if not territory(act.issuer)]
    return [act for act in fitting if act in same_day] or fitting or ([] if cited else same_day)


def absent_key(reference: Reference, citing: str | None, council: str) -> str:
    """Return a key for a cited act that the register lacks. It ends in the issuer's territory."""
    is_local = "HĐND" in reference.notation or "UBND" in reference.notation
    own = "" if citing is None else territory_key(citing or council)
    territory = (territory_key(reference.issuer) or own) if is_local else ""
    return f"?{reference.notation or law_name(reference.title)}|{reference.year}|{territory}"


def across_merger(cited: date | None, issued: date) -> bool:
    """Return whether the mergers of 2025 lie between a cited day and an act's day.

    A merged unit may have kept its name, and begun its numbers again.
    """
    return cited is not None and issued != date.min and (cited < MERGED_ON) != (issued < MERGED_ON)
