"""One petition's events as an Atom feed."""

from collections.abc import Iterator
from datetime import UTC, datetime, time, timedelta
from hashlib import sha256

from office.kit.shortcuts import truthy_or_404
from office.public.publishing.petitions.public import PetitionProgress, course
from portal.feeds.atom import News, as_feed
from portal.kit.requests import PortalRequest
from portal.lookup.history import Event, events_of
from portal.opendata.published import PublicData


def feed(public: PublicData) -> bytes:
    request, key = public.request, public.request.path["key"]
    progress = truthy_or_404(course(public.connection, key, request.now))
    promised, news = [promise for promise in public.promises if key in promise.petitions], []
    for event in dict.fromkeys(
        [*events_of(request, progress, promised), *_missed(request, progress)]
    ):
        at = datetime.combine(event.day or progress.petition.received, time(), UTC)
        name = sha256(f"{event.day} {event.what} {event.quoted}".encode()).hexdigest()[:12]
        news.append(News(progress.petition.path, event.what, event.quoted, at, name))
    return as_feed(public, request.t("lookup.petition", code=key), progress.petition.path, news)


def _missed(request: PortalRequest, progress: PetitionProgress) -> Iterator[Event]:
    """Yield an event for each deadline that a petition has missed.

    Its words stay the same from day to day, so that a reader is told once.
    """
    for days, what in (
        (progress.answer_late(request.today), "answer"),
        (progress.result_late(request.today), "result"),
    ):
        if days:
            yield Event(request.today - timedelta(days - 1), request.t(f"lookup.missed_{what}"))
