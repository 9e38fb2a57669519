"""Finds all petitions and reports that belong to one matter, and everybody who sent them."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import select

from hub.errors import UserError
from office.citizen_inbox.tables import items
from office.consultations.tables import comments
from office.delegate_messages.tables import messages
from office.feedback import identity
from office.feedback import store as case_store
from office.feedback.screening.tables import moved_to_petitions
from office.feedback.tables import TYPED, cases, reporters
from office.kit.changes import history
from office.letters.identity import Identities
from office.petitions.likeness.rules import Verdict
from office.petitions.likeness.tables import verdicts
from office.petitions.tables import petitions
from office.privacy.readers import Reader
from office.privacy.redaction import Writer
from office.privacy.reporters import extract_reporter_name
from office.submissions import store
from office.submissions.subjects import REPORTER, SUBMISSION
from office.voter_questions.tables import questions

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable

    from sqlalchemy import Connection, RowMapping

    from hub.settings import Settings


class Matter(NamedTuple):
    """The ids of what was merged, split, repeated or moved, also if a merge was taken back."""

    petitions: set[int]
    cases: set[int]
    submissions: set[int]
    reporters: set[int]


def matter_of(connection: Connection, kind: str, id: int) -> Matter:
    """Return the matter of a submission or a reporter."""
    if kind == REPORTER:
        return around(connection, (), [case_store.read(connection, id, reporters)["feedback"]])
    item = connection.execute(select(items).filter_by(id=id)).first()
    taken_up = connection.scalar(select(messages.c.petition).filter_by(id=id))
    entered = filter(None, (taken_up, item.petition if item else None))
    matter = around(connection, entered, [item.feedback] if item and item.feedback else [])
    matter.submissions.update((id, *_answered_with(connection, id)))
    return matter


def around(connection: Connection, petition_ids: Iterable[int], case_ids: Iterable[int]) -> Matter:
    """Return the matter of some petitions and reports."""
    found, size = Matter(set(petition_ids), set(case_ids), set(), set()), 0
    while size < len(found.petitions) + len(found.cases):
        size = len(found.petitions) + len(found.cases)
        found.petitions.update(_related_petitions(connection, found.petitions))
        same = select(*cases.c["id", "same_as"]).where(
            cases.c.id.in_(found.cases) | cases.c.same_as.in_(found.cases)
        )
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


def own_rows(connection: Connection, kind: str, id: int) -> tuple[int | None, RowMapping | None]:
    """Return the submission and the reporter that are one sender."""
    if kind == SUBMISSION:
        case = select(items.c.feedback).filter_by(id=id).scalar_subquery()
        first = select(reporters).where(reporters.c.feedback == case, reporters.c.decides)
        return id, connection.execute(first.order_by(reporters.c.id)).mappings().first()
    reporter = case_store.read(connection, id, reporters)
    made_from = select(items.c.id).filter_by(feedback=reporter["feedback"])
    return connection.scalar(made_from) if reporter["decides"] else None, reporter


def reader_of(connection: Connection, settings: Settings, kind: str, id: int) -> Reader:
    """Return the sender of a submission or a reporter, with the others of their matter."""
    own = sender_of(connection, settings, kind, id)
    everybody = senders_in(connection, settings, matter_of(connection, kind, id))
    return Reader(own.own, own.words, [it for it in everybody if not _is_same(it, own.own)])


def senders_in(connection: Connection, settings: Settings, matter: Matter) -> list[Writer]:
    subjects = [(SUBMISSION, id) for id in sorted(matter.submissions)]
    subjects += [(REPORTER, id) for id in sorted(matter.reporters)]
    found = (sender_of(connection, settings, kind, id).own for kind, id in subjects)
    return [writer for writer in dict.fromkeys(found) if writer != Writer()]


def sender_of(connection: Connection, settings: Settings, kind: str, id: int) -> Reader:
    """Return a sender to mask them, even a protected one. Nothing of it may be shown.

    It is empty once they are erased, and if this installation's key does not open them.
    """
    try:
        if kind == SUBMISSION:
            row = store.get(connection, id)
            return store.content_of(connection, settings, row).reader if row else Reader()
        return _reporter(connection, settings, id)
    except UserError:
        return Reader()


def _reporter(connection: Connection, settings: Settings, id: int) -> Reader:
    row = case_store.read(connection, id, reporters)
    words = "\n".join(filter(None, (row[part] for part in TYPED)))
    if row["sender"]:
        return Reader(Identities(connection, settings).contact(row["sender"]), words)
    given = identity.contact_of(connection, settings, row)
    name = given.name or extract_reporter_name(words)
    return Reader(Writer(name=name, phone=given.phone, email=given.email), words)


def _is_same(one: Writer, other: Writer) -> bool:
    """Return whether two writers have the same name and contacts.

    A name alone is not enough: anybody can send something under another's name.
    """
    return (one.name, one.phone, one.email) == (other.name, other.phone, other.email)


def _related_petitions(connection: Connection, ids: Collection[int]) -> set[int]:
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
