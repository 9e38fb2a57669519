"""Numbers public events, and finds those between two numbers that concern a subscriber.

Progress is kept in these numbers and never in times, so a wrong clock loses or repeats nothing.

A topic is what a subscriber follows, such as a petition or some words, and a subscription's
`since` is the last event before it was confirmed.
"""

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable
from functools import cache
from typing import TYPE_CHECKING

from sqlalchemy import Connection, Engine, func, select

from db.engine import chunked, write
from hub.catalogue import LANGUAGES
from office.kit.tabular.words import canonical_words, normalize_text
from office.public.subscriptions.events import Event, PublicEvents
from office.public.subscriptions.tables import events
from office.public.subscriptions.topics import Kind, Topic

if TYPE_CHECKING:
    from office.public.subscriptions.store import Subscription


def last_event(connection: Connection) -> int:
    return connection.scalar(select(func.max(events.c.id))) or 0


def number_new_events(office: Engine, now: int) -> None:
    """Give a number to each public event that has none yet."""
    with office.connect() as connection:
        known = set(connection.scalars(select(events.c.key)))
        public = dict.fromkeys(event.key for event in PublicEvents(connection, now, LANGUAGES[0]))
    for keys in chunked([key for key in public if key not in known]):
        with write(office) as connection:
            raced = set(connection.scalars(select(events.c.key).where(events.c.key.in_(keys))))
            if rows := [{"key": key} for key in keys if key not in raced]:
                connection.execute(events.insert(), rows)


class Timeline:
    """The numbered events that are public at `now`."""

    def __init__(self, connection: Connection, now: int, language: str) -> None:
        numbers = {row.key: row.id for row in connection.execute(select(events))}
        public = PublicEvents(connection, now, language)
        self._present = public.present_topic
        self._events = {numbers[event.key]: event for event in public if event.key in numbers}
        self._numbers = sorted(self._events)
        self._by_topic: dict[Topic, list[int]] = defaultdict(list)
        for number in self._numbers:
            for topic in self._events[number].topics:
                self._by_topic[topic].append(number)
        self._words = cache(lambda number, fold: fold(self._events[number].words))

    def between(self, first: int, last: int, followed: Iterable[Subscription]) -> list[Event]:
        """Return the events from number `first` to `last` that concern some subscriptions.

        Each comes once, in the order of the subscriptions.
        """
        numbers = dict.fromkeys(
            number
            for subscription in followed
            if subscription.since is not None
            for number in self._find(subscription.topic, max(first, subscription.since + 1), last)
        )
        return [self._events[number] for number in numbers]

    def _find(self, topic: Topic, first: int, last: int) -> list[int]:
        if topic.kind != Kind.WORDS:
            return _within(self._by_topic.get(self._present(topic), []), first, last)
        # Accents count if the subscriber typed any: `cầu` is not `câu`.
        fold = _without_accents if topic.key.isascii() else _with_accents
        wanted = fold(topic.key)
        candidates = _within(self._numbers, first, last)
        return [number for number in candidates if wanted in self._words(number, fold)]


def _within(numbers: list[int], first: int, last: int) -> list[int]:
    return numbers[bisect_left(numbers, first) : bisect_right(numbers, last)]


def _without_accents(words: str) -> str:
    return f" {normalize_text(words)} "


def _with_accents(words: str) -> str:
    return f" {' '.join(filter(None, map(canonical_words, words.split())))} "


class Timelines(dict[str, Timeline]):
    """A timeline for each language, read when it is first needed."""

    def __init__(self, office: Engine, now: int) -> None:
        self._office, self._now = office, now

    def __missing__(self, language: str) -> Timeline:
        with self._office.connect() as connection:
            self[language] = Timeline(connection, self._now, language)
        return self[language]
