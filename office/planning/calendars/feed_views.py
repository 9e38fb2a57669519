"""A person's calendar as a file, and at a secret address for calendar apps."""

from datetime import timedelta

from starlette.responses import Response

from hub.catalogue import LANGUAGES, text
from hub.web.requests import PageRequest
from office.kit.calendar_entries import CalendarQuery
from office.kit.calendar_ids import CalendarIds
from office.kit.download import download
from office.kit.ical import Appointment, build_calendar
from office.kit.rendering import render
from office.kit.rights import Actor
from office.kit.search.sources import joined
from office.kit.subscriptions import Subscriptions
from office.papers.registers.books import paper_mark
from office.planning.calendars import store
from office.planning.calendars.paths import OWN, PATH, SECRET_PATH, home_of
from office.planning.calendars.permissions import PARTICIPANTS
from office.planning.calendars.tables import feeds

FEEDS = Subscriptions(feeds, "calendar feed", SECRET_PATH)
BEHIND = timedelta(days=90)
AHEAD = timedelta(days=400)


def page(request: PageRequest) -> Response:
    context = FEEDS.context(request) | {"home": home_of(request)}
    revoked = "revoked" in request.query
    return render(request, "calendars/feed.html", 200, revoked=revoked, **context)


def save(request: PageRequest) -> Response:
    FEEDS.save(request)
    return request.redirect(request.user.path + ("?revoked" if "revoke" in request.form else ""))


def as_file(request: PageRequest) -> Response:
    query = store.query_for(request, request.today - BEHIND, request.today + AHEAD)
    return _calendar(request, query, home_of(request))


def subscribed(request: PageRequest) -> Response:
    """Send the calendar of the account that a secret address belongs to.

    A PIN is enough to make the address. So the calendar uses only the person's roles in each
    session, and none of the rights of their posts or their account.
    """
    account = FEEDS.owner(request)
    schedule = request.site.sessions.schedule()
    query = CalendarQuery(
        site=request.site,
        first=request.today - BEHIND,
        last=request.today + AHEAD,
        language=account.language or LANGUAGES[0],
        actor=Actor(account.person),
        roles={
            number: schedule.listed_roles(account.person, number, account.standing)
            for number in schedule.order
        },
    )
    attends = any(roles & PARTICIPANTS for roles in query.roles.values())
    return _calendar(request, query, OWN if attends else PATH)


def _calendar(request: PageRequest, query: CalendarQuery, home: str) -> Response:
    """Return a query's own entries as an iCalendar download. They link to the page `home`."""
    origin = request.site.auth.settings.public_origins[0]
    mark = paper_mark(request)
    ids = CalendarIds(request.db, request.site.auth.settings)
    appointments = (
        Appointment(
            uid=entry.uid or ids.of(entry.event or entry.key),
            sequence=entry.sequence,
            changed_at=request.now,
            summary=joined(mark, entry.title),
            starts=entry.starts,
            ends=entry.ends,
            place=entry.place,
            link=f"{origin}{home}?day={entry.starts[:10]}",
            cancelled=entry.cancelled,
            tentative=entry.tentative,
        )
        for entry in store.own_entries(query)
    )
    name = text(query.language, "calendars.feed_name")
    content = build_calendar("Calendar", appointments, name=name)
    return download(request, content, "lich-cong-tac.ics")
