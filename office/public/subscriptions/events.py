"""Everything public that a subscriber may be told, with the topics that it concerns.

An event is sent once for each `key`, so whatever goes into the key makes it news again when it
changes.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from datetime import timedelta
from functools import cache, partial
from hashlib import sha256
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.clock import localtime
from office.casework.feedback.public import ViewerKind, is_open_to, public_head
from office.casework.feedback.tables import FeedbackCase, cases
from office.council.places.queries import gazetteer
from office.kit.council.profile import module_on
from office.kit.database.records import fetch_all
from office.kit.tabular.cells import format_value
from office.public.consultations.public import consultations
from office.public.news.public import articles
from office.public.publishing import updates
from office.public.publishing.meetings.public import meetings
from office.public.publishing.petitions.public import (
    PetitionProgress,
    petitions,
    returned_answers,
    statuses_by_key,
)
from office.public.publishing.promises.public import promises
from office.public.publishing.resolutions.public import resolutions
from office.public.publishing.sessions.public import Session, current_delegates, sessions
from office.public.publishing.updates import News, joined, short
from office.public.subscriptions.topics import Kind, Topic

RECENT_ACT = timedelta(days=30)
RECENT_CASES = timedelta(days=60)  # there are too many reports to read them all


class Event(NamedTuple):
    """One item of news, with the topics that it concerns.

    `key` is the same in every language.
    """

    key: str
    path: str
    title: str
    summary: str
    topics: tuple[Topic, ...]
    words: str = ""


def _key(*parts: object) -> str:
    return sha256(" ".join(map(str, parts)).encode()).hexdigest()[:32]


def _from_news(news: News, topics: Iterable[Topic], words: str, *more: object) -> Event:
    """Make an event of a feed's entry. A change in `more` makes it a new event."""
    key = _key(news.path, news.event, *more)
    return Event(key, news.path, news.title, news.summary, tuple(topics), words)


class PublicEvents:
    """Iterates over the events of what is public at `now`."""

    def __init__(self, connection: Connection, now: int, language: str) -> None:
        self._connection, self._now, self._language = connection, now, language
        self._today = localtime(now).date()
        self._t = partial(text, language)
        self._gazetteer = gazetteer(connection)
        self._commune_in = cache(partial(self._gazetteer.in_address, day=self._today))
        self._sessions = sessions(connection, now)

    def __iter__(self) -> Iterator[Event]:
        yield from self._petitions()
        yield from self._promises()
        yield from self._drafts()
        yield from self._resolutions()
        yield from self._articles()
        yield from self._meetings()
        yield from self._cases()
        for session in self._sessions:
            yield from self._session(session)

    def present_topic(self, topic: Topic) -> Topic:
        """Return a topic, with a merged commune replaced by its successor.

        A subscription outlives the merger of its commune.
        """
        commune = topic.kind == Kind.COMMUNE and self._gazetteer.by_id.get(int(topic.key))
        if not commune:
            return topic
        return Topic(Kind.COMMUNE, str(self._gazetteer.on(commune, self._today).id))

    def _communes(self, *places: str) -> Iterator[Topic]:
        """Yield the present communes that some addresses name."""
        for commune in filter(None, map(self._commune_in, places)):
            yield self.present_topic(Topic(Kind.COMMUNE, str(commune.id)))

    def _petitions(self) -> Iterator[Event]:
        """Yield each public petition, its later steps and its returned answers."""
        public = petitions(self._connection, self._now)
        statuses = statuses_by_key(self._connection, public)
        returned = returned_answers(self._connection)
        for petition in (entry for entry in public if entry.key in statuses):
            codes = {petition.key, *(origin.code for origin in petition.origins)}
            petition_topics = tuple(Topic(Kind.PETITION, code) for code in codes)
            places = self._communes(petition.place, *(origin.place for origin in petition.origins))
            topics = (*petition_topics, *places, Topic(Kind.FIELD, petition.field))
            yield _from_news(updates.of_petition(petition, self._language), topics, petition.text)
            status = statuses[petition.key]
            course = PetitionProgress(
                **status, petition=petition, answers=(), places=(), tasks=(), questions=()
            )
            for name, summary in self._steps(course):
                yield Event(
                    _key(petition.path, name),
                    petition.path,
                    petition.title,
                    summary,
                    petition_topics,
                )
            for index in (
                at for at, was_returned in enumerate(returned.get(petition.key, ())) if was_returned
            ):
                yield self._correction(course, index, topics, petition_topics)

    def _correction(
        self,
        course: PetitionProgress,
        index: int,
        topics: tuple[Topic, ...],
        petition_topics: tuple[Topic, ...],
    ) -> Event:
        """Return the event that a petition's answer was returned to its body.

        If the answer was published, it goes to all who may have read it.
        """
        petition, published = course.petition, course.petition.answers[index:]
        body = published[0].body if published else course.body
        key = _key(petition.path, "returned", index)
        summary = self._t("lookup.answer_returned", body=body)
        event = Event(key, petition.path, petition.title, summary, petition_topics)
        return event._replace(topics=topics, words=petition.text) if published else event

    def _steps(self, course: PetitionProgress) -> Iterator[tuple[str, str]]:
        """Yield a name and a summary for each later step in a petition's handling.

        These are the steps that its page shows without the petition being published again.
        """
        day = course.answered_on
        if course.answered and all(answer.day != day for answer in course.petition.answers):
            answered = self._t("lookup.answer", body=course.body)
            yield f"answered {day}", joined(answered, self._t("lookup.words_later"))
        if course.result:
            yield f"result {course.result} {day}", self._t(f"petitions.result_{course.result}")
        if word := course.confirmation:
            yield f"voters {word} {day}", self._t(f"petitions.confirmation_{word}")
        if course.answer_late(self._today):
            yield f"answer late {course.due}", self._t("lookup.missed_answer")
        if course.result_late(self._today):
            yield f"result late {course.result_due}", self._t("lookup.missed_result")

    def _promises(self) -> Iterator[Event]:
        askers = {
            (session.id, question.id): question.delegate
            for session in self._sessions
            for question in session.questions
        }
        for promise in promises(self._connection, self._now):
            topics = (
                *(Topic(Kind.PETITION, key) for key in promise.petitions),
                *(Topic(Kind.FIELD, field) for field in promise.fields),
                *self._communes(*promise.places),
                Topic(Kind.DELEGATE, askers.get((promise.session, promise.question), "")),
            )
            news = updates.of_promise(promise, self._language, self._today)
            yield _from_news(news, topics, promise.text)

    def _drafts(self) -> Iterator[Event]:
        """Yield each consultation's opening or closing, its summary and its outcome."""
        for draft in consultations(self._connection, self._now):
            topics = (Topic(Kind.DRAFT, str(draft.id)),)
            period = "closed" if draft.closes < self._today else "opened"
            closes = format_value(draft.closes)  # in the key, so that an extension is news
            steps = {f"{period} {closes}": self._t(f"subscriptions.draft_{period}", day=closes)}
            for kind in (event.kind for event in draft.events if event.kind != "opened"):
                steps[kind] = self._t(f"consultations.event_{kind}")
            for name, summary in steps.items():
                key = _key(draft.path, name)
                yield Event(key, draft.path, draft.title, summary, topics, draft.title)

    def _resolutions(self) -> Iterator[Event]:
        """Yield each public resolution for the followers of its field, except old imported acts."""
        for resolution in resolutions(self._connection, self._now, tasks=False):
            if resolution.force == "uncertain":
                continue  # a change that no clerk has confirmed is not news yet
            news = updates.of_resolution(resolution, self._language, self._today)
            if resolution.origin and news.at < localtime(resolution.published_at) - RECENT_ACT:
                continue  # publishing a library must not mail a thousand old acts
            yield _from_news(news, [Topic(Kind.FIELD, resolution.field)], resolution.title)

    def _articles(self) -> Iterator[Event]:
        for article in articles(self._connection, self._now):
            topics = (Topic(Kind.CATEGORY, article.category),)
            key = _key("news", article.key)  # its path changes with its title
            words = f"{article.title} {article.summary}"
            yield Event(key, article.path, article.title, short(article.summary), topics, words)

    def _meetings(self) -> Iterator[Event]:
        """Yield the coming meetings, for the followers of their communes and delegates."""
        serving = [
            delegate
            for delegate in current_delegates(self._connection, self._now)
            if delegate.in_office
        ]
        for meeting in meetings(self._connection, self._now):
            if meeting.day >= self._today:
                hosts = (delegate.key for delegate in serving if updates.attends(delegate, meeting))
                topics = [*self._communes(meeting.place)]
                topics += (Topic(Kind.DELEGATE, key) for key in hosts)
                news = updates.of_meeting(meeting, self._language)
                plan = meeting.day, meeting.starts, meeting.venue  # a change of these is news
                yield _from_news(news, topics, meeting.title, *plan)

    def _cases(self) -> Iterator[Event]:
        """Yield the citizens' public reports that have moved lately."""
        if not module_on("feedback"):
            return
        recent = select(cases).where(cases.c.public, cases.c.moved_on >= self._today - RECENT_CASES)
        for stored in fetch_all(self._connection, FeedbackCase, recent):
            if is_open_to(stored, ViewerKind.PUBLIC):
                case = public_head(stored, self._today, ViewerKind.PUBLIC)
                place = self.present_topic(Topic(Kind.COMMUNE, str(case.commune or 0)))
                news = updates.of_case(case, self._language)
                yield _from_news(news, [place], case.title, case.published_on)

    def _session(self, session: Session) -> Iterator[Event]:
        """Yield each delegate's questions, and one line each for their speeches and named votes."""
        for question in session.questions:
            topics = (Topic(Kind.DELEGATE, question.delegate),)
            key = "subscriptions.answered" if question.received else "subscriptions.asked"
            summary = joined(self._t(key, name=question.asker), session.cited_name, session.mark)
            title = question.subject or session.cited_name
            yield Event(_key(question.path, key), question.path, title, summary, topics, title)
        spoke = Counter(speech.delegate for speech in session.speeches)
        voted = Counter(
            delegate
            for vote in session.votes
            for delegate, choice in (vote.names or {}).items()
            if choice not in ("absent", "not_voted")
        )
        for delegate in session.delegates:
            topics = (Topic(Kind.DELEGATE, delegate.key),)
            for key, counts in (("subscriptions.spoke", spoke), ("subscriptions.voted", voted)):
                if count := counts[delegate.key]:
                    title = self._t(key, name=delegate.name, count=count)
                    name = _key(session.path, delegate.key, key, count)
                    yield Event(
                        name,
                        delegate.path,
                        title,
                        joined(session.cited_name, session.mark),
                        topics,
                    )
