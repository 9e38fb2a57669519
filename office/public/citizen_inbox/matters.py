"""Finds all petitions and reports that belong to one matter, and everybody who sent them."""

from collections.abc import Collection, Iterable
from typing import NamedTuple

from sqlalchemy import Connection, or_, select

from hub.errors import UserError
from hub.settings import Settings
from office.casework.feedback import identity
from office.casework.feedback import store as case_store
from office.casework.feedback.screening.tables import moved_to_petitions
from office.casework.feedback.tables import TYPED, Reporter, cases, reporters
from office.casework.letters.identity import Identities
from office.casework.petitions.likeness.rules import Verdict
from office.casework.petitions.likeness.tables import verdicts
from office.casework.petitions.tables import petitions
from office.kit.changes import history
from office.kit.database.records import fetch_first
from office.public.citizen_inbox.tables import InboxItem, items
from office.public.consultations.tables import comments
from office.public.delegate_messages.tables import messages
from office.public.submissions import store
from office.public.submissions.targets import REPORTER, SUBMISSION
from office.public.voter_questions.tables import questions
from office.text.privacy.readers import Reader
from office.text.privacy.redaction import Writer
from office.text.privacy.reporters import extract_reporter_name


class Matter(NamedTuple):
    """The ids of everything that belongs to one matter.

    That is whatever was merged, split, repeated or moved, even if a merge was undone.
    """

    petitions: set[int]
    cases: set[int]
    submissions: set[int]
    reporters: set[int]


def matter_of(connection: Connection, kind: str, id: int) -> Matter:
    if kind == REPORTER:
        return matter_around(connection, (), [case_store.get_reporter(connection, id).feedback])
    item = fetch_first(connection, InboxItem, select(items).filter_by(id=id))
    taken_up = connection.scalar(select(messages.c.petition).filter_by(id=id))
    entered = filter(None, (taken_up, item.petition if item else None))
    matter = matter_around(connection, entered, [item.feedback] if item and item.feedback else [])
    matter.submissions.update((id, *_answered_with(connection, id)))
    return matter


def matter_around(
    connection: Connection, petition_ids: Iterable[int], case_ids: Iterable[int]
) -> Matter:
    found, size = Matter(set(petition_ids), set(case_ids), set(), set()), 0
    while size < len(found.petitions) + len(found.cases):
        size = len(found.petitions) + len(found.cases)
        found.petitions.update(_related_petitions(connection, found.petitions))
        links = cases.c["id", "same_as", "was_same_as"]
        same = select(*links).where(or_(*(link.in_(found.cases) for link in links)))
        found.cases.update(id for row in connection.execute(same) for id in row if id)
        moves = moved_to_petitions.c
        ours = moves.feedback.in_(found.cases) | moves.petition.in_(found.petitions)
        for move in connection.execute(select(moved_to_petitions).where(ours)):
            found.petitions.add(move.petition)
            found.cases.add(move.feedback)
    entered = items.c.petition.in_(found.petitions) | items.c.feedback.in_(found.cases)
    taken_up = select(messages.c.id).where(messages.c.petition.in_(found.petitions))
    found.submissions.update(connection.scalars(select(items.c.id).where(entered).union(taken_up)))
    reported = select(reporters.c.id).where(reporters.c.feedback.in_(found.cases))
    found.reporters.update(connection.scalars(reported))
    return found


def submission_and_reporter(
    connection: Connection, kind: str, id: int
) -> tuple[int | None, Reporter | None]:
    """Return the submission's id and the reporter that stand for one sender. Either may be None."""
    if kind == SUBMISSION:
        case = select(items.c.feedback).filter_by(id=id).scalar_subquery()
        first = select(reporters).where(reporters.c.feedback == case, reporters.c.decides)
        return id, fetch_first(connection, Reporter, first.order_by(reporters.c.id))
    reporter = case_store.get_reporter(connection, id)
    made_from = select(items.c.id).filter_by(feedback=reporter.feedback)
    return connection.scalar(made_from) if reporter.decides else None, reporter


def reader_of(connection: Connection, settings: Settings, kind: str, id: int) -> Reader:
    """Return the sender of a submission or a reporter, with the others of their matter."""
    own = sender_of(connection, settings, kind, id)
    everybody = senders_in(connection, settings, matter_of(connection, kind, id))
    return Reader(
        own.own, own.words, [writer for writer in everybody if not _is_same(writer, own.own)]
    )


def senders_in(connection: Connection, settings: Settings, matter: Matter) -> list[Writer]:
    """Return the distinct senders of a matter who have not been erased."""
    subjects = [(SUBMISSION, id) for id in sorted(matter.submissions)]
    subjects += [(REPORTER, id) for id in sorted(matter.reporters)]
    found = (sender_of(connection, settings, kind, id).own for kind, id in subjects)
    return [writer for writer in dict.fromkeys(found) if writer != Writer()]


def sender_of(connection: Connection, settings: Settings, kind: str, id: int) -> Reader:
    """Return a sender, even a protected one, so that they can be masked. Never show the result.

    It is empty if they were erased, or if this installation's key cannot decrypt them.
    """
    try:
        if kind == SUBMISSION:
            submission = store.get(connection, id)
            return (
                store.content_of(connection, settings, submission).reader
                if submission
                else Reader()
            )
        return _reporter_as_sender(connection, settings, id)
    except UserError:
        return Reader()


def _reporter_as_sender(connection: Connection, settings: Settings, id: int) -> Reader:
    """Return a reporter's contact and words. A missing name is taken from the words."""
    reporter = case_store.get_reporter(connection, id)
    words = "\n".join(filter(None, (getattr(reporter, part) for part in TYPED)))
    if reporter.sender:
        return Reader(Identities(connection, settings).contact(reporter.sender), words)
    contact = identity.contact_of(connection, settings, reporter)
    name = contact.name or extract_reporter_name(words)
    return Reader(Writer(name=name, phone=contact.phone, email=contact.email), words)


def _is_same(first: Writer, other: Writer) -> bool:
    """Return whether two writers have the same name and contacts.

    A name alone is not enough: anybody can send something under another's name.
    """
    return (first.name, first.phone, first.email) == (other.name, other.phone, other.email)


def _related_petitions(connection: Connection, ids: Collection[int]) -> set[int]:
    """Return the petitions one link away from these, including merges that were undone."""
    links = petitions.c["id", "parent", "merged_into", "repeat_of"]
    found: set[int] = set()
    for link in links:
        rows = connection.execute(select(*links).where(link.in_(ids)))
        found.update(id for row in rows for id in row if id)
    apart = select(verdicts).filter_by(verdict=Verdict.APART)
    ours = verdicts.c.petition.in_(ids) | verdicts.c.other.in_(ids)
    for row in connection.execute(apart.where(ours)).all():
        past = (revision.after or {} for revision in history(connection, verdicts, row.id))
        if any(values.get("verdict") == Verdict.MERGED for values in past):
            found.update((row.petition, row.other))
    return found


def _answered_with(connection: Connection, submission: int) -> list[int]:
    """Return the comments that share its answer, or the questions of its group."""
    answer = select(comments.c.answer).filter_by(submission=submission).scalar_subquery()
    same_answer = select(comments.c.submission).where(comments.c.answer == answer)
    own = questions.alias("own")
    same_group = (questions.c.session == own.c.session) & (questions.c.number == own.c.number)
    grouped = select(questions.c.id).join(own, same_group).where(own.c.id == submission)
    return list(filter(None, connection.scalars(same_answer.union(grouped))))
