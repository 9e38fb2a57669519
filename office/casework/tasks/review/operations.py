"""Keeps, updates or withdraws a task whose source has changed."""

from collections.abc import Iterable
from datetime import date

from msgspec import Struct
from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.casework.petitions.directory import Directory
from office.casework.tasks import notifications, operations, store
from office.casework.tasks.giving.suggestions import Proposer
from office.casework.tasks.giving.tables import drafts
from office.casework.tasks.permissions import decides
from office.casework.tasks.review.marks import changes_of
from office.casework.tasks.review.rules import closest
from office.casework.tasks.review.sources import Sources, SourceState
from office.casework.tasks.rules import Source, SourceChange
from office.casework.tasks.tables import Task
from office.kit.changes import Change
from office.kit.hooks import Choice
from office.kit.rights import actor_of
from office.kit.rights.bodies import Body


class TaskTerms(Struct):
    """What a task takes from its source."""

    quote: str
    title: str
    lead: str
    due: date
    amount: int | None
    amount_of: str


def apply_choice(tx: Change, request: PageRequest, marked: Iterable[Task]) -> None:
    """Keep or withdraw newly marked tasks, as the user chose in their source's form.

    Tasks that this user was not shown, or may not decide on, stay marked.
    """
    sources = Sources(tx.connection, request.today)
    for task in marked:
        if not was_offered(tx.connection, request, task):
            continue
        if tx.choice == Choice.KEEP:
            keep(tx, task, sources.get(task.subject))
        elif tx.choice == Choice.WITHDRAW:
            operations.cancel(tx, task.id, text("vi", f"tasks.change_{task.source_change}"))
            store.amend(tx, task.id, source_change="")


def was_offered(connection: Connection, request: PageRequest, task: Task) -> bool:
    """Return whether the source's form asked this user about a task."""
    shown = request.form.get("dependents_shown", "").split()
    return f"{store.PATH}/{task.id}" in shown and decides(
        connection, actor_of(request), task, request.today
    )


def keep(tx: Change, task: Task, state: SourceState) -> None:
    """Clear a task's mark until its source changes again."""
    store.amend(tx, task.id, source_kept=state.fingerprint, source_change="")


def propose(connection: Connection, task: Task, state: SourceState) -> TaskTerms:
    """Return a task's terms, with those replaced that its source now states differently."""
    terms = TaskTerms(task.quote, task.title, task.body, task.due, task.amount, task.amount_of)
    if (passage := state.passage) is None:
        return terms
    changes = changes_of(task, state, task.source_seen)
    proposer = Proposer(connection, task.given_on)
    proposals = [
        proposal for _, of_paragraph in proposer.read(passage) for proposal in of_paragraph
    ]
    index = closest(task.quote, [proposal.quote for proposal in proposals])
    if task.source == Source.OUTLINE:
        terms.quote = passage.text
    elif SourceChange.WORDS in changes and (index is not None or len(proposals) == 1):
        quote, draft, _ = proposals[index or 0]
        if quote != task.quote:
            terms.quote, terms.title = quote, draft.title
            terms.amount, terms.amount_of = draft.amount, draft.amount_of
        if not passage.lead:
            terms.lead = draft.lead or task.body
        # A deadline that somebody typed or extended gives way only to one in new words.
        from_words = draft.due_basis.startswith(text("vi", "giving.by_words", words="")[:-1])
        if from_words and draft.due and draft.due_basis != task.due_basis:
            terms.due = draft.due
    if SourceChange.LEAD in changes:
        terms.lead = proposer.bodies.name_of(passage.lead) or task.body
    if SourceChange.DUE in changes and passage.due:
        terms.due = passage.due
    return terms


def update(tx: Change, task: Task, state: SourceState, terms: TaskTerms) -> None:
    """Give a task new terms and its source's present name. A missed deadline still counts."""
    assert state.passage
    id = task.id
    lead = Body(**Directory(tx.connection).body(terms.lead))
    changes = changes_of(task, state, task.source_seen)
    values = store.TaskColumns(
        quote=terms.quote,
        title=terms.title,
        amount=terms.amount,
        amount_of=terms.amount_of,
        source_seen=state.snapshot.encode(),
        source_kept="",
        source_change="",
        source_title=state.passage.origin.source_title,
        source_path=state.passage.origin.source_path,
    )
    if terms.due != task.due:
        basis = text("vi", "giving.by_source", name=state.passage.origin.source_title)
        values["due"], values["due_basis"] = terms.due, basis
        if task.first_due >= min(localtime(tx.now).date(), terms.due):
            values["first_due"] = terms.due
    store.amend(tx, id, **values)
    # Without its draft, the task is shown beside the words that it now quotes.
    for draft in tx.connection.scalars(select(drafts.c.id).filter_by(task=id)).all():
        tx.delete(drafts, draft)
    is_named = SourceChange.LEAD in changes and lead.body == state.passage.lead
    if is_named or lead.body != task.body:
        # A corrected promise was never the former body's.
        in_error = SourceChange.LEAD in changes and task.source == Source.PROMISE
        person = state.passage.person if is_named else ""
        operations.reassign(tx, id, lead, person, in_error=in_error)
    updated = store.get_task(tx.connection, id)
    if lead.body == task.body:
        notifications.notify_lead(tx.connection, updated, "tasks.notice_updated", tx.now)
    for helper in store.helpers_of(tx.connection, id):
        notifications.notify_body(
            tx.connection, Body(helper.body, helper.unit), updated, "tasks.notice_updated", tx.now
        )
