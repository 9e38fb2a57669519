"""The stages of a resolution's life, the rules for their days, and the keys of acts."""

from collections.abc import Iterable, Mapping
from datetime import date
from enum import StrEnum, auto

LIBRARY = "/office/library"
LIFE = "/office/resolution-life"  # the forms of an act
DRAFTS = "/office/drafts"
BASED_ON = "based_on"  # the one relation that changes nothing in the other
AMENDS, SUSPENDS = "amends", "suspends"
REPEALS = ("replaces", "annuls")
STARTS, ENDS = OWN_DATES = ("starts", "ends")  # an act's own first or last day for a part of it
KEEPS_DATES = "keeps"  # a clerk says that a relation leaves the other act's days as they are
AFTER_CHECK = "after_check"  # among an act's doubts: some were found after it was checked
ACT_KINDS = ("resolution", "decision", "law", "decree", "circular", "other")
PARTLY = ("amended", "partly_suspended", "partly_expired", "partly_not_yet", "partly_lapsed")
IN_FORCE = ("in_force", *PARTLY)
ENDED = ("expired", "replaced", "annulled", "void")
OUTDATED = (*ENDED, "lapsed")  # an amendment has lapsed if the amended text does not apply
STATUSES = (*IN_FORCE, "unchecked", "uncertain", "not_yet", "suspended", "period_ended", *OUTDATED)


class LinkState(StrEnum):
    PROPOSED = auto()
    CONFIRMED = auto()
    REJECTED = auto()


class DraftState(StrEnum):
    OPEN = auto()
    ENDED = auto()  # its session has closed
    REFUSED = auto()  # by the Standing Committee
    WITHDRAWN = auto()


class Stage(StrEnum):
    """A step in a resolution's life, in the usual order."""

    PROPOSED = auto()
    DRAFTED = auto()
    APPRAISED = auto()
    SUBMITTED = auto()
    VERIFIED = auto()
    CIRCULATED = auto()
    DISCUSSED = auto()
    REVISED = auto()
    PASSED = auto()
    REJECTED = auto()
    POSTPONED = auto()
    CERTIFIED = auto()
    ISSUED = auto()
    SENT = auto()
    PUBLISHED = auto()
    IN_FORCE = auto()
    FOLLOWED = auto()
    EXPIRED = auto()


S = Stage
STAGES = tuple(Stage)
BEFORE_ISSUE = STAGES[: STAGES.index(S.ISSUED)]
AFTER_ISSUE = (S.SENT, S.PUBLISHED, S.EXPIRED)
UNADOPTED = (S.REJECTED, S.POSTPONED)
AHEAD = (S.IN_FORCE, S.EXPIRED)  # these may be entered before their day


def entered_key(id: int) -> str:
    """Return the key of an entered act. A session's resolution has its bare id as its key."""
    return f"n{id}"


def encode_places(places: Iterable[tuple[str, str, str]]) -> str:
    """Write articles, clauses and points as `3/2/a 4//`."""
    return " ".join("/".join(place) for place in places if place[0])


def encode_origins(origins: Iterable[tuple[tuple[str, str, str], tuple[str, str, str]]]) -> str:
    """Write each acting place with the place that it changes, as `1/2/>5// 3//>//`."""
    return " ".join(">".join(map("/".join, pair)) for pair in origins)


def enterable(*, numbered: bool, kept: bool) -> list[Stage]:
    """Return the stages that a clerk may enter. `kept` means a resolution of a session.

    `ISSUED` comes with the number and `FOLLOWED` with the first task, so neither is entered.
    """
    if not numbered:
        return [stage for stage in BEFORE_ISSUE if not (kept and stage in UNADOPTED)]
    return [stage for stage in STAGES if stage not in (*UNADOPTED, S.ISSUED, S.FOLLOWED)]


def latest_stage(days: Mapping[Stage, date], today: date) -> Stage | None:
    """Return the stage of the latest day: a postponed draft may be taken up again."""
    past = [(day, STAGES.index(stage)) for stage, day in days.items() if day <= today]
    return STAGES[max(past)[1]] if past else None


def objection(stage: Stage, day: date, days: Mapping[Stage, date], today: date) -> str:
    """Return why a stage cannot have this day, as the end of a catalogue key; else nothing."""
    issued = days.get(S.ISSUED, day)
    if day > today and stage not in AHEAD:
        return "future"
    if stage in BEFORE_ISSUE and day > issued:
        return "after_issue"
    if stage in AFTER_ISSUE and day < issued:
        return "before_issue"
    both = {**days, stage: day}
    if stage in AHEAD and both.get(S.EXPIRED, date.max) <= both.get(S.IN_FORCE, date.min):
        return "never_in_force"
    return ""


def clash(stage: Stage, day: date, days: Mapping[Stage, date]) -> Stage | None:
    """Return another stage whose day would be out of order with this one, if there is any."""
    for other, known in days.items():
        if (_precedes(other, stage) and known > day) or (_precedes(stage, other) and day > known):
            return other
    return None


def _precedes(first: Stage, then: Stage) -> bool:
    """Return whether one stage must come before another.

    Between proposal and vote, papers go back and forth in any order.
    """
    if first is S.ISSUED:
        return then in AFTER_ISSUE
    is_later = STAGES.index(first) < STAGES.index(then) <= len(BEFORE_ISSUE)
    in_line = first in BEFORE_ISSUE and is_later
    return in_line and (first is S.PROPOSED or then in (S.PASSED, S.CERTIFIED, S.ISSUED))
