"""The steps of an answer: drafted, sent, or handed back as somebody else's."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.changes import revisions
from office.kit.files.attachments import attach
from office.kit.notices import notify
from office.outgoing import flow as papers
from office.outgoing.tables import outgoing
from office.petitions import records
from office.petitions.answering.evidence import evidence_of
from office.petitions.answering.rules import NEEDS
from office.petitions.answering.tables import declined
from office.petitions.answering.telling import facts_of, gist, people_of, tell
from office.petitions.rules import WITH_BODY, State
from office.petitions.tables import answers, petitions

if TYPE_CHECKING:
    from collections.abc import Mapping

    from sqlalchemy import Connection, RowMapping

    from office.kit.changes import Change

DRAFT = "draft"
WORDS = ("text", "claim", "claim_reason", "notation")
UNSENT = dict.fromkeys(("transfer", "sent_on", "due", "due_again"))


def tell_body(c: Change, petition: Any, key: str, **facts: str | int) -> bool:
    """Notify or mail the body that has a petition; say whether anybody could be reached.

    The words of `key` may quote `facts`, and `code`, `text`, `place`, `body` and `day` (deadline).
    """
    row = records.read(c.connection, getattr(petition, "_mapping", petition)["id"])
    return tell(c.connection, [row], key, c.now, **facts)


def answers_to(connection: Connection, petition: Mapping[Any, Any]) -> list[RowMapping]:
    """Return what the body that has it now wrote, the latest first."""
    own = select(answers).filter_by(petition=petition["id"], body=petition["body"])
    return list(connection.execute(own.order_by(answers.c.id.desc())).mappings())


def at_hand(given: list[RowMapping], petition: Mapping[Any, Any]) -> RowMapping | None:
    """Return what the next answer starts from: its draft, or the answer that was returned."""
    mended = given[0] if given and petition["state"] == State.RETURNED else None
    return next((one for one in given if one["state"] == DRAFT), mended)


def open_draft(c: Change, petition: Mapping[Any, Any]) -> int:
    start = at_hand(answers_to(c.connection, petition), petition)
    if start and start["state"] == DRAFT:
        return int(start["id"])
    words = {name: start[name] for name in (*WORDS, "claim_due")} if start else {}
    whose = {"owner": c.by.actor, "unit": petition["unit"], "body": petition["body"]}
    values = dict.fromkeys((*WORDS, "verdict"), "") | words | whose
    draft = c.insert(answers, **values, petition=petition["id"], state=DRAFT)
    for file in evidence_of(c.connection, [start["id"]] if start else []):
        attach(c, answers.name, draft, file.file, file.name)
    return int(draft)


def send(c: Change, petition: Mapping[Any, Any], draft: int) -> None:
    """Hand a complete draft to the committee. "On time" goes by the first answer."""
    row = c.connection.execute(select(answers).filter_by(id=draft)).one()
    day, needed = row.day or hall_time(c.now).date(), NEEDS.get(row.claim)
    unused = {k: v for k, v in (("claim_due", None), ("claim_reason", "")) if k != needed}
    c.update(answers, draft, state="sent", day=day, owner=c.by.actor, **unused)
    records.move(c, petition["id"], State.ANSWERED, answered_on=petition["answered_on"] or day)
    path, facts = f"{records.PATH}/{petition['id']}", facts_of([petition])
    for person in people_of(c.connection, petition["committee_unit"], c.now):
        notify(c.connection, person, "answering.notice_answered", c.now, link=path, **facts)


def decline(c: Change, petition: Mapping[Any, Any], reason: str) -> None:
    """Hand a petition back to the office, which classifies it anew."""
    if petition["state"] not in WITH_BODY:
        raise Refused("petitions.moved_on")
    said = {"body": petition["body"], "day": hall_time(c.now).date(), "reason": reason}
    c.insert(declined, petition=petition["id"], **said)
    records.move(c, petition["id"], State.RECEIVED, **UNSENT, answered_on=None, body="", unit=None)
    sender = c.connection.scalar(select(outgoing.c.owner).filter_by(id=petition["transfer"]))
    path, facts = f"{records.PATH}/{petition['id']}/triage", facts_of([petition])
    facts["reason"] = gist(reason)
    person = sender or petition["owner"]
    notify(c.connection, person, "answering.notice_declined", c.now, link=path, **facts)


def take_back(c: Change, change: int) -> int:
    """Undo one's own sending or handing back, unless somebody has gone on; return the petition."""
    done = revisions(c.connection, change)
    moved = [one for one in done if one.table == petitions.name and one.before and one.after]
    ours = any(one.table in (answers.name, declined.name) for one in done)
    if not ours or len(moved) != 1 or moved[0].undoes:
        raise Refused("data.not_yours")
    if (moved[0].after or {})["state"] not in (State.ANSWERED, State.RECEIVED):
        raise Refused("data.not_yours")
    c.undo(change)
    row = records.read(c.connection, moved[0].id)
    letter = c.connection.scalar(select(outgoing.c.state).filter_by(id=row["transfer"]))
    if letter == papers.State.ANNULLED:
        raise Refused("data.changed_since")
    return int(row["id"])
