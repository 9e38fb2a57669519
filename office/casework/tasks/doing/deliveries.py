"""Records an outgoing paper as delivered once a task lets its addressee read it."""

from db.engine import chunked
from office.casework.assignments.contacts import people_of_lead
from office.casework.tasks.doing.personal_links import has_my_work
from office.casework.tasks.store import COUNTED, TASKS
from office.casework.tasks.tables import Task, tasks
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.papers.outgoing.reached import note_shown


def on_change(tx: Change) -> None:
    """Record the delivery of the papers of all tasks that `tx` wrote."""
    for ids in chunked(list(tx.touched.get(tasks.name, {}))):
        query = TASKS.where(tasks.c.id.in_(ids), tasks.c.paper.is_not(None), COUNTED)
        for task in fetch_all(tx.connection, Task, query):
            assert task.paper is not None  # the query asks for one
            note_shown_to_lead(tx, task, task.paper)


def note_shown_to_lead(tx: Change, task: Task, paper: int) -> None:
    """Record in the outgoing register that the lead's accounts can now read a paper."""
    people = people_of_lead(tx.connection, task, tx.now)
    by_pin = [person for person in people if has_my_work(tx.connection, person, tx.now)]
    note_shown(tx.connection, paper, [task.body], people, by_pin)
