"""The page that opens a year, and the words and templates that both registers use."""

from starlette.responses import Response

from hub.clock import hall_time
from hub.meeting.base import Refused
from hub.web.asking import Ask
from office.kit.changes import change
from office.kit.slice import Page, Slice
from office.registers.books import IN, OUT, count_of, year_of
from office.registers.rights import KEEP
from office.registers.tables import years


def open_year(ask: Ask) -> Response:
    """Record a clerk's word that the year which the clock shows has begun."""
    year = year_of(ask)
    if year != hall_time(ask.now).year:
        raise Refused("changed_meanwhile")
    with change(ask.site.office, ask.by, ask.now) as c:
        if not count_of(c.connection, years, years.c.id == year):
            c.insert(years, id=year)
    return ask.go(IN if ask.form.get("book") == IN else OUT)


SLICE = Slice(
    pages=[Page("/office/registers/year", KEEP.allowed, post=open_year)], manual="registers"
)
