"""What each feed tells."""

from __future__ import annotations

from datetime import date, datetime, time, timedelta
from textwrap import shorten
from typing import TYPE_CHECKING

from hub.clock import hall_time
from hub.meeting.rules.day_count import HALL_ZONE
from office.kit.tables.cells import written
from office.publishing.promises.public import Outcome
from office.session.paper.verifiable import notice
from portal.feeds.atom import NEWEST, News

if TYPE_CHECKING:
    from collections.abc import Iterator

    from office.publishing.meetings.public import Meeting
    from office.publishing.promises.public import Promise
    from office.publishing.resolutions.public import Resolution
    from office.publishing.sessions.public import Vote
    from portal.feeds.place import Place
    from portal.opendata.published import Published

TITLE = 160  # characters


def resolutions(public: Published) -> Iterator[News]:
    """Yield one entry a resolution. It is new again when its force changes."""
    t = public.visit.t
    for it in public.resolutions:
        days = t("feeds.issued", day=written(it.day), effective=written(it.effective))
        changes = _changes(it, public.today)
        at = max([hall_time(it.published_at), *map(_start, changes)])
        summary = _joined(t(f"resolutions.force_{it.force}"), days)
        event = f"{it.force}-{max(changes, default=it.day)}"
        yield News(it.path, f"{it.notation}: {it.title}", summary, at, event)


def _changes(one: Resolution, today: date) -> list[date]:
    acted = (it.since for it in one.relations if it.passive and it.kind != "based_on")
    expired = one.expires if one.force == "expired" else None
    return [it for it in (one.effective, expired, *acted) if it and it <= today]


def sessions(public: Published) -> Iterator[News]:
    for it in public.sessions:
        assert it.published
        day = it.starts and written(date.fromisoformat(it.starts[:10]))
        yield News(it.path, it.name, _joined(it.mark, day, it.venue), it.published)
        for vote in it.votes:
            form = notice(public.visit.language) if vote.box_code else ""
            summary = _joined(it.mark, _result(public, vote), it.name, form)
            yield News(vote.path, vote.title, summary, vote.at)


def _result(public: Published, vote: Vote) -> str:
    if vote.passed is None:
        return ", ".join(it.name for it in vote.candidates)
    key = "feeds.passed" if vote.passed else "feeds.failed"
    return public.visit.t(key, count=vote.counts["for"], total=vote.total)


def promises(public: Published) -> list[News]:
    return [_promise(public, it) for it in public.promises]


def overdue(public: Published) -> list[News]:
    late = (it for it in public.promises if it.outcome(public.today) is Outcome.OVERDUE)
    return [_promise(public, it) for it in late]


def _promise(public: Published, one: Promise) -> News:
    if one.kept_on:
        event, day, since = "kept", one.kept_on, one.kept_on
    elif one.due and one.days_late(public.today):
        event, day, since = "overdue", one.due, one.due + timedelta(days=1)
    else:
        event, day, since = "due" if one.due else "made", one.due or one.day, one.day
    summary = _joined(public.visit.t(f"feeds.promise_{event}", day=written(day)), one.text)
    at = max(hall_time(one.published_at), _start(since))
    return News(one.path, _short(f"{one.body}: {one.text}"), summary, at, event)


def of_place(public: Published, place: Place) -> Iterator[News]:
    t = public.visit.t
    yield from (_promise(public, it) for it in public.promises if place.among(*it.places))
    yield from (_meeting(public, it) for it in public.meetings if place.among(it.place))
    for it in public.petitions:
        if place.among(it.place, *(one.place for one in it.origins)):
            day = max([it.received, *(one.day for one in it.answers if one.day)])
            summary = _joined(t("feeds.petition"), *(_short(one.text) for one in it.answers[-1:]))
            yield News(it.path, it.title, summary, _start(day), f"answers-{len(it.answers)}")
    for case in public.cases(place.commune.id, NEWEST):
        title = case.title or t(f"feedback.kind_{case.kind}")
        at = max(hall_time(case.received_at), _start(case.moved_on))
        summary = _joined(t(f"feedback.mark_{case.mark}"), case.body)
        yield News(f"/feedback/{case.code}", title, summary, at)


def _meeting(public: Published, one: Meeting) -> News:
    assert one.published
    off = public.visit.t("feeds.cancelled") if one.cancelled else ""
    summary = _joined(f"{one.starts} {written(one.day)}", one.venue, one.hosts)
    return News(one.path, _joined(off, one.title), summary, one.published, off and "cancelled")


def _start(day: date) -> datetime:
    return datetime.combine(day, time(), HALL_ZONE)


def _short(words: str) -> str:
    return shorten(words, TITLE, placeholder="…")


def _joined(*parts: str) -> str:
    return " · ".join(filter(None, parts))
