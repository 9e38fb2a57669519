"""Describes the latest about something public in a title and a line, for feeds and digests."""

from datetime import date, datetime, time, timedelta
from functools import lru_cache
from textwrap import shorten

from msgspec import Struct

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.rules.day_count import HALL_ZONE
from office.casework.feedback.public import PublicCase
from office.kit.tabular.cells import format_value
from office.kit.tabular.words import normalize_text
from office.public.publishing.meetings.public import Meeting
from office.public.publishing.papers import Correction
from office.public.publishing.petitions.public import PublishedPetition
from office.public.publishing.promises.public import PublishedPromise, Verdict
from office.public.publishing.resolutions.public import PublishedResolution
from office.public.publishing.sessions.public import Delegate

TITLE = 160  # characters


class News(Struct, frozen=True):
    """An entry of a feed or a digest.

    Another `event` of the same page is another entry, which a reader shows as unread.
    """

    path: str
    title: str
    summary: str
    at: datetime
    event: str = ""


def of_resolution(resolution: PublishedResolution, language: str, today: date) -> News:
    """Return a resolution's entry. It is a new one when its force changes or it is corrected."""
    days = text(
        language,
        "feeds.issued",
        day=format_value(resolution.day),
        effective=format_value(resolution.effective),
    )
    changes = _changes(resolution, today)
    # An old act is not news on the day on which the library is published.
    first = start_of(resolution.day) if resolution.origin else localtime(resolution.published_at)
    at = max([first, *map(start_of, changes)])
    summary = joined(text(language, f"resolutions.force_{resolution.force}"), days)
    event = f"{resolution.force}-{max(changes, default=resolution.day)}"
    if letter := resolution.correction:
        summary = joined(summary, describe_correction(letter, language))
        at, event = max(at, start_of(letter.day)), f"{event}-corrected-{letter.day}"
    return News(resolution.path, resolution.label, summary, at, event)


def describe_correction(letter: Correction, language: str) -> str:
    day = format_value(letter.day)
    return text(language, "results.corrected_by", number=letter.notation, day=day)


def _changes(resolution: PublishedResolution, today: date) -> list[date]:
    """Return the past days on which a resolution took effect, expired or was acted on."""
    acted = (
        relation.since
        for relation in resolution.relations
        if relation.passive and relation.kind != "based_on"
    )
    expired = resolution.expires if resolution.force == "expired" else None
    return [day for day in (resolution.effective, expired, *acted) if day and day <= today]


def of_promise(promise: PublishedPromise, language: str, today: date) -> News:
    """Return a promise's entry. It is a new one when the promise is kept, overdue or broken."""
    judgement = promise.judgement(today)
    event = "due" if promise.due else "made"
    deadline = text(
        language, f"feeds.promise_{event}", day=format_value(promise.due or promise.day)
    )
    since = promise.day
    if judgement.kept_on:
        event = "kept"
        since = judgement.kept_on
    elif promise.due and judgement.days_late:
        event = "overdue"
        since = promise.due + timedelta(days=1)
    elif judgement.verdict is Verdict.NOT_KEPT:
        event = "not_kept"
    # Without the days overdue, so that an entry does not change every night.
    verdict = text(language, f"ledger.verdict_{judgement.verdict}")
    reason = text(language, f"ledger.reason_{judgement.reason}", day=format_value(since))
    reworded = text(language, "promises.reworded") if promise.reworded else ""
    summary = joined(f"{verdict}: {reason}", deadline, promise.text, reworded)
    at = max(localtime(promise.published_at), start_of(since))
    return News(promise.path, short(f"{promise.body}: {promise.text}"), summary, at, event)


def of_petition(petition: PublishedPetition, language: str) -> News:
    """Return a petition's entry. It is a new one with each answer."""
    day = max([petition.received, *(answer.day for answer in petition.answers if answer.day)])
    last_answer = (short(answer.text) for answer in petition.answers[-1:])
    summary = joined(text(language, "feeds.petition"), *last_answer)
    event = f"answers-{len(petition.answers)}"
    return News(petition.path, petition.title, summary, start_of(day), event)


def of_case(case: PublicCase, language: str) -> News:
    """Return the entry of a citizen's public report, dated by its latest step."""
    title = case.title or text(language, f"feedback.kind_{case.kind}")
    at = max(localtime(case.received_at), start_of(case.moved_on))
    summary = joined(text(language, f"feedback.mark_{case.mark}"), case.body)
    return News(f"/feedback/{case.code}", title, summary, at)


def of_meeting(meeting: Meeting, language: str) -> News:
    """Return the entry of a meeting with delegates. It is a new one if cancelled or moved."""
    assert meeting.published
    event = "cancelled" if meeting.cancelled else "moved" if meeting.moved else ""
    mark = event and text(language, f"feeds.{event}")
    summary = joined(f"{meeting.starts} {format_value(meeting.day)}", meeting.venue, meeting.hosts)
    return News(meeting.path, joined(mark, meeting.title), summary, meeting.published, event)


def attends(delegate: Delegate, meeting: Meeting) -> bool:
    """Return whether a delegate goes to a meeting.

    A whole group goes unless the office has named some. The group tells namesakes apart.
    """
    if meeting.delegate:
        return meeting.delegate == delegate.key
    if not meeting.hosts:
        return bool(delegate.group) and meeting.group == delegate.group
    return meeting.group in ("", delegate.group) and _words(delegate.name) in _words(meeting.hosts)


@lru_cache(maxsize=2048)
def _words(names: str) -> str:
    """Return names normalised and between spaces, so that only whole words match."""
    return f" {normalize_text(names)} "


def start_of(day: date) -> datetime:
    return datetime.combine(day, time(), HALL_ZONE)


def short(words: str) -> str:
    return shorten(words, TITLE, placeholder="…")


def joined(*parts: str) -> str:
    return " · ".join(filter(None, parts))
