"""What one act does to another, or says about the dates of its own parts."""

import re
from collections.abc import Iterable
from datetime import date
from enum import IntEnum
from string import ascii_lowercase
from typing import NamedTuple

from msgspec import Struct

from office.decisions.record.life.matching import Reference
from office.decisions.record.life.rules import OWN_DATES, STARTS
from office.decisions.record.resolutions.register import UNDATED, IssuedResolution, Name
from office.sessions.documents.compare.clauses import Place

WHOLE = Place()
_ANNEX = re.compile("kèm theo|Quy định(?! tại| về)|[Qq]uy chế|[Pp]hụ lục|Điều lệ|Nội quy")

# An item of a list such as "Điều 2 và Chương III" that names no article, so it has no places.
_DIVISION = re.compile(
    r"(?:^|; | và |, (?=chương \w+ và ))(?:các |toàn bộ )?"
    r"(?:(?:chương|(?:tiểu )?mục|phần) [IVXL\d]|(?P<annex>phụ lục)"
    r"|(?<=và )(?:nội dung|mức|chính sách))"
    r"(?:(?! và |điều \d)[^;])*(?=$|;| và )",
    re.IGNORECASE,
)


class Reach(IntEnum):
    """How much of a provision a relation concerns."""

    NONE = 0
    SOME = 1
    ALL = 2


class Redating(Struct, frozen=True):
    """A new first or last day for another act, or for the `part` of it."""

    at: Place  # the provision that is changed
    kind: str
    part: str = ""
    places: tuple[Place, ...] = ()
    day: date | None = None  # None if it is unknown, and `date.max` for no end
    is_clear: bool = True  # else the old day may still hold
    is_typed: bool = False


class Limit(NamedTuple):
    """A limit of time or place, as a catalogue key and the `value` in its text."""

    key: str
    value: str = ""


class Relation(Struct, frozen=True):
    """What one act does to another, or a date that it gives to one of its own parts.

    `by` is None while the acting one is not issued, and `to` while the other is not identified.
    """

    id: int
    source: str  # the key of the one that acts
    kind: str
    cited: Reference
    by: IssuedResolution | None = None
    to: IssuedResolution | None = None
    recorded: bool = True  # with the session's resolution; else it is a row of `links`
    day: date | None = None  # if it acts on another day than `by` takes effect
    until: date | None = None
    proposed: bool = False
    part: str = ""
    places: tuple[Place, ...] = ()
    target: str = ""  # the key that a person chose
    candidates: tuple[IssuedResolution, ...] = ()  # every issuer's acts with the cited number
    ambiguous: bool = False  # several of them fit equally well
    meant: tuple[str, ...] = ()  # the keys of those that fit best, or the key of an absent act
    origins: tuple[tuple[Place, Place], ...] = ()  # a place of `by`, and the place that it changes
    source_dates: tuple[Relation, ...] = ()  # the dates that `by` gives its own parts
    located: bool = False  # `places` has the articles of the chapters and sections in `part`
    area: str = ""  # if it acts only there
    redates: str = ""  # these two are as in `links`
    new_day: date | None = None
    redatings: tuple[Redating, ...] = ()
    private_since: date | None = None  # the day of issue, if a closed sitting has made it

    @property
    def name(self) -> Name:
        return self.cited.notation, self.cited.year

    @property
    def label(self) -> str:
        return self.cited.notation or self.cited.title

    @property
    def is_settled(self) -> bool:
        """Whether it is confirmed, means one act, and rests on results that stand."""
        return not (self.proposed or self.ambiguous or (self.by and self.by.groundless))

    @property
    def since(self) -> date:
        """The first day on which it can act."""
        return self.day or min(
            min(self.start_days(acting_place)) for acting_place in self.acting_places(WHOLE)
        )

    @property
    def dated(self) -> bool:
        return self.since != UNDATED

    @property
    def limits(self) -> list[Limit]:
        return [*limits_of(self.until, self.area), *self.new_dates]

    @property
    def new_dates(self) -> list[Limit]:
        """The first and last days that it clearly gives to the other act."""
        limits = []
        for change in (redating for redating in self.redatings if redating.is_clear):
            part = f" ({change.part})" if change.part else ""
            if change.day == date.max:
                limits.append(Limit("life.limit_endless", part))
            elif change.day:
                limits.append(Limit(f"life.limit_{change.kind}", f"{change.day:%d/%m/%Y}{part}"))
        return limits

    @property
    def in_annex(self) -> bool:
        """Whether its places are in an attached regulation, which numbers its articles anew."""
        part = _DIVISION.sub("", self.part) if self._divisions else self.part
        return bool(_ANNEX.search(part))

    @property
    def _divisions(self) -> list[re.Match[str]]:
        """The chapters, annexes and topics that `part` names in addition to its places."""
        has_both = self.places and self.kind not in OWN_DATES and not self.located
        return list(_DIVISION.finditer(self.part)) if has_both else []

    def reach(self, place: Place, annex: int | None = None) -> Reach:
        """Return how much of a place it concerns. With no `annex`, the place may be in any.

        What acts only in an area leaves the place as it was elsewhere, so it never concerns all.
        """
        return min(self._reach_of_part(place, annex), Reach.SOME if self.area else Reach.ALL)

    def _reach_of_part(self, place: Place, annex: int | None) -> Reach:
        """Return how much of a place it concerns, counting named chapters and annexes."""
        if not self.part:
            return Reach.ALL
        if self.located:  # an inserted Điều 5a is not in the text, but may be in Điều 5's chapter
            may_hold = Place(place.article.rstrip(ascii_lowercase + "đ")) in self.places
            may_hold &= annex is None or self.in_annex == bool(annex)
        else:
            may_hold = any(annex != 0 or not division["annex"] for division in self._divisions)
        return max(self._reach_of_places(place, annex), Reach.SOME if may_hold else Reach.NONE)

    def _reach_of_places(self, place: Place, annex: int | None) -> Reach:
        """Return how much of a place its articles, clauses and points cover."""
        is_located = self.places or self.in_annex  # a part named by its subject may be anywhere
        if is_located and annex is not None and self.in_annex != bool(annex):
            return Reach.NONE
        if any(contains(named, place) for named in self.places):
            return Reach.ALL
        if not self.places or any(contains(place, named) for named in self.places):
            return Reach.SOME
        return Reach.NONE

    def acting_places(self, place: Place) -> list[Place]:
        """Return the provisions of `by` that act on a place; the whole act if they are unknown."""
        return [
            acting_place for acting_place, changed in self.origins if overlaps(changed, place)
        ] or [WHOLE]

    def start_days(self, acting_place: Place) -> list[date]:
        """Return the days on which a provision of `by`, or parts of it, take effect."""
        dates = self.source_dates if acting_place.article else ()
        return own_days(dates, STARTS, self.by.effective if self.by else date.max, acting_place, 0)


def limits_of(until: date | None, area: str) -> list[Limit]:
    limits = [Limit("life.limit_until", f"{until:%d/%m/%Y}")] if until else []
    return [*limits, Limit("life.limit_area", area)] if area else limits


def contains(outer: Place, inner: Place) -> bool:
    """Return whether `inner` is `outer` or lies within it."""
    return all(number in ("", other) for number, other in zip(outer, inner, strict=True))


def overlaps(first: Place, other: Place) -> bool:
    return contains(first, other) or contains(other, first)


def own_days(
    dates: Iterable[Relation], kind: str, usual: date, place: Place, annex: int | None
) -> list[date]:
    """Return a place's first or last day, and then the days of those parts that have their own.

    The date of a clause overrules that of its article, and both overrule the act's `usual` one.
    """
    level, inside = -1, []
    for relation in dates:
        reach = relation.reach(place, annex) if relation.kind == kind else Reach.NONE
        day = (relation.day if kind == STARTS else relation.until) or usual
        if reach is Reach.SOME:
            inside.append(day)
        elif reach is Reach.ALL:
            depth = max(
                (named.level for named in relation.places if contains(named, place)), default=0
            )
            level, usual = max((level, usual), (depth, day))
    return [usual, *inside]
