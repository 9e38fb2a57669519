"""A body's reports on a task, from draft to verdict. The caller checks the rights.

A report `on_paper` came as a letter, and the office typed it in for the body.
"""

from datetime import date
from typing import TypedDict, Unpack

from msgspec import structs
from sqlalchemy import Connection, func, select

from hub.clock import localtime
from hub.errors import UserError
from office.casework.tasks import notifications, store
from office.casework.tasks.operations import lapse_extensions
from office.casework.tasks.rules import (
    ENDING,
    ReportState,
    Status,
    check_report,
    is_short,
    status_after,
)
from office.casework.tasks.tables import TaskReport, reports
from office.kit.changes import Change
from office.kit.derived_columns import empty_text_values
from office.kit.files.tables import attachments
from office.kit.rights.bodies import Body


class ReportContent(TypedDict, total=False):
    """What is saved in a draft. `owner` and `day` default to whoever saves it, and today."""

    owner: str
    day: date
    claim: str
    notation: str
    text: str
    amount_done: int | None


def draft(
    tx: Change, task: int, body: Body, *, on_paper: bool = False, **content: Unpack[ReportContent]
) -> int:
    """Save a body's only draft of a report on a task, and return its id.

    Evidence is attached to the draft.
    """
    identity = {"task": task, "body": body.body, "on_paper": on_paper, "state": ReportState.DRAFT}
    values = {"owner": tx.by.actor, "day": localtime(tx.now).date(), **content}
    if existing := tx.connection.scalar(select(reports.c.id).filter_by(**identity)):
        tx.update(reports, existing, **values)
        return int(existing)
    return int(tx.insert(reports, **empty_text_values(reports) | identity | values, unit=body.unit))


def send(tx: Change, report_id: int, *, as_it_is: bool = False) -> None:
    """Hand in a draft, and notify whoever gave the task.

    It is taken even if the task has meanwhile ended or changed hands. Unless `as_it_is`, a draft is
    refused if it lacks a claim or a text, or claims "done" without evidence.
    """
    report = _get_in_state(tx.connection, report_id, ReportState.DRAFT)
    evidence = bool(report.notation and report.on_paper) or _has_files(tx.connection, report_id)
    if not as_it_is:  # a report whose writer can no longer correct it is not checked
        check_report(report.claim, has_text=bool(report.text.strip()), has_evidence=evidence)
    day = report.day if report.on_paper else localtime(tx.now).date()
    tx.update(reports, report_id, state=ReportState.SENT, day=day)
    task = store.get_task(tx.connection, report.task)
    store.amend(tx, task.id, reported_on=max(day, task.reported_on or day))
    notifications.notify_owner(tx, task, "tasks.notice_reported", body=report.body)


def judge(
    tx: Change, report_id: int, *, accepted: bool, verdict: str = "", amount_done: int | None = None
) -> None:
    """Accept a report or return it with a reason. Nobody accepts their own.

    `amount_done` is accepted in place of the report's own amount.
    """
    report = _get_in_state(tx.connection, report_id, ReportState.SENT)
    if not accepted and not verdict.strip():
        raise UserError("tasks.reason_needed")
    if accepted and report.owner == tx.by.actor and not report.on_paper:
        raise UserError("tasks.own_report")
    state = ReportState.ACCEPTED if accepted else ReportState.RETURNED
    judged = {"verdict": verdict, "judged_by": tx.by.actor, "judged_on": localtime(tx.now).date()}
    tx.update(reports, report_id, state=state, **judged)
    _update_task(
        tx,
        report if amount_done is None else structs.replace(report, amount_done=amount_done),
        accepted=accepted,
    )
    task, key = store.get_task(tx.connection, report.task), f"tasks.notice_report_{state}"
    if report.body == task.body:
        notifications.notify_lead(tx.connection, task, key, tx.now, reason=verdict)
    else:
        notifications.notify_body(
            tx.connection, Body(report.body, report.unit), task, key, tx.now, reason=verdict
        )


def _update_task(tx: Change, report: TaskReport, *, accepted: bool) -> None:
    """Bring a task's status and amount into line with a report that was just judged."""
    task = store.get_task(tx.connection, report.task)
    of_lead = report.body == task.body
    amount_done = task.amount_done
    # An older report that is accepted after the final one must not lower the amount.
    if accepted and of_lead and report.amount_done is not None and not task.done_on:
        amount_done = report.amount_done
    claim = report.claim
    if accepted and claim == Status.DONE and is_short(task.amount, amount_done):
        claim = Status.PARTLY_DONE
    status = status_after(task.status, claim, accepted=accepted, of_lead=of_lead)
    values: store.TaskColumns = {"status": status, "amount_done": amount_done}
    if status != task.status and status in ENDING:
        lapse_extensions(tx, task.id)
        if status is Status.DONE:
            values["done_on"] = report.day
        else:
            values["remark"] = report.text
    store.amend(tx, task.id, **values)


def _get_in_state(connection: Connection, report_id: int, state: ReportState) -> TaskReport:
    report = store.get_report(connection, report_id)
    if report.state != state:
        raise UserError("tasks.moved_on")
    return report


def _has_files(connection: Connection, report: int) -> bool:
    attached = {"table_name": reports.name, "row_id": str(report), "removed_at": None}
    return bool(
        connection.scalar(select(func.count()).select_from(attachments).filter_by(**attached))
    )
