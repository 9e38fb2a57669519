"""Gives and cancels the tasks of documents that arrive through the exchange."""

from hub.catalogue import text
from hub.clock import localtime
from office.casework.tasks.giving.sources import passages_of
from office.casework.tasks.operations import NewTask, cancel, give
from office.casework.tasks.review.operations import was_offered
from office.casework.tasks.store import IS_OPEN, TASKS
from office.casework.tasks.tables import Task
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.hooks import Choice
from office.kit.rights.bodies import Body
from office.papers.exchange.tables import InboxMessage


def give_task(tx: Change, package: InboxMessage, entry: int, lead: Body | None) -> None:
    """Create the task to answer a document. Without a lead unit, it goes to the clerk."""
    assert package.due, "only a document with a deadline gets a task"
    (passage,) = passages_of(tx.connection, f"document:{entry}", None)
    task = NewTask(
        title=text("vi", "exchange.task", code=package.code, subject=package.subject),
        lead=lead or Body(text("vi", "exchange.office")),
        person="" if lead else tx.by.actor,
        due=package.due,
        product=text("vi", "exchange.task_product"),
        given_on=min(package.due, localtime(tx.now).date()),
    )
    give(tx, passage.origin, task)


def cancel_tasks(tx: Change, entry: int, reason: str) -> None:
    """Cancel an entry's open tasks, unless the user chose to keep them or to decide later."""
    if tx.choice in (Choice.LATER, Choice.KEEP):
        return
    open_tasks = TASKS.filter_by(subject=f"document:{entry}").where(IS_OPEN)
    ending = fetch_all(tx.connection, Task, open_tasks)
    if tx.request and "dependents_shown" in tx.request.form:
        ending = [task for task in ending if was_offered(tx.connection, tx.request, task)]
    for task in ending:
        cancel(tx, task.id, reason)
