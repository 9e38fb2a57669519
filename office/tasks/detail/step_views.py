"""Shows a step's form, takes the step once, and takes it back."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.errors import NotFound, UserError
from office.kit.acts import run_idempotent, submission_key, undoable_changes
from office.kit.acts.tables import action_batches
from office.kit.notices.tables import notice
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.tasks import notifications, store
from office.tasks.detail.history import revisions_of
from office.tasks.detail.steps import STEPS, Step, get_task, matter_of
from office.tasks.permissions import decides
from office.tasks.review.queries import review_of
from office.tasks.rules import Status
from office.tasks.store import PATH, WORK

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change


def form_page(request: PageRequest, error: UserError | None = None) -> Response:
    """Show the form; one that was sent comes back with what was typed."""
    step = _step(request)
    with request.site.office.connect() as connection:
        matter = matter_of(connection, request, step)
        form = step.form(connection, request, matter)
        review = review_of(connection, request, matter.task)
    if request.form:
        form.accepted()
    about = step.about.name if step.about is not None else ""
    own = {"form": form, "step": request.path["step"], "about": about, **matter._asdict()}
    return render(request, "detail/step.html", refusal=error, review=review, **own)


def take(request: PageRequest) -> Response:
    step = _step(request)

    def work(tx: Change) -> str | None:
        matter = matter_of(tx.connection, request, step)
        form = step.form(tx.connection, request, matter)
        if not form.accepted():
            return None
        step.do(tx, matter, form.data)
        name = request.path["step"]
        status = store.read(tx.connection, matter.task["id"])["status"]
        if name == "withdraw" and status == Status.NOT_IMPLEMENTED:
            name = "give_up"
        return _mark(matter.task["id"], name)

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


def just_taken(
    connection: Connection, action: str, person: str, task: int
) -> tuple[str, int] | None:
    """Return the step and the change of a person's act on this page, while it stands."""
    for created in undoable_changes(connection, action, person):
        result = connection.scalar(select(action_batches.c.result).filter_by(act=action))
        return next(((name, created) for name in STEPS if _mark(task, name) == result), None)
    return None


def undo(request: PageRequest) -> Response:
    def work(tx: Change) -> int:
        task = get_task(tx.connection, request)
        taken = just_taken(
            tx.connection, request.form.get("undo", ""), request.session.person, task["id"]
        )
        if taken is None:
            raise UserError("data.undone")
        # Who has handed a task over no longer decides on it, but may take that back.
        if taken[0] != "hand_over" and not decides(
            tx.connection, actor_of(request), task, request.today
        ):
            raise NotFound
        # A later request or report may rest on the decision without touching its rows.
        if any(revision.change > taken[1] for revision in revisions_of(tx.connection, task["id"])):
            raise UserError("data.changed_since")
        _unsay(tx, task["id"], tx.undo(taken[1])[0].at)
        if taken[0] not in ("refer", "correct", "keep", "hand_over"):
            restored = store.read(tx.connection, task["id"])
            notifications.notify_lead(tx.connection, restored, "tasks.notice_undone", tx.now)
        return int(task["id"])

    return request.redirect(f"{PATH}/{run_idempotent(request, work)}?undone")


def _unsay(tx: Change, task: int, at: int) -> None:
    """Drop the notices of a change that nobody has read."""
    own = notice.c.at == at, notice.c.link.in_((f"{PATH}/{task}", f"{WORK}/{task}"))
    tx.connection.execute(notice.delete().where(*own, notice.c.read_at.is_(None)))


def _step(request: PageRequest) -> Step:
    if request.path["step"] not in STEPS:
        raise NotFound
    return STEPS[request.path["step"]]


def _mark(task: int, step: str) -> str:
    return f"task {task} {step}"
