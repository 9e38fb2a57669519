"""Changes a transfer's body or deadline when the paper that asks for the change is issued.

An edit of the transfer's paper may request another body or deadline; the request takes effect only
when the paper is issued. `course` is all the steps of the letter, and `first` is the original step
behind any corrections of its paper.
"""

from collections.abc import Mapping, Sequence
from datetime import date

from msgspec import structs
from sqlalchemy import Connection, select

from hub.errors import UserError
from office.casework.letters import papers, store
from office.casework.letters.papers import StepWithPaper
from office.casework.letters.rules import Act
from office.casework.letters.tables import LetterStep, steps
from office.casework.petitions.directory import Directory
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.kit.tabular.cells import format_value
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.answers import take_requests
from office.papers.paperwork.drafts import RecordField


def fields_of(course: Sequence[StepWithPaper], first: StepWithPaper) -> tuple[RecordField, ...]:
    """Return the fields of the record that an edit of a step's paper may change.

    Only a transfer has any: its body and deadline. They are locked once another step follows.
    """
    if first.act != Act.TRANSFER:
        return ()
    allowed = _is_last(course, first)
    fields = [RecordField("body", "letters.body", "body", first.body, first.body, allowed=allowed)]
    if first.due:
        value, words = first.due.isoformat(), format_value(first.due)
        fields.append(RecordField("due", "letters.due", "date", value, words, allowed=allowed))
    return tuple(fields)


def _is_last(course: Sequence[StepWithPaper], step: StepWithPaper) -> bool:
    return all(later.act == Act.CORRECT for later in course if later.id > step.id)


def amended(
    connection: Connection, first: StepWithPaper, values: Mapping[str, str]
) -> StepWithPaper:
    """Return a transfer with a new body or deadline. Refuse a deadline that is too early."""
    step = first
    if "body" in values:
        step = structs.replace(step, body=Directory(connection).body(values["body"])["body"])
    if "due" in values:
        due = date.fromisoformat(values["due"])
        if due <= step.day:
            raise UserError("letters.due_before_transfer", day=format_value(step.day))
        step = structs.replace(step, due=due)
    return step


def issued(tx: Change, paper: OutgoingPaper) -> None:
    """Apply the changes of body or deadline that were requested in a newly issued paper."""
    stored = fetch_first(tx.connection, LetterStep, select(steps).filter_by(paper=paper.id))
    if not (stored and (requests := take_requests(tx.connection, papers.subject_of(stored.id)))):
        return
    course = papers.load_course(tx.connection, store.get_letter(tx.connection, stored.letter))
    first = papers.first_of(course, next(step for step in course if step.id == stored.id))
    if not _is_last(course, first):
        raise UserError("paperwork.request_overtaken")
    for name, request in requests.items():
        request.require_unchanged(str(getattr(first, name)))
    step = amended(tx.connection, first, {name: asked.value for name, asked in requests.items()})
    tx.update(steps, stored.id, body=step.body, due=step.due)
    limit = store.stated_limit(step.day, step.due) if "due" in requests and step.due else {}
    store.amend(tx, stored.letter, body=step.body, **limit)
