"""An issued paper's conclusions become tasks, and its promises join the ledger."""

from collections.abc import Collection, Container, Iterator
from typing import Any

from msgspec.structs import replace
from sqlalchemy import Connection, Row, RowMapping, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.hooks import Dependent, Origin, Passage
from office.kit.jobs import enqueue
from office.kit.jobs.args import PaperArgs
from office.kit.rights import Actor
from office.kit.rights.bodies import Body
from office.ledger.tables import promises
from office.outgoing.operations import State
from office.outgoing.tables import outgoing
from office.paperwork.journal_queue import queue_update, requests_of
from office.petitions.directory import Directory
from office.proceedings.amending import NOTES, by_note
from office.proceedings.appraisals import FILE_APPRAISAL, withdraw_copy
from office.proceedings.corrections import note_of, remark_replacements
from office.proceedings.papers import IS_IN_FORCE, Kind, Paper, editions_of, latest
from office.proceedings.tables import duties, editions
from office.proceedings.wording import say
from office.tasks import store
from office.tasks.giving.sources import passages_of
from office.tasks.operations import NewTask, cancel, give
from office.tasks.review.marks import changes_of, citation_of
from office.tasks.review.operations import propose, update
from office.tasks.review.queries import open_tasks
from office.tasks.review.sources import SourceState
from office.tasks.rules import OPEN, Source, SourceChange
from office.tasks.tables import tasks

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


def conclusion_passages(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    """Return an issued conclusion. A user gets it only if they may know of its meeting."""
    row = connection.execute(IN_FORCE.where(duties.c.subject == f"meeting:{key}")).first()
    if row is None or (actor and row.session in actor.hidden_meetings):
        return []
    kind = say(f"kind_{row.kind}").capitalize()
    origin = Origin(
        source=Source.MEETING,
        subject=row.subject,
        source_title=say("source", kind=kind, number=row.notation, body=row.body),
        source_path=row.link,
        session=row.session,
    )
    passage = Passage(
        origin=origin,
        text=row.text,
        day=row.held_on,
        single=True,
        lead=row.assignee,
        due=row.due,
        paper=row.paper,
    )
    return [passage]


def follow_edition(tx: Change, paper: Row[Any]) -> None:
    """After an issue or an annulment, let all that rests on a paper follow the edition in force."""
    own = tx.connection.execute(select(editions).filter_by(paper=paper.id)).first()
    if own is None:
        return
    history = editions_of(tx.connection, Paper(paper.session, Kind(own.kind), own.item))
    current = latest(history, State.ISSUED)
    remark_replacements(tx, history)
    query = select(duties.c.subject).where(duties.c.paper.in_([row.id for row in history]))
    if subjects := tx.connection.scalars(query).all():
        withdraw(tx, subjects)
    if current is None:
        return
    if own.kind == Kind.APPRAISAL:
        for edition in history:
            if edition.state == State.ISSUED and edition is not current:
                withdraw_copy(tx, edition.id, "corrected")
        enqueue(tx.connection, FILE_APPRAISAL, PaperArgs(current.id))
    _enforce(tx, current)
    if current.id == paper.id:
        queue_update(tx, paper, NOTES.name)
        asked = by_note(requests_of(tx.connection, paper.subject))
        for subject in dict.fromkeys(one for one in subjects if note_of(one) in asked):
            _follow_request(tx, paper, subject, asked[note_of(subject)])


def _enforce(tx: Change, paper: Row[Any]) -> None:
    directory = Directory(tx.connection)
    for duty in tx.connection.execute(IN_FORCE.where(duties.c.paper == paper.id)).all():
        lead = Body(**directory.body(duty.assignee))
        if duty.subject.startswith("promise:"):
            _enter_promise(tx, duty, lead)
        given = select(tasks).filter_by(subject=duty.subject).where(store.COUNTED)
        earlier = tx.connection.execute(given).mappings().all()
        for task in earlier:
            _cite_new_number(tx, task)
        if duty.assignee and duty.due and not earlier:
            _give(tx, duty, lead)


def _enter_promise(tx: Change, duty: Row[Any], lead: Body) -> None:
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


def _give(tx: Change, duty: Row[Any], lead: Body) -> None:
    for passage in passages_of(tx.connection, duty.subject, None):
        new = NewTask(
            title=" ".join(duty.text.split()),
            lead=lead,
            due=duty.due,
            due_basis=text("vi", "giving.by_source", name=passage.origin.source_title),
            given_on=min(duty.held_on, duty.due),
        )
        task = give(tx, replace(passage.origin, quote=duty.text), new)
        if duty.owner != tx.by.actor:  # who numbers the paper does not judge the reports
            store.amend(tx, task, owner=duty.owner, owner_unit=None)


def _follow_request(tx: Change, paper: Row[Any], subject: str, fields: Container[str]) -> None:
    """Update the tasks of a line whose `fields` the paper has changed. It needs no review."""
    duty = tx.connection.execute(IN_FORCE.where(duties.c.subject == subject)).first()
    query = select(tasks).filter_by(subject=subject).where(store.COUNTED)
    given = tx.connection.execute(query).mappings().all()
    still_open = [task for task in given if task["status"] in OPEN]
    state = SourceState(next(iter(passages_of(tx.connection, subject, None)), None))
    for task in still_open:
        if duty is None or ("assignee" in fields and not duty.assignee):
            cancel(tx, task["id"], say("withdrawn_by", number=paper.notation))
            store.amend(tx, task["id"], source_change="")
        elif changes_of(task, state, task["source_seen"]):
            _update_task(tx, task, state, is_whole=len(given) == 1)
    if duty and duty.assignee and duty.due and "assignee" in fields and not still_open:
        lead = Body(**Directory(tx.connection).body(duty.assignee))
        if all(task["body"] != lead.body for task in given):  # only the former body's has ended
            _give(tx, duty, lead)


def _update_task(tx: Change, task: RowMapping, state: SourceState, *, is_whole: bool) -> None:
    """Give a task its line's body and deadline, and its words if it `is_whole` of that line."""
    assert state.passage
    passage, changes = state.passage, changes_of(task, state, task["source_seen"])
    terms = propose(tx.connection, task, state)
    terms["lead"] = passage.lead if SourceChange.LEAD in changes else task["body"]
    terms["due"] = (SourceChange.DUE in changes and passage.due) or task["due"]
    if is_whole and SourceChange.WORDS in changes:
        terms |= {"title": " ".join(passage.text.split()), "quote": passage.text}
    basis = task["due_basis"].replace(task["source_title"], passage.origin.source_title)
    store.amend(tx, task["id"], due_basis=basis)
    update(tx, task, state, terms)


def _cite_new_number(tx: Change, task: RowMapping) -> None:
    """A task needs no review if nothing but the number of its paper has changed."""
    for passage in passages_of(tx.connection, task["subject"], None):
        state = SourceState(passage)
        if changes_of(task, state, task["source_seen"]) != [SourceChange.NAME]:
            continue
        store.amend(
            tx,
            task["id"],
            **citation_of(passage),
            due_basis=task["due_basis"].replace(task["source_title"], passage.origin.source_title),
            source_seen=state.snapshot.encode(),
        )


def withdraw(tx: Change, subjects: Collection[str]) -> None:
    """Take promises out of the ledger, and have the tasks compared with their sources."""
    ids = [subject.removeprefix("promise:") for subject in subjects]
    tx.connection.execute(promises.delete().where(promises.c.id.in_(ids)))
    tx.touch(promises)
    tx.touch(duties)


def dependents(request: PageRequest, subjects: Collection[str]) -> Iterator[Dependent]:
    """Yield the open tasks of papers that are about to be annulled."""
    if papers := [subject for subject in subjects if subject.startswith("proceedings:")]:
        with request.site.office.connect() as connection:
            rows = connection.execute(IN_FORCE.where(outgoing.c.subject.in_(papers))).all()
        yield from open_tasks(request, [row.subject for row in rows])
