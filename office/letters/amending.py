"""Changes a transfer's body or deadline when the slip that asks for it is issued."""

from __future__ import annotations

from datetime import date
from types import SimpleNamespace
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.errors import UserError
from office.kit.tables.cells import format_value
from office.letters import papers, store
from office.letters.rules import Act
from office.letters.tables import steps
from office.paperwork.answers import take_requests
from office.paperwork.drafts import RecordField
from office.petitions.directory import Directory

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from sqlalchemy import Connection, Row

    from office.kit.changes import Change


def fields_of(course: Sequence[SimpleNamespace], first: SimpleNamespace) -> tuple[RecordField, ...]:
    """Return what may change with a step's paper: a transfer, until another step follows it."""
    if first.act != Act.TRANSFER:
        return ()
    allowed = _is_last(course, first)
    fields = [RecordField("body", "letters.body", "body", first.body, first.body, allowed=allowed)]
    if first.due:
        value, words = first.due.isoformat(), format_value(first.due)
        fields.append(RecordField("due", "letters.due", "date", value, words, allowed=allowed))
    return tuple(fields)


def _is_last(course: Sequence[SimpleNamespace], step: SimpleNamespace) -> bool:
    return all(later.act == Act.CORRECT for later in course if later.id > step.id)


def amended(
    connection: Connection, first: SimpleNamespace, values: Mapping[str, str]
) -> SimpleNamespace:
    """Return a transfer with other values of its fields, or refuse them."""
    step = SimpleNamespace(**vars(first))
    if "body" in values:
        step.body = Directory(connection).body(values["body"])["body"]
    if "due" in values:
        step.due = date.fromisoformat(values["due"])
        if step.due <= step.day:
            raise UserError("letters.due_before_transfer", day=format_value(step.day))
    return step


def issued(tx: Change, paper: Row[Any]) -> None:
    own = tx.connection.execute(select(*steps.c["id", "letter"]).filter_by(paper=paper.id)).first()
    if not (own and (requests := take_requests(tx.connection, papers.subject_of(own.id)))):
        return
    course = papers.load_course(tx.connection, store.read(tx.connection, own.letter))
    first = papers.first_of(course, next(step for step in course if step.id == own.id))
    if not _is_last(course, first):
        raise UserError("paperwork.request_overtaken")
    for name, request in requests.items():
        request.require_unchanged(str(getattr(first, name)))
    step = amended(tx.connection, first, {name: asked.value for name, asked in requests.items()})
    tx.update(steps, own.id, body=step.body, due=step.due)
    limit = store.stated_limit(step.day, step.due) if "due" in requests else {}
    store.amend(tx, own.letter, body=step.body, **limit)
