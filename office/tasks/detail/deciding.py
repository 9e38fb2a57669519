"""Shows a step's form, takes the step once, and takes it back."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once, changes_of
from office.kit.acts.tables import portions
from office.kit.notices.tables import notice
from office.kit.rendering import show
from office.kit.rights import actor_of, require
from office.tasks import records, telling
from office.tasks.detail.steps import STEPS, Step, asked_for, matter_of
from office.tasks.detail.story import revisions_of
from office.tasks.records import PATH, WORK
from office.tasks.rights import DECIDE

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


def form_page(ask: Ask, refusal: Refused | None = None) -> Response:
    """Show the form; one that was sent comes back with what was typed."""
    step = _step(ask)
    with ask.site.office.connect() as connection:
        matter = matter_of(connection, ask, step)
        form = step.form(connection, ask, matter)
    if ask.form:
        form.accepted()
    status = 400 if (form.errors or refusal) and "check" not in ask.form else 200
    about = step.about.name if step.about is not None else ""
    own = {"form": form, "step": ask.path["step"], "about": about, **matter._asdict()}
    return show(ask, "detail/step.html", status, refusal=refusal, **own)


def take(ask: Ask) -> Response:
    step = _step(ask)

    def work(c: Change) -> str | None:
        matter = matter_of(c.connection, ask, step)
        form = step.form(c.connection, ask, matter)
        if not form.accepted():
            return None
        step.do(c, matter, form.data)
        return _mark(matter.task["id"], ask.path["step"])

    try:
        # Leaving a field should not wait for the write lock.
        taken = None if "check" in ask.form else act_once(ask, work)
    except Refused as refusal:
        return form_page(ask, refusal)
    return ask.go(f"{PATH}/{ask.path['id']}?done={act_key(ask)}") if taken else form_page(ask)


def just_taken(connection: Connection, act: str, person: str, task: int) -> tuple[str, int] | None:
    """Return the step and the change of a person's act on this page, while it stands."""
    for made in changes_of(connection, act, person):
        result = connection.scalar(select(portions.c.result).filter_by(act=act))
        return next(((name, made) for name in STEPS if _mark(task, name) == result), None)
    return None


def undo(ask: Ask) -> Response:
    def work(c: Change) -> int:
        task = require(actor_of(ask), DECIDE, asked_for(c.connection, ask))
        taken = just_taken(c.connection, ask.form.get("undo", ""), ask.session.person, task["id"])
        if taken is None:
            raise Refused("data.undone")
        # A later request or report may rest on the decision without touching its rows.
        if any(one.change > taken[1] for one in revisions_of(c.connection, task["id"])):
            raise Refused("data.changed_since")
        _unsay(c, task["id"], c.undo(taken[1])[0].at)
        if taken[0] not in ("refer", "correct"):
            restored = records.read(c.connection, task["id"])
            telling.tell_lead(c.connection, restored, "tasks.notice_undone", c.now)
        return int(task["id"])

    return ask.go(f"{PATH}/{act_once(ask, work)}?undone")


def _unsay(c: Change, task: int, at: int) -> None:
    """Drop the notices of a change that nobody has read."""
    own = notice.c.at == at, notice.c.link.in_((f"{PATH}/{task}", f"{WORK}/{task}"))
    c.connection.execute(notice.delete().where(*own, notice.c.read_at.is_(None)))


def _step(ask: Ask) -> Step:
    if ask.path["step"] not in STEPS:
        raise Refused("doors.no_page")
    return STEPS[ask.path["step"]]


def _mark(task: int, step: str) -> str:
    return f"task {task} {step}"
