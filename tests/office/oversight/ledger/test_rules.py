"""The line of a thread is solid only as far as something really happened."""

from datetime import date
from types import SimpleNamespace as Row

import pytest

from office.oversight.ledger.rules import Thread, Work, judge_promise, marks, rank

BEFORE, TODAY, AFTER = date(2027, 1, 1), date(2027, 1, 11), date(2027, 2, 1)


def petition(confirmation="", id=1, merged_into=None, result="resolved"):
    fate = {"state": "evaluated", "result": result, "confirmation": confirmation}
    return Row(id=id, merged_into=merged_into, **fate)


def hall(due=AFTER, owed_by=None):
    return {"question": Row(owed_by=owed_by), "promises": [Row(id="1:1", due=due)]}


def task(due, done=None, said="", on=TODAY, **more):
    blank = dict.fromkeys(("title", "path", "body"), "") | {"subject": "promise:1:1"}
    fate = {
        "status": "done" if done else "not_done",
        "words": [Row(word=said, day=on)] * bool(said),
    }
    return [Work(id=1, due=due, first_due=due, done=done, **blank | fate | more)]


@pytest.mark.parametrize(
    ("parts", "line", "place"),
    [
        ({"petitions": [petition()]}, "now not not not not not", 2),
        ({"petitions": [petition("done")]}, "done skip skip skip skip done", 4),
        ({"petitions": [petition("not_done")]}, "done skip skip skip skip bad", 0),
        (
            {"petitions": [petition("not_done", result="planned")]},
            "done skip skip skip skip bad",
            2,
        ),
        (
            {"petitions": [petition("done"), petition("not_done", 2, 1)]},
            "done skip skip skip skip bad",
            0,
        ),
        (
            {"petitions": [petition("done"), petition(id=2)], **hall()},
            "done done done skip skip now",
            1,
        ),
        ({"petitions": [petition("done")], **hall(BEFORE)}, "done done bad skip skip now", 1),
        ({"question": Row(owed_by=None)}, "skip now not not not skip", 3),
        (hall(TODAY), "skip done now not not skip", 1),
        (hall(BEFORE, BEFORE), "skip bad bad not not skip", 1),
        (hall() | {"tasks": task(due=BEFORE)}, "skip done done skip bad skip", 1),
        (
            hall(BEFORE) | {"tasks": task(due=BEFORE, done=TODAY)},
            "skip done done skip done skip",
            4,
        ),
        (hall() | {"tasks": task(AFTER, TODAY, "done")}, "skip done done skip done done", 4),
        (hall() | {"tasks": task(AFTER, TODAY, "not_done")}, "skip done bad skip done bad", 0),
        (hall() | {"tasks": task(AFTER, None, "not_done")}, "skip done done skip done bad", 1),
    ],
)
def test_marks_and_order(parts, line, place):
    thread = Thread("", **parts)
    assert (" ".join(marks(thread, TODAY)), rank(thread)) == (line, place)


def test_what_was_said_before_the_work_was_done_no_longer_stands():
    for said in ("done", "not_done"):
        thread = Thread("", **hall(), tasks=task(AFTER, TODAY, said, on=BEFORE))
        assert not thread.denied
        assert not thread.confirmed


DONE = task(AFTER, BEFORE)


@pytest.mark.parametrize(
    ("due", "tasks", "expected"),
    [
        (TODAY, [], ("open", "no_task", None, 0)),
        (BEFORE, [], ("not_kept", "no_task", None, 10)),
        (None, task(BEFORE), ("open", "unfinished", None, 0)),
        (None, DONE, ("kept", "done", BEFORE, 0)),
        (BEFORE, DONE + task(AFTER, status="withdrawn"), ("kept", "done", BEFORE, 0)),
        (BEFORE, DONE + task(AFTER, TODAY), ("kept_late", "done", TODAY, 10)),
        (AFTER, DONE + task(AFTER, status="unsatisfactory"), ("open", "unfinished", None, 0)),
        (BEFORE, task(AFTER, awaits_acceptance=True), ("not_kept", "unfinished", None, 10)),
        (BEFORE, DONE + task(AFTER, handed_in_on=BEFORE), ("open", "handed_in", None, 0)),
        (BEFORE, task(AFTER, handed_in_on=TODAY), ("not_kept", "handed_in", None, 10)),
        (
            None,
            DONE + task(AFTER, status="not_implemented"),
            ("not_kept", "not_implemented", None, 0),
        ),
        (AFTER, task(AFTER, TODAY, "not_done"), ("not_kept", "denied", None, 0)),
        (AFTER, task(AFTER, TODAY, amount=42, amount_done=41), ("not_kept", "short", None, 0)),
        (AFTER, task(AFTER, TODAY, amount=42), ("kept", "done", TODAY, 0)),
    ],
)
def test_the_verdict_on_a_promise(due, tasks, expected):
    assert judge_promise(due, tasks, TODAY) == expected
