"""Shows a step's form, takes the step once, and takes it back."""

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.tasks import notifications, store
from office.casework.tasks.detail.history import revisions_of
from office.casework.tasks.detail.steps import STEPS, Decision, get_requested_task, load_target
from office.casework.tasks.permissions import decides
from office.casework.tasks.review.queries import review_of
from office.casework.tasks.rules import Status
from office.casework.tasks.store import PATH
from office.kit.acts import run_idempotent, submission_key, undoable_changes
from office.kit.acts.tables import action_batches
from office.kit.changes import Change
from office.kit.rendering import render
from office.kit.rights import actor_of


def form_page(request: PageRequest, error: UserError | None = None) -> Response:
    """Show the form of the step in the address. A submitted one comes back with what was typed."""
    step = _get_step(request)
    target = load_target(request.db, request, step)
    form = step.form(request.db, request, target)
    review = review_of(request, target.task)
    if request.form:
        form.accepted()
    about = step.about.name if step.about is not None else ""
    values = {"form": form, "step": request.path["step"], "about": about, **target._asdict()}
    return render(request, "detail/step.html", refusal=error, review=review, **values)


def take(request: PageRequest) -> Response:
    """Take the decision in the address, or show its form again with what is wrong."""
    step = _get_step(request)

    def work(tx: Change) -> str | None:
        target = load_target(tx.connection, request, step)
        form = step.form(tx.connection, request, target)
        if not form.accepted():
            return None
        step.do(tx, target, form.data)
        name = request.path["step"]
        status = store.get_task(tx.connection, target.task.id).status
        if name == "withdraw" and status == Status.NOT_IMPLEMENTED:
            name = "give_up"
        return _result_of(target.task.id, name)

    try:
        # Leaving a field should not wait for the write lock.
        taken = None if "check" in request.form else run_idempotent(request, work)
    except UserError as error:
        return form_page(request, error)
    return (
        request.redirect(f"{PATH}/{request.path['id']}?done={submission_key(request)}")
        if taken
        else form_page(request)
    )


def find_undoable_step(
    connection: Connection, action: str, person: str, task: int
) -> tuple[str, int] | None:
    """Return the step's name and the change's id, or None if there is nothing to undo.

    `action` is the key of the form submission with which `person` took a step on this task.
    """
    for created in undoable_changes(connection, action, person):
        result = connection.scalar(select(action_batches.c.result).filter_by(act=action))
        return next(((name, created) for name in STEPS if _result_of(task, name) == result), None)
    return None


def undo(request: PageRequest) -> Response:
    """Take back the user's last decision on a task, unless something has happened since."""

    def work(tx: Change) -> int:
        task = get_requested_task(tx.connection, request)
        taken = find_undoable_step(
            tx.connection, request.form.get("undo", ""), request.session.person, task.id
        )
        if taken is None:
            raise UserError("data.undone")
        step, change = taken
        # Whoever has handed a task over no longer decides on it, but may take that back.
        if step != "hand_over" and not decides(
            tx.connection, actor_of(request), task, request.today
        ):
            raise NotFound
        # A later request or report may rest on the decision without touching its rows.
        if any(revision.change > change for revision in revisions_of(tx.connection, task.id)):
            raise UserError("data.changed_since")
        notifications.undo(tx, task.id, tx.undo(change)[0].at)
        if step not in ("refer", "correct", "keep", "hand_over"):
            restored = store.get_task(tx.connection, task.id)
            notifications.notify_lead(tx.connection, restored, "tasks.notice_undone", tx.now)
        return task.id

    return request.redirect(f"{PATH}/{run_idempotent(request, work)}?undone")


def _get_step(request: PageRequest) -> Decision:
    if request.path["step"] not in STEPS:
        raise NotFound
    return STEPS[request.path["step"]]


def _result_of(task: int, step: str) -> str:
    return f"task {task} {step}"
