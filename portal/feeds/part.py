"""The addresses of feeds and calendars."""

from collections.abc import Callable, Iterable

from portal.feeds import calendars, news
from portal.feeds.atom import News, as_feed
from portal.feeds.place import Place
from portal.kit.page import Page
from portal.opendata.published import PublicData
from portal.opendata.responses import data_page


def _feed(path: str, title: str, page: str, read: Callable[[PublicData], Iterable[News]]) -> Page:
    """Return the route of an Atom feed. `title` is a text's key, and `page` the page it follows."""
    return data_page(
        path,
        lambda public_data: as_feed(
            public_data, public_data.request.t(title), page, read(public_data)
        ),
    )


def _meetings(public: PublicData) -> bytes:
    return calendars.meetings(public, public.request.t("feeds.meetings"), public.meetings)


def _place_news(public: PublicData) -> bytes:
    place = Place(public)
    title = public.request.t("feeds.place", place=place.commune.title)
    return as_feed(public, title, "/", news.of_place(public, place))


def _place_meetings(public: PublicData) -> bytes:
    place = Place(public)
    title = f"{public.request.t('feeds.meetings')}, {place.commune.title}"
    meetings = (meeting for meeting in public.meetings if place.among(meeting.place))
    return calendars.meetings(public, title, meetings)


ROUTES = [
    _feed("/feeds/resolutions.atom", "feeds.resolutions", "/resolutions", news.resolutions),
    _feed("/feeds/sessions.atom", "feeds.sessions", "/sessions", news.sessions),
    _feed("/feeds/promises.atom", "feeds.promises", "/promises", news.promises),
    _feed("/feeds/overdue.atom", "feeds.overdue", "/promises", news.overdue),
    data_page("/feeds/sittings.ics", calendars.sittings),
    data_page("/feeds/meetings.ics", _meetings),
    data_page("/feeds/places/{place}.atom", _place_news),
    data_page("/feeds/places/{place}.ics", _place_meetings),
]
