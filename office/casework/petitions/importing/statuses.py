"""Reads the state and result columns of an imported table of petitions.

A status is a known state or result. Prose in the result column is taken as the agency's answer, and
the clerk is asked once about each wording that is neither.
"""

from datetime import date

from office.casework.petitions.importing.forms import STATUSES
from office.casework.petitions.rules import Result, State
from office.kit.forms.fields import EMPTY_INPUTS
from office.kit.tabular.review import UNDECIDED
from office.kit.tabular.rows import Row
from office.kit.tabular.states import read_state

LONGEST_STATUS = 60


def settle_statuses(rows: list[Row], today: date) -> None:
    """Replace each row's state and result with a known status, and report conflicts.

    Many offices write the answer's text under "Kết quả giải quyết". That is copied to the answer.
    """
    results = [row for row in rows if _is_given(row, "result")]
    # The column counts as prose if at least half of its filled cells are sentences.
    prose = 2 * sum(_is_sentence(entry.written("result")) for entry in results) >= len(results)
    for row in results:
        raw_value = row.written("result")
        is_long = len(raw_value) > LONGEST_STATUS
        status = "" if is_long else STATUSES.read(raw_value).status
        if is_long or (prose and not status and "result" not in row.corrected):
            _copy_to_answer(row)
            if prose or not read_state(raw_value).plain_words:
                row.put("result", "")
        elif prose and status in tuple(Result) and len(raw_value.split()) > 6:
            _copy_to_answer(row)
    for row in rows:
        other, value = row.written("state"), row.written("result")
        given = [field for field in ("state", "result") if _is_given(row, field)]
        result = {_status(row, field, today) for field in given or ["state"]}
        if len(result & set(Result)) > 1:
            row.report("office.import.results_differ", "result", value=value, other=other)


def _is_given(row: Row, field: str) -> bool:
    is_filled = row.has(field) and row.written(field).lower() not in EMPTY_INPUTS
    return is_filled and not row.is_unclear(field)


def _is_sentence(raw_value: str) -> bool:
    words = len(raw_value.split())
    if len(raw_value) > LONGEST_STATUS or STATUSES.read(raw_value).status:
        return len(raw_value) > LONGEST_STATUS
    return (words > 3 and raw_value.endswith(".")) or (
        words > 4 and not read_state(raw_value).plain_words
    )


def _copy_to_answer(row: Row) -> None:
    if row.written("result") not in row.written("answer"):
        row.put("answer", "\n".join([*row.lines("answer"), *row.lines("result")]))


def _status(row: Row, field: str, today: date) -> str:
    """Read a cell's status, asking if it is unknown. Write it to the row and return it."""
    is_understood = STATUSES.read(row.written(field), today).status
    status = STATUSES.settle(row, field, today)
    if status and status != UNDECIDED:
        if field == "result" and not is_understood and status in (State.ANSWERED, *Result):
            _copy_to_answer(row)
        row.put(field, status)
    return status
