"""What a programme holds after its changes, its legal days, and when two supervisions overlap."""

import re
from calendar import monthrange
from collections.abc import Collection, Iterable
from datetime import date
from enum import StrEnum, auto
from itertools import count
from typing import NamedTuple

from office.casework.petitions.likeness.rules import common_terms, word_cosine
from office.casework.petitions.likeness.terms import Wording, analyze_text
from office.kit.tabular.words import normalize_text
from office.oversight.supervision.year.tables import ProgrammeProposal

# Only a thematic supervision has a page of its own; the others happen in meetings and registers.
THEMATIC = "thematic"
ACTIVITIES = (THEMATIC, "reports", "questioning", "hearing", "documents", "petitions", "letters")
# Resolution 114/2025: the days of December in Article 13, and the day of a month in Article 62(2).
DECEMBER_DAYS = {"committee": 20, "delegate": 30}
RETURN_DAY = 25
REPEAT_MONTHS, NEW_LAW_MONTHS = 24, 12  # Article 39
SAME_TOPIC = 0.55
# Nearly every topic is wrapped in these words.
_USUAL_WORDS = re.compile(
    r"\b(giam sat|chuyen de|(viec|tinh hinh|ket qua|cong tac)( (thuc hien|chap hanh|thi hanh))?"
    r"|thuc hien|chinh sach|(quy dinh (cua )?)?phap luat|quan ly( nha nuoc)?|su dung"
    r"|tren dia ban( \w+)*|giai doan|(nam )?20\d\d)\b"
)


class State(StrEnum):
    PROPOSED = auto()
    ACCEPTED = auto()
    DECLINED = auto()
    WITHDRAWN = auto()


class Action(StrEnum):
    ADD = auto()
    MOVE = auto()
    DROP = auto()


class Activity(NamedTuple):
    """An activity of an adopted programme. `dropped` is the reason why it no longer counts."""

    proposal: ProgrammeProposal
    first_day: date
    last_day: date
    dropped: str = ""


class Period(NamedTuple):
    first: date
    last: date


def activities_of(
    proposals: Iterable[ProgrammeProposal], adopted: Collection[int]
) -> dict[int, Activity]:
    """Apply the adopted rounds in their order. Return the activities by their proposals' ids."""
    counted = (proposal for proposal in proposals if proposal.round in adopted)
    activities: dict[int, Activity] = {}
    for proposal in sorted(counted, key=lambda proposal: (proposal.round, proposal.id)):
        if proposal.action == Action.ADD:
            activities[proposal.id] = Activity(proposal, proposal.first_day, proposal.last_day)
        elif proposal.target is not None and (activity := activities.get(proposal.target)):
            moved = activity._replace(first_day=proposal.first_day, last_day=proposal.last_day)
            dropped = activity._replace(dropped=proposal.reason)
            activities[proposal.target] = moved if proposal.action == Action.MOVE else dropped
    return activities


def open_round(adopted: Collection[int]) -> int:
    """Return the first round that is not adopted. One whose paper was annulled is open again."""
    return next(number for number in count() if number not in adopted)


def month_of(year: int, month: int) -> Period:
    """Return the days of a month. Month 13 is the next January."""
    year, month = year + (month - 1) // 12, (month - 1) % 12 + 1
    return Period(date(year, month, 1), date(year, month, monthrange(year, month)[1]))


def year_of(year: int) -> Period:
    return Period(date(year, 1, 1), date(year, 12, 31))


def months_before(day: date, months: int) -> date:
    last = month_of(day.year, day.month - months).last
    return last.replace(day=min(day.day, last.day))


def adopting_session(openings: Iterable[date], year: int) -> date | None:
    """Return the opening day of the session that adopts a year's programme, or None.

    That is the last regular session from October to December of the year before.
    """
    last_quarter = (day for day in openings if day.year == year - 1 and day.month >= 10)
    return max(last_quarter, default=None)


def reporting_session(openings: Iterable[date], year: int) -> date | None:
    """Return the opening day of the first regular session after `year`, which hears its reports."""
    return min((day for day in openings if day.year == year + 1), default=None)


def coincide(first: Period, other: Period) -> bool:
    return first.first <= other.last and other.first <= first.last


def same_topic(first: str, other: str) -> bool:
    """Return whether two titles name the same topic.

    One shared word is not enough, unless it is all that one of them says.
    """
    one, two = _topic(first), _topic(other)
    needed = min(2, len(one.weights), len(two.weights))
    return len(common_terms(one, two)) >= needed and word_cosine(one, two) >= SAME_TOPIC


def _topic(title: str) -> Wording:
    """Return the words of a title without those that nearly every title has."""
    return analyze_text(_USUAL_WORDS.sub(",", normalize_text(title)))
