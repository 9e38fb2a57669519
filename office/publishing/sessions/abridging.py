"""Leaves out of a frozen version what was taken off later. All else stays as it was stored."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from office.publishing.sessions.shapes import Document, Question, Session, Sitting, Speech, Vote


def without_votes(it: Session, gone: Collection[str]) -> Session:
    return replace(
        it,
        minutes=None if gone else it.minutes,
        votes=tuple(one for one in it.votes if one.id not in gone),
        agenda=tuple(replace(one, vote="") if one.vote in gone else one for one in it.agenda),
    )


def within(newest: Session, it: Session) -> Session:
    """Return an earlier version with only those things that the newest still has."""
    it = without_votes(it, it.vote_by_id.keys() - newest.vote_by_id.keys())
    said, closed = newest.speech_by_id, {one.id for one in newest.sittings if one.closed}
    topics, questions, promises = (
        {one.id for one in some} for some in (newest.topics, newest.questions, newest.promises)
    )
    return replace(
        it,
        minutes=it.minutes if newest.minutes else None,
        sittings=tuple(_closed(one) if one.id in closed else one for one in it.sittings),
        agenda=tuple(one for one in it.agenda if one.id in newest.item_by_id),
        documents=tuple(_documents(it, newest)),
        speeches=tuple(_speech(one, said[one.id]) for one in it.speeches if one.id in said),
        votes=tuple(_vote(one, newest.vote_by_id[one.id]) for one in it.votes),
        topics=tuple(one for one in it.topics if one.id in topics),
        questions=tuple(_question(one, said) for one in it.questions if one.id in questions),
        promises=tuple(one for one in it.promises if one.id in promises),
    )


def _documents(it: Session, newest: Session) -> Iterator[Document]:
    """A passage that is blacked out later must not stay readable in an earlier version."""
    current = {one.id: one for one in newest.documents}
    for one in it.documents:
        if now := current.get(one.id):
            yield replace(one, file=now.file, size=now.size)
        elif one.id in newest.document_ids:
            yield one


def _closed(it: Sitting) -> Sitting:
    return replace(it, title="", closed=True, present=0, total=0)


def _speech(it: Speech, newest: Speech) -> Speech:
    it = it if newest.text else replace(it, text="", confirmed=False)
    return it if newest.clip else replace(it, clip="", clip_size=0)


def _vote(it: Vote, newest: Vote) -> Vote:
    return replace(it, names=None) if newest.names is None else it


def _question(it: Question, said: Collection[str]) -> Question:
    asked, answered = (tuple(id for id in ids if id in said) for ids in (it.asked, it.answered))
    return replace(it, asked=asked, answered=answered)
