"""The addresses of feeds and calendars."""

from collections.abc import Callable, Iterable

from portal.feeds import calendars, news
from portal.feeds.atom import News, as_feed
from portal.feeds.place import Place
from portal.kit.page import Page
from portal.opendata.published import Published
from portal.opendata.serving import served


def _feed(path: str, title: str, page: str, read: Callable[[Published], Iterable[News]]) -> Page:
    return served(path, lambda it: as_feed(it, it.visit.t(title), page, read(it)))


def _meetings(public: Published) -> bytes:
    return calendars.meetings(public, public.visit.t("feeds.meetings"), public.meetings)


def _place_news(public: Published) -> bytes:
    place = Place(public)
    title = public.visit.t("feeds.place", place=place.commune.title)
    return as_feed(public, title, "/", news.of_place(public, place))


def _place_meetings(public: Published) -> bytes:
    place = Place(public)
    title = f"{public.visit.t('feeds.meetings')}, {place.commune.title}"
    own = (it for it in public.meetings if place.among(it.place))
    return calendars.meetings(public, title, own)


ROUTES = [
    _feed("/feeds/resolutions.atom", "feeds.resolutions", "/resolutions", news.resolutions),
    _feed("/feeds/sessions.atom", "feeds.sessions", "/sessions", news.sessions),
    _feed("/feeds/promises.atom", "feeds.promises", "/promises", news.promises),
    _feed("/feeds/overdue.atom", "feeds.overdue", "/promises", news.overdue),
    served("/feeds/sittings.ics", calendars.sittings),
    served("/feeds/meetings.ics", _meetings),
    served("/feeds/places/{place}.atom", _place_news),
    served("/feeds/places/{place}.ics", _place_meetings),
]
