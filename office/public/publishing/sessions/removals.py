"""Removes from a published version of a session whatever was taken off the portal later.

The stored version never changes, so this is done each time it is read.
"""

from collections.abc import Collection, Iterable, Iterator

from msgspec.structs import replace

from office.public.publishing.sessions.shapes import (
    PublishedDocument,
    Question,
    Session,
    Sitting,
    Speech,
    Vote,
)


def without_votes(session: Session, gone: Collection[str]) -> Session:
    """Return a session without some votes, and then also without its minutes."""
    return replace(
        session,
        minutes=None if gone else session.minutes,
        votes=tuple(vote for vote in session.votes if vote.id not in gone),
        agenda=tuple(
            replace(item, vote="") if item.vote in gone else item for item in session.agenda
        ),
    )


def without_overturned(session: Session, noted: Collection[str]) -> Session:
    """Return a version without the results that were annulled or replaced after it was made.

    `noted` has the ids of those votes, and "vote:item" where only one draft of a vote was replaced.
    """
    if not noted:
        return session
    gone = session.vote_by_id.keys() & noted
    in_part = {note.partition(":")[0] for note in noted if ":" in note}
    left = without_votes(session, gone)
    votes = tuple(
        replace(vote, partly_replaced=True) if vote.id in in_part else vote for vote in left.votes
    )
    agenda = tuple(
        replace(item, vote="") if f"{item.vote}:{item.id}" in noted else item
        for item in left.agenda
    )
    if (votes, agenda) == (session.votes, session.agenda):
        return session
    return replace(
        left, votes=votes, agenda=agenda, minutes=None, annulled=tuple(sorted(gone)), outdated=True
    )


def within(newest: Session, session: Session) -> Session:
    """Return an earlier version with only those things that the newest still has."""
    remaining = _remaining(newest, session)
    return session if remaining == session else replace(remaining, abridged=True)


def _remaining(newest: Session, session: Session) -> Session:
    session = without_votes(session, session.vote_by_id.keys() - newest.vote_by_id.keys())
    speeches, awaited = newest.speech_by_id, {paper.id for paper in newest.awaited}
    closed = {sitting.id for sitting in newest.sittings if sitting.closed}
    topics, questions, promises = (
        {entry.id for entry in some} for some in (newest.topics, newest.questions, newest.promises)
    )
    return replace(
        session,
        minutes=session.minutes if newest.minutes else None,
        sittings=tuple(
            _closed(sitting) if sitting.id in closed else sitting for sitting in session.sittings
        ),
        agenda=tuple(item for item in session.agenda if item.id in newest.item_by_id),
        documents=tuple(_documents(session.documents, newest)),
        awaited=tuple(paper for paper in session.awaited if paper.id in awaited),
        speeches=tuple(
            _speech(speech, speeches[speech.id])
            for speech in session.speeches
            if speech.id in speeches
        ),
        votes=tuple(_vote(vote, newest.vote_by_id[vote.id]) for vote in session.votes),
        topics=tuple(topic for topic in session.topics if topic.id in topics),
        questions=tuple(
            _question(question, speeches)
            for question in session.questions
            if question.id in questions
        ),
        promises=tuple(promise for promise in session.promises if promise.id in promises),
    )


def _documents(
    earlier: Iterable[PublishedDocument], newest: Session
) -> Iterator[PublishedDocument]:
    """Yield the documents that the newest version still has or replaces, with its files.

    A passage that is blacked out later must not stay readable in an earlier version.
    """
    current = {entry.id: entry for entry in newest.documents}
    for document in earlier:
        if now := current.get(document.id):
            yield replace(document, file=now.file, size=now.size)
        elif document.id in newest.document_ids:
            yield document


def _closed(sitting: Sitting) -> Sitting:
    """Return a sitting as a closed one, without its title and attendance."""
    return replace(sitting, title="", closed=True, present=0, total=0)


def _speech(speech: Speech, newest: Speech) -> Speech:
    """Return a speech without its text or sound, if the newest version lacks those."""
    speech = speech if newest.text else replace(speech, text="", confirmed=False)
    return speech if newest.clip else replace(speech, clip="", clip_size=0, unrecorded=0)


def _vote(vote: Vote, newest: Vote) -> Vote:
    """Return a vote without its names, if the newest version lacks them."""
    return replace(vote, names=None, unreached_names={}) if newest.names is None else vote


def _question(question: Question, speeches: Collection[str]) -> Question:
    """Return a question with only those of its speeches that are still public."""
    asked, answered = (
        tuple(id for id in ids if id in speeches) for ids in (question.asked, question.answered)
    )
    return replace(question, asked=asked, answered=answered)
