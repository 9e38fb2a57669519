"""Writes the rows that were read as cases: not public, not proven, and nobody is told."""

from __future__ import annotations

import secrets
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import LANGUAGES, text
from office.feedback.deadlines import Timing
from office.feedback.intake import clean_input, new_case, new_code
from office.feedback.old_cases.rules import ImportedStatus
from office.feedback.old_cases.tables import origins
from office.feedback.rules import AnswerState, Channel, Reason, State, Step
from office.feedback.tables import answers, cases, reporters, steps
from office.kit.changes import revisions
from office.kit.derived_columns import derived_values, empty_text_values
from office.kit.fingerprints import digest_of
from office.kit.text import gist

if TYPE_CHECKING:
    from collections.abc import Sequence
    from datetime import datetime

    from office.feedback.old_cases.old_case import OldCase
    from office.kit.changes import Change


def store(tx: Change, rows: Sequence[tuple[OldCase, bool]]) -> None:
    """Add the rows, but for those that a colleague has brought since, unless they are forced."""
    same = origins.c.identity.in_([old_case.identity for old_case, _ in rows])
    there = set(tx.connection.scalars(select(origins.c.identity).where(same)))
    timing = Timing(tx.connection)
    for old, forced in rows:
        if forced or old.identity not in there:
            row = new_case(new_code(tx.connection)) | _columns(old, timing) | _fate(old)
            case = tx.insert(cases, **row | derived_values(cases, row))
            _add_story(tx, case, old, row)
            _add_origin(tx, case, old, str(row["code"]))


def take_back(tx: Change, change: int) -> None:
    """The reporters' rows are not in the log, and would stand in the way."""
    added = [
        revision.id for revision in revisions(tx.connection, change) if revision.table == cases.name
    ]
    tx.connection.execute(reporters.delete().where(reporters.c.feedback.in_(added)))
    tx.undo(change)


def _columns(old: OldCase, timing: Timing) -> dict[str, Any]:
    day, (lat, lon) = old.received.date(), old.at or (None, None)
    due = old.due or timing.due(day, old.kind, old.unit).day
    title = gist(old.title or old.text) or text(LANGUAGES[0], f"feedback.kind_{old.kind}")
    row = {
        value: getattr(old, value) for value in ("kind", "text", "commune", "place", "body", "unit")
    }
    row |= {"channel": Channel.IMPORT, "title": title, "lat": lat, "lon": lon}
    row |= {"received_at": _at(old.received), "received_on": day, "first_due": due, "due": due}
    return row | {"moved_on": (old.closed or old.received).date()}


def _fate(old: OldCase) -> dict[str, Any]:
    if old.standing is ImportedStatus.REJECTED:
        return {"state": State.REJECTED, "reason": Reason.OUT_OF_SCOPE, "last_step": Step.REJECTED}
    if old.closed:
        state = State.DECLINED if old.standing is ImportedStatus.DECLINED else State.ANSWERED
        days = dict.fromkeys(("done_on", "published_on"), old.closed.date())
        return {"state": state, "last_step": Step.PUBLISHED} | days
    if old.standing is ImportedStatus.OPEN and old.body:
        return {"state": State.HANDLING, "last_step": Step.ROUTED}
    return {"body": "", "unit": None}  # it waits for screening


def _add_story(tx: Change, case: int, old: OldCase, row: dict[str, Any]) -> None:
    step = empty_text_values(steps) | {"feedback": case, "actor": tx.by.actor}
    tx.insert(steps, **step | {"step": Step.RECEIVED}, at=_at(old.received))
    if row["last_step"] != Step.RECEIVED:
        last = {"step": row["last_step"], "body": old.body, "at": _at(old.closed or old.received)}
        tx.insert(steps, **step | last, day=None if old.closed else row["due"])
    if row["last_step"] == Step.PUBLISHED:
        said = {"body": old.body, "text": old.answer, "state": AnswerState.PUBLISHED}
        more = {"declines": row["state"] == State.DECLINED, "day": row["done_on"]}
        tx.insert(answers, **empty_text_values(answers) | said | more, feedback=case, unit=old.unit)
    # No phone holds this key: the reporter's word can come only at the counter.
    own = {"key": digest_of(secrets.token_hex(16)), "language": LANGUAGES[0]}
    own |= {"said": clean_input(old.said), "landmark": clean_input(old.landmark)}
    whose = {"feedback": case, "decides": True, "at": _at(old.received), "contact": old.sealed}
    tx.connection.execute(reporters.insert(), empty_text_values(reporters) | own | whose)


def _add_origin(tx: Change, case: int, old: OldCase, code: str) -> None:
    row = {value: getattr(old, value) for value in ("identity", "reference", "file", "line")}
    row |= {"code": code, "faults": " ".join(old.faults), "received_on": old.received.date()}
    row |= {"feedback": case, "soundness": "faulty" if old.faults else "sound"}
    tx.insert(origins, **row | derived_values(origins, row))


def _at(moment: datetime) -> int:
    return int(moment.timestamp()) * 1_000_000
