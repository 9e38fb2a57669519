"""One petition's events as an Atom feed."""

from __future__ import annotations

from datetime import UTC, datetime, time
from hashlib import sha256
from typing import TYPE_CHECKING

from office.publishing.petitions.public import course
from portal.feeds.atom import News, as_feed
from portal.lookup.story import events_of
from portal.opendata.single import found

if TYPE_CHECKING:
    from portal.opendata.published import Published


def feed(public: Published) -> bytes:
    visit, key = public.visit, public.visit.path["key"]
    it = found(course(public.connection, key, visit.now))
    promised, news = [one for one in public.promises if key in one.petitions], []
    for one in dict.fromkeys(events_of(visit, it, promised)):
        at = datetime.combine(one.day or it.petition.received, time(), UTC)
        name = sha256(f"{one.day} {one.what} {one.quoted}".encode()).hexdigest()[:12]
        news.append(News(it.petition.path, one.what, one.quoted, at, name))
    return as_feed(public, visit.t("lookup.petition", code=key), it.petition.path, news)
