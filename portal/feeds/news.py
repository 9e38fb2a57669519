"""The entries of each feed."""

from collections.abc import Iterator
from datetime import date

from office.kit.tabular.cells import format_value
from office.public.publishing import updates
from office.public.publishing.sessions.public import word_result
from office.public.publishing.updates import News, joined
from office.sessions.session.paper.verifiable import notice
from portal.feeds.atom import NEWEST
from portal.feeds.place import Place
from portal.opendata.published import PublicData


def resolutions(public: PublicData) -> Iterator[News]:
    for resolution in public.resolutions:
        yield updates.of_resolution(resolution, public.request.language, public.today)


def sessions(public: PublicData) -> Iterator[News]:
    """Yield an entry for each published session, and one for each vote, also if overturned."""
    for session in public.sessions:
        assert session.published
        day = session.starts and format_value(date.fromisoformat(session.starts[:10]))
        yield News(
            session.path,
            session.cited_name,
            joined(session.mark, day, session.venue),
            session.published,
        )
        for vote in session.votes:
            form = notice(public.request.language) if vote.box_code else ""
            result = word_result(public.request.language, session, vote)
            summary = joined(session.mark, result.summary, session.cited_name, form)
            yield News(vote.path, vote.title, summary, vote.at)
    for session, vote in public.overturned:
        result = word_result(public.request.language, session, vote, overturned=True)
        summary = joined(session.mark, result.summary, session.cited_name)
        yield News(vote.place_in_list, vote.title, summary, vote.at)


def promises(public: PublicData) -> Iterator[News]:
    for promise in public.promises:
        yield updates.of_promise(promise, public.request.language, public.today)


def overdue(public: PublicData) -> Iterator[News]:
    """Yield an entry for each promise that is late and still not kept."""
    for promise in public.promises:
        if promise.judgement(public.today).days_late and not promise.kept_on:
            yield updates.of_promise(promise, public.request.language, public.today)


def of_place(public: PublicData, place: Place) -> Iterator[News]:
    language = public.request.language
    for promise in public.promises:
        if place.among(*promise.places):
            yield updates.of_promise(promise, language, public.today)
    for meeting in public.meetings:
        if place.among(meeting.place):
            yield updates.of_meeting(meeting, language)
    for petition in public.petitions:
        if place.among(petition.place, *(origin.place for origin in petition.origins)):
            yield updates.of_petition(petition, language)
    for case in public.cases(place.commune.id, NEWEST):
        yield updates.of_case(case, language)
