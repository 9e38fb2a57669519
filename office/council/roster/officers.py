"""Finds the posts in the People's Committee and its departments that a wording names."""

import re
from collections.abc import Iterable
from functools import lru_cache

from hub.meeting.personnel.offices import abbreviated
from office.council.roster.rules import Officer

_QUALIFIERS = re.compile(r"^quyen | thuong truc\b")
_PLACE = re.compile(r" (?=(?:tinh|thanh pho|huyen|quan|thi xa|thi tran|dac khu|phuong|xa)\b)")
_SHORT_FORMS = {"ct": "chu tich", "pct": "pho chu tich", "gd": "giam doc", "tp": "thanh pho"}


def is_same_post(wording: str, other: str) -> bool:
    """Return whether two wordings name the same post. One may omit the place, or its end."""
    (post, place), (other_post, other_place) = _split(wording), _split(other)
    return post == other_post and (place.startswith(other_place) or other_place.startswith(place))


def officers_named(wording: str, officers: Iterable[Officer]) -> list[Officer]:
    return [officer for officer in officers if is_same_post(wording, officer.wording)]


def is_outdated(clause: str, person: str, officers: Iterable[Officer]) -> bool:
    """Return whether a clause of somebody's title names a post that they have lost.

    If only the clause names a place, it may mean another council's body, whose head it keeps.
    """
    holders = (
        officer
        for officer in officers_named(clause, officers)
        if officer.person == person or _split(officer.wording)[1] or not _split(clause)[1]
    )
    return has_lost(person, holders)


def has_one_holder(officer: Officer) -> bool:
    return officer.rank == "head" and not re.match("pho|uy vien", _split(officer.wording)[0])


def has_lost(person: str, holders: Iterable[Officer]) -> bool:
    """Return whether a post is no longer a person's, going by all who hold or held it.

    It is lost if all their own times in it have ended. If they have none on record, it is lost if
    it has a single holder and somebody else holds it now.
    """
    holders = list(holders)
    if own := [officer for officer in holders if officer.person == person]:
        return all(officer.ended for officer in own)
    return any(has_one_holder(officer) and not officer.ended for officer in holders)


@lru_cache(maxsize=4096)
def _split(wording: str) -> tuple[str, str]:
    words = " ".join(_SHORT_FORMS.get(word, word) for word in abbreviated(wording).split())
    post, *place = _PLACE.split(_QUALIFIERS.sub("", words), maxsplit=1)
    return post, "".join(f"{part} " for part in place)
