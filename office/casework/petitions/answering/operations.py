"""The steps of an answer: drafted, sent, or handed back as somebody else's."""

from typing import Any

from sqlalchemy import Connection, select

from hub.clock import localtime
from hub.errors import UserError
from office.casework.petitions import store
from office.casework.petitions.answering.evidence import evidence_of
from office.casework.petitions.answering.notifications import (
    facts_of,
    notify_about_petitions,
    people_of,
)
from office.casework.petitions.answering.rules import NEEDS
from office.casework.petitions.answering.tables import declined
from office.casework.petitions.rules import WITH_BODY, State
from office.casework.petitions.tables import Petition, PetitionAnswer, answers, petitions
from office.kit.changes import Change, revisions
from office.kit.database.records import fetch_all, fetch_one
from office.kit.files.attachments import attach
from office.kit.notices import notify
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import undo_notices
from office.kit.rights.departures import owner_or_clerks
from office.kit.text import gist
from office.papers.outgoing import operations as papers
from office.papers.outgoing.tables import outgoing

DRAFT = "draft"
WORDS = ("text", "claim", "claim_reason", "notation")
UNSENT: dict[str, Any] = dict.fromkeys(("transfer", "sent_on", "due", "due_again"))


def notify_body(tx: Change, petition: int, key: str, **facts: str | int) -> bool:
    """Notify or mail the body that has a petition. Return whether anybody was reached.

    The text of `key` may quote `facts`, and `code`, `text`, `place`, `body` and `day` (the
    deadline).
    """
    row = store.load_petition(tx.connection, petition)
    return notify_about_petitions(tx.connection, [row], key, tx.now, **facts)


def list_body_answers(connection: Connection, petition: Petition) -> list[PetitionAnswer]:
    """Return the answers and drafts of the petition's present body, the latest first."""
    query = select(answers).filter_by(petition=petition.id, body=petition.body)
    return fetch_all(connection, PetitionAnswer, query.order_by(answers.c.id.desc()))


def answer_to_edit(given: list[PetitionAnswer], petition: Petition) -> PetitionAnswer | None:
    """Return what the next answer starts from: its draft, or the answer that was returned."""
    returned = given[0] if given and petition.state == State.RETURNED else None
    return next((answer for answer in given if answer.state == DRAFT), returned)


def open_draft(tx: Change, petition: Petition) -> int:
    """Return the id of the body's draft, creating one if needed.

    A new draft copies the words and files of an answer that was returned.
    """
    start = answer_to_edit(list_body_answers(tx.connection, petition), petition)
    if start and start.state == DRAFT:
        return start.id
    words = {name: getattr(start, name) for name in (*WORDS, "claim_due")} if start else {}
    author = {"owner": tx.by.actor, "unit": petition.unit, "body": petition.body}
    values = dict.fromkeys((*WORDS, "verdict"), "") | words | author
    draft = tx.insert(answers, **values, petition=petition.id, state=DRAFT)
    for file in evidence_of(tx.connection, [start.id] if start else []):
        attach(tx, answers.name, draft, file.file, file.name)
    return int(draft)


def send(tx: Change, petition: Petition, draft: int) -> None:
    """Send a complete draft to the committee. The petition keeps the day of its first answer."""
    answer = fetch_one(tx.connection, PetitionAnswer, select(answers).filter_by(id=draft))
    day, needed = answer.day or localtime(tx.now).date(), NEEDS.get(answer.claim)
    unused = {k: v for k, v in (("claim_due", None), ("claim_reason", "")) if k != needed}
    tx.update(answers, draft, state="sent", day=day, owner=tx.by.actor, **unused)
    store.move(tx, petition.id, State.ANSWERED, answered_on=petition.answered_on or day)
    path, facts = f"{store.PATH}/{petition.id}", facts_of([petition])
    for person in people_of(tx.connection, petition.committee_unit, tx.now):
        notify(tx.connection, person, "answering.notice_answered", tx.now, link=path, **facts)


def decline(tx: Change, petition: Petition, reason: str) -> None:
    """Hand a petition back to the office, which classifies it anew."""
    if petition.state not in WITH_BODY:
        raise UserError("petitions.moved_on")
    refusal = {"body": petition.body, "day": localtime(tx.now).date(), "reason": reason}
    tx.insert(declined, petition=petition.id, **refusal)
    store.move(tx, petition.id, State.RECEIVED, **UNSENT, answered_on=None, body="", unit=None)
    sender = tx.connection.scalar(select(outgoing.c.owner).filter_by(id=petition.transfer))
    path, facts = f"{store.PATH}/{petition.id}/triage", facts_of([petition])
    facts["reason"] = gist(reason)
    for person in owner_or_clerks(tx, sender or petition.owner):
        notify(tx.connection, person, "answering.notice_declined", tx.now, link=path, **facts)


def take_back(tx: Change, change: int) -> int:
    """Undo the sending of an answer or a handing back, and return the petition's id.

    Raise UserError if the change was anything else, or if somebody has acted since.
    """
    done = revisions(tx.connection, change)
    moved = [
        revision
        for revision in done
        if revision.table == petitions.name and revision.before and revision.after
    ]
    is_answer_step = any(revision.table in (answers.name, declined.name) for revision in done)
    if not is_answer_step or len(moved) != 1 or moved[0].undoes:
        raise UserError("data.not_yours")
    if (moved[0].after or {})["state"] not in (State.ANSWERED, State.RECEIVED):
        raise UserError("data.not_yours")
    tx.undo(change)
    told = "answering.notice_answered", "answering.notice_declined"
    undo_notices(tx.connection, done[0].at, notice.c.key.in_(told))
    row = store.load_petition(tx.connection, moved[0].id)
    letter = tx.connection.scalar(select(outgoing.c.state).filter_by(id=row.transfer))
    if letter == papers.State.ANNULLED:
        raise UserError("data.changed_since")
    return row.id
