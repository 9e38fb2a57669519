"""What an answer to a petition must include, depending on the result that it claims."""

import re
from calendar import monthrange
from datetime import date

from office.casework.petitions.rules import WITH_BODY, Result, State

DATED = (Result.IN_PROGRESS, Result.PLANNED)
UNFINISHED = (*DATED, Result.NOT_RESOLVED)
NEEDS: dict[str, str] = {
    Result.RESOLVED: "evidence",
    Result.IN_PROGRESS: "claim_due",
    Result.PLANNED: "claim_due",
    Result.NOT_RESOLVED: "claim_reason",
}
_QUARTERS = ("i", "ii", "iii", "iv", "1", "2", "3", "4")
_PERIOD = re.compile(
    rf"(?:(?:trong|het|cuoi) )?(?:quy ({'|'.join(_QUARTERS)})|(?:thang )?(0?[1-9]|1[0-2]))"
    r"(?: nam |[ /.-]+)(20[0-9][0-9])"
)


def takes_answer(state: str, result: str) -> bool:
    """Return whether a body owes an answer, or may report on unfinished work."""
    return state in WITH_BODY or (state == State.EVALUATED and result in UNFINISHED)


def end_of_period(raw_value: str) -> date | None:
    """Return the last day of a quarter or month, or None if the text names neither.

    The text is in lower case without diacritics: `quy ii/2027`, `thang 6 nam 2027`.
    """
    if not (match := _PERIOD.fullmatch(raw_value)):
        return None
    quarter, month, year = match.groups()
    last = int(month) if month else 3 * (_QUARTERS.index(quarter) % 4 + 1)
    return date(int(year), last, monthrange(int(year), last)[1])
