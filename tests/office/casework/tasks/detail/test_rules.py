"""The life line, and the order of decisions."""

from datetime import date

from office.casework.tasks.detail.rules import (
    comes_first,
    extension_steps,
    may_redate,
    status_after_reopening,
    timeline,
)
from office.casework.tasks.tables import TaskReport
from tests.office.casework.tasks.workshop import task_with


def march(day: int) -> date:
    return date(2027, 3, day)


def line(today, asked=None, **more):
    task = {"given_on": march(1), "first_due": march(11), "due": march(11), "done_on": None}
    made = timeline(
        task_with(**task | {"status": "not_done"} | more), asked and march(asked), march(today)
    )
    return [(it.stop, it.share, it.passed, it.late) for it in made]


def test_the_line_is_filled_up_to_today_or_to_the_day_it_was_done():
    assert line(6, asked=21) == [("due", 5, 50, False), ("asked", 5, 0, True)]
    assert line(26, due=march(21)) == [
        ("first_due", 4, 100, False),
        ("due", 4, 100, False),
        ("today", 2, 100, True),
    ]
    done = line(30, status="done", done_on=march(9))
    assert done == [("done", 8, 100, False), ("due", 2, 0, False)]
    assert line(11, given_on=march(20)) == [("due", 1, 100, False)]
    assert line(30, status="done", done_on=march(1)) == [("due", 10, 0, False)]


def test_a_deadline_is_corrected_only_early_and_never_once_it_has_run_out():
    def days(due, imported_on=None):
        task = {"given_on": march(2), "first_due": march(due), "status": "not_done"}
        task["imported_on"] = imported_on
        return [it for it in range(2, 31) if may_redate(task_with(**task), march(it), asked=False)]

    assert (days(1), days(4), days(30)[-1]) == ([2], [2, 3, 4], 9)
    assert (days(4, march(10))[-1], days(12, march(10))[-1]) == (17, 12)


def test_a_report_that_ends_the_task_comes_before_more_time():
    partly, done = (
        TaskReport.from_mapping(
            dict.fromkeys(TaskReport.__struct_fields__) | {"claim": claim, "body": "A"}
        )
        for claim in ("partly_done", "done")
    )
    assert comes_first([partly, done], "A", extension=True) is done
    assert comes_first([partly, done], "B", extension=True) is None
    assert comes_first([partly], "A", extension=False) is partly


def test_the_councils_own_deadlines_are_proposed_to_its_leaders():
    assert extension_steps("asked", "resolution", decides=True, leads=False)[-1] == "refer"
    assert extension_steps("asked", "document", decides=True, leads=False)[-1] == "grant"
    assert extension_steps("asked", "document", decides=False, leads=False) == ()
    assert extension_steps("referred", "promise", decides=True, leads=False) == ()
    assert "refer" not in extension_steps("referred", "promise", decides=True, leads=True)


def test_a_task_opens_again_where_it_stood():
    assert status_after_reopening(["not_done", "partly_done", "withdrawn"]) == "partly_done"
    assert status_after_reopening(["not_done", "done"]) == "unsatisfactory"
    assert status_after_reopening(["withdrawn"]) == "not_done"
