"""The roster's URLs, and the day that their query names."""

from datetime import date
from urllib.parse import quote

from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts import submission_key
from office.kit.formats import to_iso_date

PATH = "/office/roster"
HANDOVER = f"{PATH}/handover"


def parse_day(raw_value: str) -> date | None:
    try:
        day = date.fromisoformat(to_iso_date(raw_value))
    except ValueError, UserError:
        return None
    return day if 1900 <= day.year <= 2100 else None


def requested_day(request: PageRequest) -> date:
    return parse_day(request.query.get("day", "")) or request.today


def to_roster(
    request: PageRequest, day: date, *, left_open: int = 0, term_deleted: bool = False
) -> Response:
    """Show the roster after a change from `day`, with the offer to undo it."""
    query = f"day={max(day, request.today)}&done={submission_key(request)}"
    query += "&term_deleted" if term_deleted else ""
    return request.redirect(f"{PATH}?{query}" + ("&left_open" if left_open else ""))


def person_path(person: str) -> str:
    return f"/office/people/{quote(person)}"
