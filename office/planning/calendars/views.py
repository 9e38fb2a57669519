"""The calendar: the user's events or the council's, by week, by month or as a list."""

from contextlib import suppress
from datetime import date
from functools import partial
from urllib.parse import urlencode

from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.calendar_entries import Audience, CalendarEntry
from office.kit.formats import format_weekday
from office.kit.forms.fields import YEARS
from office.kit.notices.mail import OWN_PATH as OWN_NOTICES
from office.kit.rendering import render
from office.kit.roles import DELEGATES
from office.planning.calendars import rules, store
from office.planning.calendars.calendar_entries import link_to
from office.planning.calendars.paths import OWN, PATH, home_of
from office.planning.calendars.permissions import COUNCIL_STAFF, PARTICIPANTS, STAFF, WEEK_READERS
from office.sessions.meetings.permissions import known_meetings

AUDIENCES = {audience.name.lower(): audience for audience in Audience}


def calendar(request: PageRequest, error: UserError | None = None) -> Response:
    home = home_of(request)
    in_office = home == PATH
    may_see_all = request.user.may(WEEK_READERS if in_office else DELEGATES)
    whole = may_see_all and request.query.get("show", "all" if in_office else "mine") == "all"
    span, first, last = _period(request)
    if whole:
        entries = all_entries(request, first, last)
    else:
        entries = store.invited_entries(store.query_for(request, first, last))
    body = request.query.get("body", "")
    shown = [entry for entry in entries if not body or body in entry.bodies]
    edits = in_office and whole and span == "week"
    return render(
        request,
        "calendars/calendar.html",
        refusal=error,
        home=home,
        may_see_all=may_see_all,
        filters={
            "day": requested_day(request),
            "span": span,
            "show": "all" if whole else "mine",
            "body": body,
        },
        bodies=sorted({body, *(name for entry in entries for name in entry.bodies)} - {""}),
        days=rules.by_day(shown, first, last),
        first=first,
        last=last,
        before=first - rules.DAY,
        after=last + rules.DAY,
        today=request.today,
        edits=edits,
        shares=edits and any(entry.shareable and not entry.cancelled for entry in shown),
        public=sum(entry.audience is Audience.PORTAL and not entry.cancelled for entry in entries),
        saved="saved" in request.query,
        audiences=AUDIENCES,
        wording_of=rules.wording_of,
        hours_on=rules.hours_on,
        link_to=partial(link_to, request),
        weekday=partial(format_weekday, request.user.language, this_year=first.year),
    )


def redirect_invitations(request: PageRequest) -> Response:
    """Redirect the former list of invitations to the calendar, keeping its filters."""
    if not (request.user.may(PARTICIPANTS) or request.user.may(STAFF)):
        # A guest whose only meeting was cancelled has no calendar, but a notice that says so.
        return request.redirect(OWN_NOTICES)
    hosts = (outline.host for outline in known_meetings(request).values() if outline.host)
    names = {body.key: body.name for host in hosts for body in host.bodies}
    query = {
        "show": "mine",
        "span": "month" if request.query.get("view") == "past" else "ahead",
        "body": names.get(request.query.get("body", ""), ""),
    }
    home = OWN if request.user.may(PARTICIPANTS) else PATH
    return request.redirect(f"{home}?{urlencode(query)}")


def all_entries(request: PageRequest, first: date, last: date) -> list[CalendarEntry]:
    """Return the council's entries that the user may see.

    The National Assembly delegation gets only what it attends or may open.
    """
    inside = request.user.may(COUNCIL_STAFF if home_of(request) == PATH else DELEGATES)
    entries = store.council_entries(store.query_for(request, first, last))
    return [entry for entry in entries if inside or entry.mine or entry.readable]


def requested_day(request: PageRequest) -> date:
    """Return the day in the query, or today if it is missing or invalid."""
    with suppress(ValueError):
        day = date.fromisoformat(request.query.get("day", ""))
        if day.year in YEARS:
            return day
    return request.today


def _period(request: PageRequest) -> tuple[str, date, date]:
    """Return the requested span ("week", "month" or "ahead") with its first and last day."""
    span = request.query.get("span")
    if span == "ahead":
        return span, request.today, request.today + rules.YEAR
    if span == "month":
        return span, *rules.month_of(requested_day(request))
    return "week", *rules.week_of(requested_day(request))
