"""An issued paper's conclusions become tasks, and its promises join the ledger."""

from collections.abc import Collection, Container, Iterator
from datetime import date

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.casework.petitions.directory import Directory
from office.casework.tasks import store
from office.casework.tasks.giving.sources import passages_of
from office.casework.tasks.operations import NewTask, cancel, give
from office.casework.tasks.passages import Origin, Passage
from office.casework.tasks.review.marks import changes_of, citation_of
from office.casework.tasks.review.operations import propose, update
from office.casework.tasks.review.queries import open_tasks
from office.casework.tasks.review.sources import SourceState
from office.casework.tasks.rules import OPEN, Source, SourceChange
from office.casework.tasks.tables import Task
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.hooks import Dependent
from office.kit.jobs import enqueue
from office.kit.jobs.args import PaperArgs
from office.kit.rights import Actor
from office.kit.rights.bodies import Body
from office.oversight.ledger.tables import promises
from office.oversight.proceedings.amending import NOTES, by_note
from office.oversight.proceedings.appraisals import FILE_APPRAISAL, withdraw_copy
from office.oversight.proceedings.assignees import bodies_named, may_be_several
from office.oversight.proceedings.corrections import note_of, remark_replacements
from office.oversight.proceedings.papers import (
    IS_IN_FORCE,
    Kind,
    MeetingEdition,
    editions_of,
    find_edition,
    latest,
)
from office.oversight.proceedings.tables import Duty, duties, editions
from office.oversight.proceedings.wording import say
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.paperwork.journal_queue import queue_update, requests_of

IN_FORCE = (
    select(
        duties,
        *outgoing.c["session", "notation", "link", "owner"],
        *editions.c["kind", "body", "held_on"],
    )
    .select_from(duties.join(outgoing).join(editions))
    .where(IS_IN_FORCE)
    .order_by(duties.c.id)
)


class DutyInForce(Duty, frozen=True):
    session: int
    notation: str
    link: str
    owner: str
    kind: str
    body: str
    held_on: date


def _find_duty(connection: Connection, subject: str) -> DutyInForce | None:
    """Return the duty with this subject from the edition in force, or None."""
    return fetch_first(connection, DutyInForce, IN_FORCE.where(duties.c.subject == subject))


def _list_duties(connection: Connection, condition: ColumnElement[bool]) -> list[DutyInForce]:
    return fetch_all(connection, DutyInForce, IN_FORCE.where(condition))


def _tasks_from(connection: Connection, subject: str) -> list[Task]:
    """Return the tasks that were given for a duty, without those that were withdrawn."""
    query = store.TASKS.filter_by(subject=subject).where(store.COUNTED)
    return fetch_all(connection, Task, query)


def conclusion_passages(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    """Return an issued conclusion as the source of a task, if the user may know of its meeting."""
    duty = _find_duty(connection, f"meeting:{key}")
    if duty is None or (actor and duty.session in actor.hidden_meetings):
        return []
    kind = say(f"kind_{duty.kind}").capitalize()
    origin = Origin(
        source=Source.MEETING,
        subject=duty.subject,
        source_title=say("source", kind=kind, number=duty.notation, body=duty.body),
        source_path=duty.link,
        session=duty.session,
    )
    names = [duty.assignee]
    if may_be_several(duty.assignee):
        bodies = bodies_named(Directory(connection), duty.assignee)
        names = [body.body for body in bodies] if bodies[1:] else names
    passage = Passage(
        origin=origin,
        text=duty.text,
        day=duty.held_on,
        single=True,
        lead=names[0],
        helping=tuple(names[1:]),
        due=duty.due,
        paper=duty.paper,
    )
    return [passage]


def follow_edition(tx: Change, paper: OutgoingPaper) -> None:
    """Make tasks, promises and the dossier's copy agree with a paper's edition in force.

    It is called whenever a row of the outgoing register is issued or annulled.
    """
    changed = find_edition(tx.connection, outgoing.c.id == paper.id)
    if changed is None:
        return
    history = editions_of(tx.connection, changed.paper)
    current = latest(history, State.ISSUED)
    remark_replacements(tx, history)
    query = select(duties.c.subject).where(duties.c.paper.in_([edition.id for edition in history]))
    if subjects := tx.connection.scalars(query).all():
        withdraw(tx, subjects)
    if current is None:
        return
    if changed.paper_kind == Kind.APPRAISAL:
        for edition in history:
            if edition.state == State.ISSUED and edition is not current:
                withdraw_copy(tx, edition.id, "corrected")
        enqueue(tx.connection, FILE_APPRAISAL, PaperArgs(current.id))
    _put_into_force(tx, current)
    if current.id == changed.id:
        queue_update(tx, changed, NOTES.name)
        asked = by_note(requests_of(tx.connection, changed.subject))
        for subject in dict.fromkeys(each for each in subjects if note_of(each) in asked):
            _follow_request(tx, changed, subject, asked[note_of(subject)])


def _put_into_force(tx: Change, paper: MeetingEdition) -> None:
    """Enter an edition's promises in the ledger, and create the tasks that do not exist yet."""
    directory = Directory(tx.connection)
    for duty in _list_duties(tx.connection, duties.c.paper == paper.id):
        lead, *helping = bodies_named(directory, duty.assignee)
        if duty.subject.startswith("promise:"):
            _enter_promise(tx, duty, lead)
        earlier = _tasks_from(tx.connection, duty.subject)
        for task in earlier:
            _cite_new_number(tx, task)
        if duty.assignee and duty.due and not earlier:
            _give_task(tx, duty, lead, helping)


def _enter_promise(tx: Change, duty: DutyInForce, lead: Body) -> None:
    promise = promises.insert().values(
        id=duty.subject.removeprefix("promise:"),
        session=duty.session,
        body=lead.body,
        text=duty.text,
        day=duty.held_on,
        due=duty.due,
    )
    tx.connection.execute(promise)
    tx.touch(promises)


def _give_task(tx: Change, duty: DutyInForce, lead: Body, helping: list[Body]) -> None:
    """Create the task that a duty gives to the body `lead`, with which others co-operate."""
    assert duty.due  # a duty without a deadline gives no task
    for passage in passages_of(tx.connection, duty.subject, None):
        new = NewTask(
            title=" ".join(duty.text.split()),
            lead=lead,
            helping=tuple(helping),
            due=duty.due,
            due_basis=text("vi", "giving.by_source", name=passage.origin.source_title),
            given_on=min(duty.held_on, duty.due),
        )
        task = give(tx, replace(passage.origin, quote=duty.text), new)
        if duty.owner != tx.by.actor:  # its submitter judges the reports, not the registrar
            store.amend(tx, task, owner=duty.owner, owner_unit=None)


def _follow_request(
    tx: Change, paper: MeetingEdition, subject: str, fields: Container[str]
) -> None:
    """Update, cancel or create the tasks of a duty whose `fields` the paper has changed.

    The change was signed with the paper, so the tasks need no review.
    """
    duty = _find_duty(tx.connection, subject)
    given = _tasks_from(tx.connection, subject)
    still_open = [task for task in given if task.status in OPEN]
    state = SourceState(next(iter(passages_of(tx.connection, subject, None)), None))
    for task in still_open:
        if duty is None or ("assignee" in fields and not duty.assignee):
            cancel(tx, task.id, say("withdrawn_by", number=paper.notation))
            store.amend(tx, task.id, source_change="")
        elif changes_of(task, state, task.source_seen):
            _update_task(tx, task, state, is_only_task=len(given) == 1)
    if duty and duty.assignee and duty.due and "assignee" in fields and not still_open:
        lead, *helping = bodies_named(Directory(tx.connection), duty.assignee)
        if all(task.body != lead.body for task in given):  # only the former body's has ended
            _give_task(tx, duty, lead, helping)


def _update_task(tx: Change, task: Task, state: SourceState, *, is_only_task: bool) -> None:
    """Give a task its duty's body and deadline, and also its words if `is_only_task`."""
    assert state.passage
    passage, changes = state.passage, changes_of(task, state, task.source_seen)
    terms = propose(tx.connection, task, state)
    terms.lead = passage.lead if SourceChange.LEAD in changes else task.body
    terms.due = passage.due if SourceChange.DUE in changes and passage.due else task.due
    if is_only_task and SourceChange.WORDS in changes:
        terms.title, terms.quote = " ".join(passage.text.split()), passage.text
    basis = task.due_basis.replace(task.source_title, passage.origin.source_title)
    store.amend(tx, task.id, due_basis=basis)
    update(tx, task, state, terms)


def _cite_new_number(tx: Change, task: Task) -> None:
    """Update a task's citation without a review, if only its paper's number has changed."""
    for passage in passages_of(tx.connection, task.subject, None):
        state = SourceState(passage)
        if changes_of(task, state, task.source_seen) != [SourceChange.NAME]:
            continue
        store.amend(
            tx,
            task.id,
            **citation_of(passage),
            due_basis=task.due_basis.replace(task.source_title, passage.origin.source_title),
            source_seen=state.snapshot.encode(),
        )


def withdraw(tx: Change, subjects: Collection[str]) -> None:
    """Take promises out of the ledger, and have the tasks compared with their sources."""
    ids = [subject.removeprefix("promise:") for subject in subjects]
    tx.connection.execute(promises.delete().where(promises.c.id.in_(ids)))
    tx.touch(promises)
    tx.touch(duties)


def dependents(request: PageRequest, subjects: Collection[str]) -> Iterator[Dependent]:
    if papers := [subject for subject in subjects if subject.startswith("proceedings:")]:
        in_force = _list_duties(request.db, outgoing.c.subject.in_(papers))
        yield from open_tasks(request, [duty.subject for duty in in_force])
