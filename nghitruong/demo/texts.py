"""Read the demonstration's texts, which are written for December 2026, as of today."""

import re
from datetime import date, timedelta
from pathlib import Path

from hub.clock import localtime, machine_time

WRITTEN_IN = 2026
TERM_NUMBER = 19  # of the term that begins in that year
TERM_YEARS = 5
IN_OFFICE = timedelta(days=240)  # since the made-up delegates took their seats

# Earlier years are history, such as that in 14/2025/NQ-HĐND. Only "năm 2025" means last year.
_DATED = re.compile(
    r"(?P<term>2026 ?- ?2031)|(?P<number>\bXIX\b)|(?P<season>cuối(?= năm 2026))"
    r"|\b(?:202[6-9]|203[01]|(?<=năm )2025)\b"
)
_UNITS = ("", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX")


def read_text(name: str) -> str:
    """Return a file of this package with its years moved to the present."""
    text = (Path(__file__).parent / name).read_text("utf-8")
    return shift_years(text, localtime(machine_time()).date())


def shift_years(text: str, today: date) -> str:
    """Keep next year ahead and last year behind, and name the term and season of `today`."""
    terms = max(0, (today - IN_OFFICE).year - WRITTEN_IN) // TERM_YEARS

    def shift(found: re.Match[str]) -> str:
        match found.lastgroup:
            case "term":
                return re.sub(r"\d+", lambda year: str(int(year[0]) + terms * TERM_YEARS), found[0])
            case "number":
                tens, units = divmod(TERM_NUMBER + terms, 10)
                return "X" * tens + _UNITS[units]
            case "season":
                return ("đầu", "giữa", "cuối")[(today.month - 1) // 4]
        return str(int(found[0]) + today.year - WRITTEN_IN)

    return _DATED.sub(shift, text)
