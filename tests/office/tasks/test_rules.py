"""What moves a task, and when it is overdue."""

from datetime import date

import pytest

from hub.errors import UserError
from office.tasks import rules

DUE, AFTER = date(2027, 8, 6), date(2027, 8, 7)


def test_only_an_open_task_is_overdue_and_not_on_its_last_day():
    assert rules.status_on("partly_done", DUE, DUE) == "partly_done"
    late = {it for it in rules.Status if rules.status_on(it, DUE, AFTER) == "overdue"}
    assert late == {*rules.OPEN, "overdue"}
    assert rules.code_of(12) == "NV-0012"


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
