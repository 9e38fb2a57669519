"""Stores imported rows as cases. They are not public or proven, and nobody is notified."""

import secrets
from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from office.casework.feedback.deadlines import CaseDeadlines
from office.casework.feedback.intake import clean_input, new_case, new_code
from office.casework.feedback.old_cases.old_case import OldCase
from office.casework.feedback.old_cases.rules import ImportedStatus
from office.casework.feedback.old_cases.tables import origins
from office.casework.feedback.rules import AnswerState, Channel, Reason, State, Step
from office.casework.feedback.tables import answers, cases, reporters, steps
from office.kit.changes import Change, revisions
from office.kit.derived_columns import derived_values, empty_text_values
from office.kit.fingerprints import digest_of
from office.kit.text import gist


def store(tx: Change, rows: Sequence[tuple[OldCase, bool]]) -> None:
    """Store the rows as cases. Skip those that a colleague has imported since, unless forced."""
    same = origins.c.identity.in_([old_case.identity for old_case, _ in rows])
    already_stored = set(tx.connection.scalars(select(origins.c.identity).where(same)))
    timing = CaseDeadlines(tx.connection)
    for old, forced in rows:
        if forced or old.identity not in already_stored:
            row = new_case(new_code(tx.connection)) | _columns(old, timing) | _state_columns(old)
            case = tx.insert(cases, **row | derived_values(cases, row))
            _add_history(tx, case, old, row)
            _add_origin(tx, case, old, str(row["code"]))


def take_back(tx: Change, change: int) -> None:
    """Undo an import. Its reporters are deleted first, since they are not in the change log."""
    added = [
        revision.id for revision in revisions(tx.connection, change) if revision.table == cases.name
    ]
    tx.connection.execute(reporters.delete().where(reporters.c.feedback.in_(added)))
    tx.undo(change)


def _columns(old: OldCase, timing: CaseDeadlines) -> dict[str, Any]:
    day, (lat, lon) = old.received.date(), old.at or (None, None)
    due = old.due or timing.due(day, old.kind, old.unit).day
    title = gist(old.title or old.text) or text(LANGUAGES[0], f"feedback.kind_{old.kind}")
    row = {
        value: getattr(old, value) for value in ("kind", "text", "commune", "place", "body", "unit")
    }
    row |= {"channel": Channel.IMPORT, "title": title, "lat": lat, "lon": lon}
    row |= {
        "received_at": _timestamp(old.received),
        "received_on": day,
        "first_due": due,
        "due": due,
    }
    return row | {"moved_on": (old.closed or old.received).date()}


def _state_columns(old: OldCase) -> dict[str, Any]:
    if old.standing is ImportedStatus.REJECTED:
        return {"state": State.REJECTED, "reason": Reason.OUT_OF_SCOPE, "last_step": Step.REJECTED}
    if old.closed:
        state = State.DECLINED if old.standing is ImportedStatus.DECLINED else State.ANSWERED
        days = dict.fromkeys(("done_on", "published_on"), old.closed.date())
        return {"state": state, "last_step": Step.PUBLISHED} | days
    if old.standing is ImportedStatus.OPEN and old.body:
        return {"state": State.HANDLING, "last_step": Step.ROUTED}
    return {"body": "", "unit": None}  # it waits for screening


def _add_history(tx: Change, case_id: int, old: OldCase, row: dict[str, Any]) -> None:
    """Add an imported case's steps, its answer if it was closed, and its reporter."""
    step = empty_text_values(steps) | {"feedback": case_id, "actor": tx.by.actor}
    tx.insert(steps, **step | {"step": Step.RECEIVED}, at=_timestamp(old.received))
    if row["last_step"] != Step.RECEIVED:
        last = {
            "step": row["last_step"],
            "body": old.body,
            "at": _timestamp(old.closed or old.received),
        }
        tx.insert(steps, **step | last, day=None if old.closed else row["due"])
    if row["last_step"] == Step.PUBLISHED:
        content = {"body": old.body, "text": old.answer, "state": AnswerState.PUBLISHED}
        more = {"declines": row["state"] == State.DECLINED, "day": row["done_on"]}
        tx.insert(
            answers, **empty_text_values(answers) | content | more, feedback=case_id, unit=old.unit
        )
    # No phone holds this key: the reporter's word can come only at the counter.
    words = {"key": digest_of(secrets.token_hex(16)), "language": LANGUAGES[0]}
    words |= {"said": clean_input(old.said), "landmark": clean_input(old.landmark)}
    owner = {
        "feedback": case_id,
        "decides": True,
        "at": _timestamp(old.received),
        "contact": old.sealed,
    }
    tx.connection.execute(reporters.insert(), empty_text_values(reporters) | words | owner)


def _add_origin(tx: Change, case_id: int, old: OldCase, code: str) -> None:
    row = {value: getattr(old, value) for value in ("identity", "reference", "file", "line")}
    row |= {"code": code, "faults": " ".join(old.faults), "received_on": old.received.date()}
    row |= {"feedback": case_id, "soundness": "faulty" if old.faults else "sound"}
    tx.insert(origins, **row | derived_values(origins, row))


def _timestamp(moment: datetime) -> int:
    """Return a time in microseconds, as it is stored."""
    return int(moment.timestamp()) * 1_000_000
