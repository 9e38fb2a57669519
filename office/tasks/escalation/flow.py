"""A step is taken when its paper is issued, or entered from a paper that was written elsewhere."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.deadlines.counting import Deadlines
from office.outgoing.flow import Submission, submit
from office.tasks import records, telling
from office.tasks.escalation.rules import ANSWER_LIMIT, Rung
from office.tasks.escalation.steps import Ladder, ladder_of
from office.tasks.escalation.tables import steps
from office.tasks.escalation.wording import SERIES

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Row

    from office.kit.changes import Change
    from office.official.document import Official


def ladder_in(c: Change, task: int) -> Ladder:
    return ladder_of(c.connection, records.read(c.connection, task), hall_time(c.now).date())


def check_free(ladder: Ladder) -> None:
    """A task has one paper on its way at a time, and only while there is cause."""
    if not ladder.failing:
        raise Refused("escalation.no_cause")
    if ladder.unissued:
        raise Refused("escalation.paper_on_its_way")


def hand_in(c: Change, shown: Ladder, rung: Rung, paper: Official, files: tuple[str, str]) -> int:
    """Submit a paper, unless the task has changed while it was typeset; return the step."""
    ladder = ladder_in(c, shown.task["id"])
    check_free(ladder)
    if ladder.task != shown.task:
        raise Refused("escalation.changed_meanwhile")
    count = c.connection.scalar(select(func.max(steps.c.id))) or 0
    submission = Submission(
        subject=f"escalation:{ladder.task['id']}:{count + 1}",
        series=SERIES[rung],
        title=paper.title[:1].lower() + paper.title[1:] if paper.kind else paper.title,
        place=paper.place,
        link=ladder.path,
        pdf=files[0],
        docx=files[1],
        signers=paper.signers,
        recipients=paper.recipients,
    )
    return _add(c, ladder, rung, paper=submit(c, submission, c.by.actor), notation="")


def enter(c: Change, ladder: Ladder, rung: Rung, day: date, notation: str) -> int:
    if any((one.rung, one.day, one.notation) == (rung, day, notation) for one in ladder.taken):
        raise Refused("escalation.entered_already")
    return _add(c, ladder, rung, **_dated(c, rung, day, notation))


def _add(c: Change, ladder: Ladder, rung: Rung, **values: object) -> int:
    whose = {"task": ladder.task["id"], "body": ladder.task["body"], "owner": c.by.actor}
    return int(c.insert(steps, rung=rung, **whose, **values))


def _dated(c: Change, rung: str, day: date, notation: str) -> dict[str, Any]:
    """A report to the council asks for no answer."""
    last = None if rung == Rung.COUNCIL else Deadlines(c.connection).due(ANSWER_LIMIT, day).day
    return {"day": day, "notation": notation, "wait_until": last}


def issued(c: Change, paper: Row[Any]) -> None:
    """Date the step and tell the body. A paper that no longer tells the truth is not issued."""
    if step := c.connection.execute(select(steps).filter_by(paper=paper.id)).first():
        ladder = ladder_in(c, step.task)
        if ladder.is_outdated(step):
            raise Refused("escalation.outdated")
        c.update(steps, step.id, **_dated(c, step.rung, paper.day, paper.notation))
        key = f"escalation.notice_{step.rung}"
        telling.tell_lead(c.connection, ladder.task, key, c.now, number=paper.notation)


def annulled(c: Change, paper: Row[Any]) -> None:
    """The step no longer counts; a body that was told of it is told again."""
    step = c.connection.execute(select(steps).filter_by(paper=paper.id)).first()
    if step and step.day and (task := records.read(c.connection, step.task))["body"] == step.body:
        key = "escalation.notice_annulled"
        telling.tell_lead(c.connection, task, key, c.now, number=paper.notation)
