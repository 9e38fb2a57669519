"""The page that opens a year, and the words and templates that both registers use."""

from starlette.responses import Response

from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.slice import Page, Slice
from office.papers.registers.books import IN, OUT, count_of, year_of
from office.papers.registers.permissions import KEEP
from office.papers.registers.tables import years


def open_year(request: PageRequest) -> Response:
    """Record a clerk's confirmation that the year which the clock shows has begun."""
    year = year_of(request)
    if year != localtime(request.now).year:
        raise UserError("changed_meanwhile")
    with change(request.site.office, request.acting_user, request.now) as tx:
        if not count_of(tx.connection, years, years.c.id == year):
            tx.insert(years, id=year)
    return request.redirect(IN if request.form.get("book") == IN else OUT)


SLICE = Slice(
    pages=[Page("/office/registers/year", KEEP.allowed, post=open_year)], manual="registers"
)
