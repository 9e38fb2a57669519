"""Turns an imported row's deadline into a day, or asks about words that were not understood."""

from datetime import date

from office.kit.fingerprints import fingerprint_of
from office.kit.tabular.cells import abbreviate_value, as_date, format_value
from office.kit.tabular.deadlines import read_deadline
from office.kit.tabular.findings import choices, literal_choice
from office.kit.tabular.review import UNDECIDED
from office.kit.tabular.rows import Row


def settle_deadline(row: Row, field: str) -> date | None:
    """Return the day that a deadline's words name, such as the last day of a quarter.

    Return None if they name none; the field's own rules then apply. A cell with words that were not
    understood is an error until the user has chosen a day.
    """
    value = row.value(field)
    is_date = not isinstance(value, str) and as_date(value)[0]
    if is_date or not row.has(field) or row.is_unclear(field):
        return None
    written = row.written(field)
    day, unread = read_deadline(written)
    if not (day and unread):
        return day
    offered = (*choices(UNDECIDED), literal_choice(day.isoformat(), format_value(day)))
    # Rows with the same wording and day share one question in the preview.
    shared = fingerprint_of([written, day.isoformat()])
    words = abbreviate_value(unread)
    if row.ask_once(shared, "deadline", field, offered, words=words) != UNDECIDED:
        return day
    row.report("office.import.deadline_unclear", field)
    return None
