"""One petition's events as an Atom feed."""

from __future__ import annotations

from datetime import UTC, datetime, time, timedelta
from hashlib import sha256
from typing import TYPE_CHECKING

from office.publishing.petitions.public import Course, course
from portal.feeds.atom import News, as_feed
from portal.lookup.story import Event, events_of
from portal.opendata.single import found

if TYPE_CHECKING:
    from collections.abc import Iterator

    from portal.kit.visit import Visit
    from portal.opendata.published import Published


def feed(public: Published) -> bytes:
    visit, key = public.visit, public.visit.path["key"]
    it = found(course(public.connection, key, visit.now))
    promised, news = [one for one in public.promises if key in one.petitions], []
    for one in dict.fromkeys([*events_of(visit, it, promised), *_missed(visit, it)]):
        at = datetime.combine(one.day or it.petition.received, time(), UTC)
        name = sha256(f"{one.day} {one.what} {one.quoted}".encode()).hexdigest()[:12]
        news.append(News(it.petition.path, one.what, one.quoted, at, name))
    return as_feed(public, visit.t("lookup.petition", code=key), it.petition.path, news)


def _missed(visit: Visit, it: Course) -> Iterator[Event]:
    """The words stay the same from day to day, so that a reader is told once."""
    for days, what in (
        (it.answer_late(visit.today), "answer"),
        (it.result_late(visit.today), "result"),
    ):
        if days:
            yield Event(visit.today - timedelta(days - 1), visit.t(f"lookup.missed_{what}"))
