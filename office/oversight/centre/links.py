"""The URLs of the command centre, and of the list of cases that each of its figures counts."""

from urllib.parse import urlencode

from office.oversight.centre.periods import PROVINCE, Period, Scope

DESK = "/office/centre"
LIST = f"{DESK}/list"
RATINGS = f"{DESK}/ratings"
DECISIONS = f"{DESK}?show=decisions#decisions"
COMMUNES = f"{DESK}#communes"
REPORTS = f"{DESK}/reports"
NEW_REPORT = f"{REPORTS}/new"
EVER = "all"  # in place of a period
ALL_WORK = "all"  # in place of a kind of work
NONE = "-"  # as a filter: the cases without a body, or without a commune


def list_link(work: str, period: Period | str | None, category: str, **filters: object) -> str:
    """Return the list behind a figure; without a period, the open cases of all times.

    The filters are `scope`, `body` (a name), `commune` (an id), `step`, `word` and `sort`.
    With `before` (a day) and `held` (a period) it lists what was left over from earlier periods.
    An empty body and a commune of None mean "without one", as in `by_body` and `by_commune`.
    """
    grouped = {value: filters[value] or NONE for value in ("body", "commune") if value in filters}
    return link(LIST, work=work, period=period or EVER, klass=category, **filters | grouped)


def desk_link(period: Period, scope: Scope = PROVINCE) -> str:
    return link(DESK, period=period, scope=scope)


def link(path: str, /, **query: object) -> str:
    """Return a URL with a query, leaving out the empty parameters."""
    filled = {name: str(value) for name, value in query.items() if value and str(value)}
    return f"{path}?{urlencode(filled)}"
