"""What moves a task, and when it is overdue."""

from datetime import date

import pytest

from hub.errors import UserError
from office.casework.tasks import rules
from tests.office.casework.tasks.workshop import task_with

DUE, AFTER = date(2027, 8, 6), date(2027, 8, 7)


def test_only_an_open_task_is_overdue_and_not_on_its_last_day():
    assert rules.status_on(task_with(status="partly_done", due=DUE), DUE) == "partly_done"
    tasks = [task_with(status=status, due=DUE) for status in rules.Status]
    late = {task.status for task in tasks if rules.status_on(task, AFTER) == "overdue"}
    assert late == {*rules.OPEN, "overdue"}
    assert rules.code_of(12) == "NV-0012"


@pytest.mark.parametrize(
    ("handed_in_on", "days", "shown"),
    [(None, 25, "overdue"), (DUE, 0, "handed_in"), (AFTER, 1, "handed_in_late")],
)
def test_a_final_report_stops_the_clock_on_its_own_day(handed_in_on, days, shown):
    task = task_with(status="not_done", due=DUE, handed_in_on=handed_in_on)
    today = date(2027, 8, 31)
    assert (rules.days_overdue(task, today), rules.shown_status(task, today)) == (days, shown)


@pytest.mark.parametrize(
    ("status", "claim", "accepted", "of_lead", "then"),
    [
        ("not_done", "done", True, True, "done"),
        ("not_done", "done", False, True, "unsatisfactory"),
        ("not_done", "partly_done", False, True, "not_done"),
        ("partly_done", "not_done", True, True, "partly_done"),
        ("not_done", "done", True, False, "not_done"),
        ("withdrawn", "done", True, True, "withdrawn"),
    ],
)
def test_a_verdict_moves_a_task(status, claim, accepted, of_lead, then):
    assert rules.status_after(status, claim, accepted=accepted, of_lead=of_lead) == then


@pytest.mark.parametrize(
    ("check", "reason"),
    [
        (lambda: rules.check_open("done"), "ended"),
        (lambda: rules.check_report("overdue", has_text=True, has_evidence=True), "claim_needed"),
        (lambda: rules.check_report("done", has_text=False, has_evidence=True), "text_needed"),
        (lambda: rules.check_report("done", has_text=True, has_evidence=False), "evidence_needed"),
    ],
)
def test_what_is_refused(check, reason):
    with pytest.raises(UserError) as refused:
        check()
    assert refused.value.reason == f"tasks.{reason}"
