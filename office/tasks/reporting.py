"""A body's reports, from draft to verdict. The caller checks the rights."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.derived_columns import blank
from office.kit.files.tables import attachments
from office.tasks import records, telling
from office.tasks.assigning import lapse_extensions
from office.tasks.rules import ENDING, ReportState, Status, check_report, status_after
from office.tasks.tables import reports

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from office.kit.changes import Change
    from office.tasks.assigning import Body


def draft(c: Change, task: int, body: Body, *, on_paper: bool = False, **said: Any) -> int:
    """Save a body's one draft of a task; evidence is attached to it. `said` are its columns."""
    whose = {"task": task, "body": body.body, "on_paper": on_paper, "state": ReportState.DRAFT}
    values = {"owner": c.by.actor, "day": hall_time(c.now).date()} | said
    if found := c.connection.scalar(select(reports.c.id).filter_by(**whose)):
        c.update(reports, found, **values)
        return int(found)
    return int(c.insert(reports, **blank(reports) | whose | values, unit=body.unit))


def send(c: Change, report: int, *, as_it_is: bool = False) -> None:
    """Hand in a draft. It is taken even if the task has meanwhile ended or changed hands."""
    row = _in_state(c.connection, report, ReportState.DRAFT)
    evidence = bool(row["notation"] and row["on_paper"]) or _has_files(c.connection, report)
    if not as_it_is:  # else its writer can no longer mend it
        check_report(row["claim"], has_text=bool(row["text"].strip()), has_evidence=evidence)
    day = row["day"] if row["on_paper"] else hall_time(c.now).date()
    c.update(reports, report, state=ReportState.SENT, day=day)
    task = records.read(c.connection, row["task"])
    records.amend(c, task["id"], reported_on=max(day, task["reported_on"] or day))
    telling.tell_owner(c, task, "tasks.notice_reported", body=row["body"])


def judge(c: Change, report: int, *, accepted: bool, verdict: str = "") -> None:
    """Accept a report or return it with a reason. Nobody accepts their own."""
    row = _in_state(c.connection, report, ReportState.SENT)
    if not accepted and not verdict.strip():
        raise Refused("tasks.reason_needed")
    if accepted and row["owner"] == c.by.actor and not row["on_paper"]:
        raise Refused("tasks.own_report")
    state = ReportState.ACCEPTED if accepted else ReportState.RETURNED
    judged = {"verdict": verdict, "judged_by": c.by.actor, "judged_on": hall_time(c.now).date()}
    c.update(reports, report, state=state, **judged)
    _follow(c, row, accepted=accepted)
    task, key = records.read(c.connection, row["task"]), f"tasks.notice_report_{state}"
    if row["body"] == task["body"]:
        telling.tell_lead(c.connection, task, key, c.now, reason=verdict)
    else:
        telling.tell_body(c.connection, row, task, key, c.now, reason=verdict)


def _follow(c: Change, report: Any, *, accepted: bool) -> None:
    task = records.read(c.connection, report["task"])
    of_lead = report["body"] == task["body"]
    status = status_after(task["status"], report["claim"], accepted=accepted, of_lead=of_lead)
    values: dict[str, Any] = {"status": status}
    if accepted and of_lead and report["amount_done"] is not None:
        values["amount_done"] = report["amount_done"]
    if status != task["status"] and status in ENDING:
        lapse_extensions(c, task["id"])
        values |= (
            {"done_on": report["day"]} if status is Status.DONE else {"remark": report["text"]}
        )
    records.amend(c, task["id"], **values)


def _in_state(connection: Connection, report: int, state: ReportState) -> Any:
    row = records.read(connection, report, reports)
    if row["state"] != state:
        raise Refused("tasks.moved_on")
    return row


def _has_files(connection: Connection, report: int) -> bool:
    own = {"table_name": reports.name, "row_id": str(report), "removed_at": None}
    return bool(connection.scalar(select(func.count()).select_from(attachments).filter_by(**own)))
