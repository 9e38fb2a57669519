"""The steps of an answer: drafted, sent, or handed back as somebody else's."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import localtime
from hub.errors import UserError
from office.kit.changes import revisions
from office.kit.files.attachments import attach
from office.kit.notices import notify
from office.kit.rights.departures import owner_or_clerks
from office.kit.text import gist
from office.outgoing import operations as papers
from office.outgoing.tables import outgoing
from office.petitions import store
from office.petitions.answering.evidence import evidence_of
from office.petitions.answering.notifications import facts_of, notify_about_petitions, people_of
from office.petitions.answering.rules import NEEDS
from office.petitions.answering.tables import declined
from office.petitions.rules import WITH_BODY, State
from office.petitions.tables import answers, petitions

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, RowMapping

    from office.kit.changes import Change

DRAFT = "draft"
WORDS = ("text", "claim", "claim_reason", "notation")
UNSENT = dict.fromkeys(("transfer", "sent_on", "due", "due_again"))


def notify_body(tx: Change, petition: Any, key: str, **facts: str | int) -> bool:
    """Notify or mail the body that has a petition; say whether anybody could be reached.

    The words of `key` may quote `facts`, and `code`, `text`, `place`, `body` and `day` (deadline).
    """
    row = store.read(tx.connection, getattr(petition, "_mapping", petition)["id"])
    return notify_about_petitions(tx.connection, [row], key, tx.now, **facts)


def answers_to(connection: Connection, petition: Mapping[Any, Any]) -> list[RowMapping]:
    """Return what the body that has it now wrote, the latest first."""
    query = select(answers).filter_by(petition=petition["id"], body=petition["body"])
    return list(connection.execute(query.order_by(answers.c.id.desc())).mappings())


def at_hand(given: list[RowMapping], petition: Mapping[Any, Any]) -> RowMapping | None:
    """Return what the next answer starts from: its draft, or the answer that was returned."""
    mended = given[0] if given and petition["state"] == State.RETURNED else None
    return next((row for row in given if row["state"] == DRAFT), mended)


def open_draft(tx: Change, petition: Mapping[Any, Any]) -> int:
    start = at_hand(answers_to(tx.connection, petition), petition)
    if start and start["state"] == DRAFT:
        return int(start["id"])
    words = {name: start[name] for name in (*WORDS, "claim_due")} if start else {}
    whose = {"owner": tx.by.actor, "unit": petition["unit"], "body": petition["body"]}
    values = dict.fromkeys((*WORDS, "verdict"), "") | words | whose
    draft = tx.insert(answers, **values, petition=petition["id"], state=DRAFT)
    for file in evidence_of(tx.connection, [start["id"]] if start else []):
        attach(tx, answers.name, draft, file.file, file.name)
    return int(draft)


def send(tx: Change, petition: Mapping[Any, Any], draft: int) -> None:
    """Hand a complete draft to the committee. "On time" goes by the first answer."""
    row = tx.connection.execute(select(answers).filter_by(id=draft)).one()
    day, needed = row.day or localtime(tx.now).date(), NEEDS.get(row.claim)
    unused = {k: v for k, v in (("claim_due", None), ("claim_reason", "")) if k != needed}
    tx.update(answers, draft, state="sent", day=day, owner=tx.by.actor, **unused)
    store.move(tx, petition["id"], State.ANSWERED, answered_on=petition["answered_on"] or day)
    path, facts = f"{store.PATH}/{petition['id']}", facts_of([petition])
    for person in people_of(tx.connection, petition["committee_unit"], tx.now):
        notify(tx.connection, person, "answering.notice_answered", tx.now, link=path, **facts)


def decline(tx: Change, petition: Mapping[Any, Any], reason: str) -> None:
    """Hand a petition back to the office, which classifies it anew."""
    if petition["state"] not in WITH_BODY:
        raise UserError("petitions.moved_on")
    said = {"body": petition["body"], "day": localtime(tx.now).date(), "reason": reason}
    tx.insert(declined, petition=petition["id"], **said)
    store.move(tx, petition["id"], State.RECEIVED, **UNSENT, answered_on=None, body="", unit=None)
    sender = tx.connection.scalar(select(outgoing.c.owner).filter_by(id=petition["transfer"]))
    path, facts = f"{store.PATH}/{petition['id']}/triage", facts_of([petition])
    facts["reason"] = gist(reason)
    for person in owner_or_clerks(tx, sender or petition["owner"]):
        notify(tx.connection, person, "answering.notice_declined", tx.now, link=path, **facts)


def take_back(tx: Change, change: int) -> int:
    """Undo one's own sending or handing back, unless somebody has gone on; return the petition."""
    done = revisions(tx.connection, change)
    moved = [
        revision
        for revision in done
        if revision.table == petitions.name and revision.before and revision.after
    ]
    ours = any(revision.table in (answers.name, declined.name) for revision in done)
    if not ours or len(moved) != 1 or moved[0].undoes:
        raise UserError("data.not_yours")
    if (moved[0].after or {})["state"] not in (State.ANSWERED, State.RECEIVED):
        raise UserError("data.not_yours")
    tx.undo(change)
    row = store.read(tx.connection, moved[0].id)
    letter = tx.connection.scalar(select(outgoing.c.state).filter_by(id=row["transfer"]))
    if letter == papers.State.ANNULLED:
        raise UserError("data.changed_since")
    return int(row["id"])
