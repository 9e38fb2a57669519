"""Which step follows, and which tasks give cause for one."""

from datetime import date

from office.casework.tasks.escalation.rules import RUNGS, is_failing, rung_after
from tests.office.casework.tasks.workshop import task_with


def test_the_next_step_is_the_one_above_the_highest():
    assert rung_after([]) == "urge"
    assert rung_after(["superior", "urge"]) == "hearing"
    assert [rung_after([one]) for one in RUNGS] == [*RUNGS[1:], None]


def test_a_task_fails_when_it_is_late_unsatisfactory_or_given_up():
    due, later = date(2027, 3, 1), date(2027, 3, 2)
    statuses = ("not_done", "partly_done", "unsatisfactory", "not_implemented", "done", "withdrawn")
    tasks = [task_with(status=status, due=due) for status in statuses]
    assert [it.status for it in tasks if is_failing(it, due)] == list(statuses[2:4])
    assert [it.status for it in tasks if is_failing(it, later)] == list(statuses[:4])
    assert not is_failing(task_with(status="unsatisfactory", due=due, handed_in_on=later), later)
