"""Adds documents and versions, changes a version's state, and marks secret items."""

from collections.abc import Iterable
from datetime import date

from msgspec import Struct, structs
from sqlalchemy import func, select

from hub.errors import UserError
from hub.meeting.agenda.agenda_tree import with_parts
from hub.meeting.state.meeting import Meeting
from office.kit.changes import Change
from office.kit.jobs import enqueue
from office.kit.registry import implementations_of
from office.sessions.documents.access import of_rejected_file
from office.sessions.documents.compare.summary import COUNT_CHANGES, CountArgs
from office.sessions.documents.hooks import MADE_SECRET
from office.sessions.documents.rules import Kind, State, check_step
from office.sessions.documents.tables import (
    documents,
    paper_items,
    recipients,
    renditions,
    versions,
)


class Facts(Struct, frozen=True, kw_only=True):
    session: int
    title: str
    item: str = ""
    kind: Kind = Kind.OTHER
    number: str = ""
    day: date | None = None
    body: str = ""


def add_document(tx: Change, facts: Facts, rendition: int) -> tuple[int, int]:
    """File a rendition as a new document; return its id and that of its first version."""
    refuse_paper_item(tx, facts.session, facts.item)
    document: int = tx.insert(documents, **structs.asdict(facts))
    return document, add_version(tx, document, rendition)


def add_version(tx: Change, document: int, rendition: int, reason: str = "") -> int:
    """Add a draft. Readers keep the earlier version until this one is issued."""
    last = tx.connection.scalar(select(func.max(versions.c.number)).filter_by(document=document))
    values = {"author": tx.by.actor, "added_at": tx.now, "reason": reason, "state": State.DRAFT}
    number = (last or 0) + 1
    version: int = tx.insert(
        versions, document=document, number=number, rendition=rendition, **values
    )
    return version


def move(tx: Change, version: int, state: State, reason: str = "") -> None:
    """Change a version's state by one step. The caller checks the user's rights."""
    query = select(versions.c.state, versions.c.number, renditions.c.state).join_from(
        versions, renditions
    )
    old, number, rendition_state = tx.connection.execute(
        query.where(versions.c.id == version)
    ).one()
    check_step(State(old), state, reason)
    rejected = select(versions.c.id).filter_by(id=version).where(of_rejected_file())
    if state is not State.DRAFT and tx.connection.scalar(rejected):
        raise UserError("documents.file_rejected")
    if state is State.ISSUED and rendition_state != "ready":
        raise UserError("documents.not_ready")
    tx.update(versions, version, state=state, **_values_for_state(state, tx.now, reason))
    if state is State.ISSUED and number > 1:
        enqueue(tx.connection, COUNT_CHANGES, CountArgs(version))


def _values_for_state(state: State, now: int, reason: str) -> dict[str, object]:
    if state is State.ISSUED:
        return {"issued_at": now}
    return {"withdrawn_because": reason} if state is State.WITHDRAWN else {}


def issue(tx: Change, version: int) -> None:
    """Issue a version, passing through each remaining state so that the log shows them all."""
    steps = [State.DRAFT, State.SUBMITTED, State.APPROVED, State.ISSUED]
    state = tx.connection.scalar(select(versions.c.state).filter_by(id=version))
    if state not in steps:
        raise UserError("documents.wrong_step")
    for step in steps[steps.index(state) + 1 :]:
        move(tx, version, step)


def address(tx: Change, document: int, people: Iterable[str] | None) -> None:
    wanted = set(people or ())
    listed = select(recipients.c.person, recipients.c.id).filter_by(document=document)
    known = dict(tx.connection.execute(listed).all())
    for person in sorted(known.keys() - wanted):
        tx.delete(recipients, known[person])
    for person in sorted(wanted - known.keys()):
        tx.insert(recipients, document=document, person=person)
    tx.update(documents, document, to_all=people is None)


def mark_paper_item(tx: Change, session: int, meeting: Meeting, item: str) -> int:
    """Mark an item as a state secret that exists on paper only, and return the mark's id.

    If the mark is new, every slice deletes what it holds of the item.
    """
    key = {"session": session, "item": item}
    if known := tx.connection.scalar(select(paper_items.c.id).filter_by(**key)):
        return int(known)
    mark: int = tx.insert(paper_items, **key)
    for erase_copies in implementations_of(MADE_SECRET):
        erase_copies(tx, session, {item, *with_parts(meeting, item)})
    return mark


def refuse_paper_item(tx: Change, session: int, item: str) -> None:
    if tx.connection.scalar(select(paper_items.c.id).filter_by(session=session, item=item)):
        raise UserError("documents.paper_only")
