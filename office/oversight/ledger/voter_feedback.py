"""Records what voters say about a task, and returns a task that they deny to its body.

A place is where the voters live, and its `word` is done or not done.
"""

from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.petitions.evaluation.forms import ConfirmationForm
from office.casework.petitions.rules import has_number
from office.casework.tasks import notifications, operations, store
from office.casework.tasks.permissions import decides
from office.casework.tasks.rules import Status
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.rights import Policy, actor_of, require
from office.kit.rights.groups import GROUPS, OFFICE
from office.oversight.ledger.work import store_feedback, work_for

HEAR = Policy(all=OFFICE | GROUPS)
LONGEST_PLACE = 120


def save_feedback(tx: Change, request: PageRequest) -> None:
    """Save a place's feedback on a task. Refuse the task's own body, and telephone numbers."""
    actor = actor_of(request)
    task = require(
        actor, HEAR, store.get_task(tx.connection, parse_id(request.form.get("task", "")))
    )
    if task.unit in {post.unit for post in actor.posts}:
        raise UserError("ledger.own_task")
    form, place = (
        ConfirmationForm(request.user.language, request.form),
        " ".join(request.form.get("place", "").split()),
    )
    if not 0 < len(place) <= LONGEST_PLACE or not form.accepted():
        raise UserError("ledger.word_incomplete")
    if has_number(f"{place}; {form.data['remark']}"):
        raise UserError("ledger.word_personal")
    store_feedback(
        tx,
        task.id,
        request.today,
        place=place,
        word=form.data["word"],
        remark=form.data["remark"],
    )


def reopen(tx: Change, request: PageRequest) -> None:
    """Mark a disputed task as unsatisfactory, quoting what the voters say."""
    task = store.get_task(tx.connection, parse_id(request.form.get("task", "")))
    if not decides(tx.connection, actor_of(request), task, request.today):
        raise NotFound
    work = next(
        (entry for entry in work_for(tx.connection, [task.subject]) if entry.id == task.id),
        None,
    )
    if not (work and work.disputed):
        raise UserError("tasks.moved_on")
    denials = work.saying("not_done")
    reason = text(
        "vi", "ledger.voters_deny_task", places=", ".join(denial.place for denial in denials)
    )
    quoted = (f"“{denial.remark}”" for denial in denials)
    operations.set_status(tx, work.id, Status.UNSATISFACTORY, " ".join((reason, *quoted)))


def notify_undone(tx: Change, task: int, at: int) -> None:
    """Tell a task's body that its return at `at` was undone, so that it does not start again."""
    notifications.undo(tx, task, at)
    row, reason = store.get_task(tx.connection, task), text("vi", "ledger.return_undone")
    notifications.notify_lead(tx.connection, row, "tasks.notice_changed", tx.now, reason=reason)
