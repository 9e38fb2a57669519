"""What the search finds of sessions."""

from collections.abc import Iterator

from msgspec.structs import replace

from hub.catalogue import LANGUAGES
from hub.catalogue import text as translate
from office.kit.search.sources import joined
from office.public.publishing.sessions.public import Session, word_result
from portal.council.entry import Entry
from portal.kit.requests import PortalRequest
from portal.sessions.context import published_sessions
from portal.sessions.questioning import respondent
from portal.sessions.texts import day_of


def entries(request: PortalRequest) -> Iterator[Entry]:
    for session in published_sessions(request):
        yield from (
            replace(entry, term=session.term)
            for entry in (*_prepared(session), *_session_entries(session))
        )


def _prepared(session: Session) -> Iterator[Entry]:
    name, day = session.cited_name, day_of(session.starts)
    notice = session.notice.number if session.notice else ""
    text = joined(notice, *(sitting.title for sitting in session.sittings))
    yield Entry("session", name, session.path, session.venue, text, day)
    if session.minutes:
        title = f"{translate(LANGUAGES[0], 'finder.kind_minutes')}: {name}"
        lines = " ".join(session.minutes.lines)
        yield Entry("minutes", title, f"{session.path}/minutes", text=lines, day=day)
    for item in session.agenda:
        yield Entry("item", item.title, item.path, joined(name, item.presenter), day=day)
    for paper in session.documents:
        about = joined(paper.number, paper.body, name)
        yield Entry("document", paper.title, paper.path, about, day=paper.day or day)


def _session_entries(session: Session) -> Iterator[Entry]:
    for vote in session.votes:
        names = ", ".join(candidate.name for candidate in vote.candidates)
        result = word_result(LANGUAGES[0], session, vote)
        elected = (
            result.people if any(person.outcome == "elected" for person in vote.candidates) else ()
        )
        about = joined(result.headline, *elected, *result.about[:1], session.cited_name)
        yield Entry("vote", vote.title, vote.path, about, names, vote.at.date())
    for speech in session.speeches:
        item = session.item_by_id.get(speech.item)
        about = joined(item.title if item else "", session.cited_name)
        yield Entry("speech", speech.speaker, speech.path, about, speech.text, speech.at.date())
    for topic in session.topics:
        about, path = joined(*topic.respondents, session.cited_name), f"{session.path}/questioning"
        yield Entry("question", topic.title, path, about, day=day_of(session.starts))
    for question in session.questions:
        about, day = (
            joined(question.asker, respondent(question), session.cited_name),
            day_of(session.starts),
        )
        text = joined(
            *(promise.text for promise in session.promises if promise.question == question.id)
        )
        yield Entry("question", question.subject or question.asker, question.path, about, text, day)
